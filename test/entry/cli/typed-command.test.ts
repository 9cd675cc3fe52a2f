import { expect, test } from '@jest/globals'
import { typedCommand } from '../../../src/entry/cli/typed-command.ts'
import { OURS } from '../../workflows/repositories.ts'

const clone = { program: '/src/rke2-action/dist/cli/index.js', directory: '/src/rke2-action' }
const installed = { program: '/usr/lib/node_modules/rke2-action/dist/cli/index.js', directory: '/src' }
const npx = (npxPackage) => ({ ...installed, event: 'npx', npxPackage })

test.each([
  ['installed globally', installed, 'rke2-action local --keep'],
  ['a package of a project', { ...installed, event: 'ci' }, 'npx rke2-action local --keep'],
  ['npm start in a clone', { ...clone, event: 'start' }, 'npm start -- --keep'],
  ['a clone', clone, 'node dist/cli/index.js local --keep'],
  ['a clone elsewhere', { ...clone, directory: '/src' }, 'node rke2-action/dist/cli/index.js local --keep'],
  ['npx with a repository', npx(`github:${OURS}`), `npx --allow-git=root github:${OURS} local --keep`],
  ['its short form', npx(`${OURS}#v1`), `npx --allow-git=root ${OURS}#v1 local --keep`],
  [
    'npx with a release',
    npx(`https://github.com/${OURS}/releases/download/v1.2.3/rke2-action-1.2.3.tgz`),
    `npx --allow-remote=root https://github.com/${OURS}/releases/download/v1.2.3/rke2-action-1.2.3.tgz local --keep`,
  ],
  ['npx with the name on npm', npx('rke2-action@1'), 'npx rke2-action@1 local --keep'],
  ['an npx that notes nothing', npx(undefined), 'npx rke2-action local --keep'],
])('%s', (_, start, command) => {
  expect(typedCommand('local --keep', start)).toBe(command)
})

test('npm start only starts the command local', () => {
  const start = { ...clone, event: 'start' }
  expect(typedCommand('local', start)).toBe('npm start')
  expect(typedCommand('logs demo', start)).toBe('node dist/cli/index.js logs demo')
})
