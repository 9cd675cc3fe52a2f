import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { validate } from '@actions/languageservice'
import { describe, expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { filesOf } from '../repository-files.ts'
import { OURS, root } from '../workflows/repositories.ts'
import { textOf, workflows } from '../workflows/workflow-files.ts'
import { examples } from './examples.ts'

// Validates workflows with GitHub's language service: keys, expressions and their contexts, events, inputs.

/** The inputs of third-party actions that we use, from their action.yml. False means optional. */
const OTHERS: Readonly<Record<string, Readonly<Record<string, boolean>>>> = {
  'actions/checkout': { 'persist-credentials': false, 'fetch-depth': false },
  'actions/setup-node': { 'node-version': false, 'package-manager-cache': false },
  'actions/setup-python': { 'python-version-file': false },
  'actions/setup-go': { 'go-version': false, cache: false },
  'actions/cache': { path: true, key: true, 'restore-keys': false },
  'actions/attest': {
    'subject-path': false,
    'subject-name': false,
    'subject-digest': false,
    'sbom-path': false,
    'push-to-registry': false,
    'create-storage-record': false,
  },
  'actions/upload-artifact': {
    name: false,
    path: true,
    archive: false,
    'if-no-files-found': false,
    overwrite: false,
    'retention-days': false,
  },
  'aws-actions/configure-aws-credentials': {
    'aws-region': true,
    'role-to-assume': false,
    'allowed-account-ids': false,
    'role-duration-seconds': false,
    'unset-current-credentials': false,
  },
}

interface Reference {
  owner: string
  name: string
  path?: string
}

function metadataOf({ owner, name, path = '.' }: Reference) {
  if (`${owner}/${name}` === OURS) return ownAction(path)
  const inputs = OTHERS[`${owner}/${name}`]
  const described = Object.entries(inputs ?? {}).map(([input, required]) => [
    input,
    { required, description: input },
  ])
  return inputs && { name, description: name, inputs: Object.fromEntries(described) }
}

function ownAction(path: string) {
  const file = join(root, path, 'action.yml')
  return existsSync(file) ? parse(readFileSync(file, 'utf8')) : undefined
}

const providers = {
  actionsMetadataProvider: { fetchActionMetadata: async (action: Reference) => metadataOf(action) },
  fileProvider: {
    getFileContent: async ({ path }: { path: string }) => ({
      name: path,
      content: readFileSync(join(root, path), 'utf8'),
    }),
  },
}

/** The messages of the service for a file, one per line. */
async function complaints(uri: string, text: string): Promise<string[]> {
  const lines = text.split('\n')
  const document = {
    uri: `file:///${uri}`,
    languageId: 'yaml',
    version: 1,
    lineCount: lines.length,
    getText: () => text,
  }
  const found = await validate(document as never, providers as never)
  return found.map(({ message, range }) => `${message}: ${lines[range.start.line]?.trim()}`)
}

const files = workflows.map((file) => [file])
const actions = filesOf('*action.yml')
  .filter((file) => !/^(test|templates)\//.test(file))
  .map((file) => [file])

describe('GitHub’s language service finds nothing wrong', () => {
  test.each(files)('with %s', async (file) => {
    expect(await complaints(file, readFileSync(join(root, file), 'utf8'))).toEqual([])
  })

  test.each(actions)('with %s', async (file) => {
    expect(await complaints(file, readFileSync(join(root, file), 'utf8'))).toEqual([])
  })

  // The service caches files by name.
  test.each(examples().map(({ place, text }) => [place, text]))(
    'with the example at %s',
    async (place, text) => {
      expect(await complaints(`.github/workflows/${place}.yml`, text)).toEqual([])
    },
  )
})

test('examples name the versions that our workflows pin', () => {
  const pinned = workflows.flatMap((file) =>
    [...textOf(file).matchAll(/uses: ([\w-]+\/[\w-]+)\S*@[0-9a-f]{40} # (v\d+)/g)].map(
      ([, repository, major]) => `${repository}@${major}`,
    ),
  )
  const named = examples().flatMap(({ text }) => [
    ...text.matchAll(new RegExp(`uses: ((?!${OURS})\\S+@v\\d+)`, 'g')),
  ])
  expect(named.length).toBeGreaterThan(0)
  expect(named.map(([, name]) => name).filter((name) => !pinned.includes(name ?? ''))).toEqual([])
})

test('it finds an unknown input, context and permission', async () => {
  const text = `on: push
jobs:
  one:
    runs-on: ubuntu-latest
    permissions: { id-tokn: write }
    steps:
      - uses: ${OURS}@v1
        with: { cluster-nam: x }
      - uses: ${OURS}/actions/save@v1
      - run: echo \${{ github.evnt }}
  two:
    uses: ${OURS}/.github/workflows/cluster-down.yml@v1
    with: { cluster-nam: x }
`
  const output = await complaints('.github/workflows/wrong.yml', text)
  for (const words of [
    /^Unexpected value 'id-tokn'/,
    /^Invalid action input 'cluster-nam'/,
    /^Missing required input `as`/,
    /^Context access might be invalid: evnt/,
    /^Invalid input, cluster-nam is not defined/,
  ])
    expect(output).toContainEqual(expect.stringMatching(words))
})
