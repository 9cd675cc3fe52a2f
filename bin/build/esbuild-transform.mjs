import { transformSync } from 'esbuild'

// Removes types as the bundle does, so that stack traces have the line numbers of the TypeScript file.
const strip = (text, path) =>
  transformSync(text, {
    loader: 'ts',
    format: 'esm',
    target: 'node20.10',
    sourcemap: 'inline',
    sourcefile: path,
  })

export default {
  process: (text, path) => ({ code: strip(text, path).code }),
  processAsync: async (text, path) => ({ code: strip(text, path).code }),
}
