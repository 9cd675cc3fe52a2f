#!/usr/bin/env node
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { loadTypeScript } from './load-typescript.mjs'
import { root } from './set-up.mjs'

// Records `npm start` in a terminal, and redraws the README's picture from it. Needs a current `dist`, and `script` of util-linux.

const { COLUMNS, PICTURE, RECORDING, finalScreen, runPicture } =
  await loadTypeScript('bin/build/run-picture.ts')
const output = execFileSync(
  'script',
  ['--quiet', '--return', '--command', `stty cols ${COLUMNS} rows 200; npm start --silent`, '/dev/null'],
  {
    cwd: root,
    env: { ...process.env, TERM: 'xterm', FORCE_COLOR: '1', NO_COLOR: undefined, CI: undefined },
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
    maxBuffer: Infinity,
  },
)
const screen = finalScreen(output)
writeFileSync(join(root, RECORDING), screen)
writeFileSync(join(root, PICTURE), runPicture(screen))
console.log(`${screen}\nWrote ${RECORDING} and ${PICTURE}.`)
