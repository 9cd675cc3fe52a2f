import { readdirSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { globsToMatcher } from 'jest-util'
import { isInstalled } from '../../bin/set-up.mjs'
import { PARTS, partsOf, roundsOf } from '../../bin/stages.mjs'
import config from '../../jest.config.mjs'

test('npm test needs no rights and no downloads, and starts only Node', () => {
  const parts = partsOf(['quick']).map((name) => PARTS[name])
  expect(parts.filter(({ needs, tools }) => needs || tools)).toEqual([])
  for (const [program] of parts.flatMap(({ commands = [] }) => commands))
    expect(program).toBe(process.execPath)
  for (const name of parts.flatMap(({ projects = [] }) => projects)) {
    const { globalSetup, setupFilesAfterEnv } = config.projects.find(
      ({ displayName }) => displayName === name,
    )
    expect([globalSetup, setupFilesAfterEnv.at(-1)]).toEqual([
      undefined,
      expect.stringContaining('only-node'),
    ])
  }
})

test('the gate runs every project of Jest but peers, vm and systemd', () => {
  const run = partsOf(['quick', 'slow']).flatMap((name) => PARTS[name].projects ?? [])
  const all = config.projects.map(({ displayName }) => displayName)
  expect(all.filter((name) => !run.includes(name))).toEqual(['peers', 'vm', 'systemd'])
})

test('every test file belongs to a project of Jest', () => {
  const matchers = config.projects.map(({ testMatch }) =>
    globsToMatcher(testMatch.map((glob) => glob.replace('<rootDir>/', ''))),
  )
  const files = ['test', 'local-cloud/test']
    .flatMap((root) => readdirSync(root, { recursive: true }).map((file) => `${root}/${file}`))
    .filter((file) => file.endsWith('.test.ts'))
  expect(files.filter((file) => !matchers.some((matches) => matches(file)))).toEqual([])
})

test('downloads come first, and large clusters run alone', () => {
  expect(roundsOf(partsOf(['clusters', 'lint']))).toEqual([
    ['kubernetes'],
    ['biome', 'linters'],
    ['upstream'],
    ['light'],
  ])
})

test.each([
  ['all packages but those of other platforms', { a: { version: '1' } }, true],
  ['another version', { a: { version: '2' } }, false],
  ['another version of an optional package', { a: { version: '1' }, b: { version: '2' } }, false],
  ['a missing package', {}, false],
])('with %s, npm ci is repeated only if it is needed', (_, installed, expected) => {
  const locked = { '': {}, a: { version: '1' }, b: { version: '1', optional: true } }
  expect(isInstalled(locked, installed)).toBe(expected)
})
