import { transform, transformSync } from 'esbuild'
import { target } from './esbuild-options.ts'

// Removes types as the bundle does, so that stack traces have the line numbers of the TypeScript file.
const OPTIONS = {
  loader: 'ts',
  format: 'esm',
  target,
  sourcemap: 'inline',
  sourcesContent: false,
}

export default {
  process: (text, sourcefile) => ({ code: transformSync(text, { ...OPTIONS, sourcefile }).code }),
  processAsync: async (text, sourcefile) => ({
    code: (await transform(text, { ...OPTIONS, sourcefile })).code,
  }),
}
