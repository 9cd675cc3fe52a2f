import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, test } from '@jest/globals'
import { expectedTime } from '../../src/decisions/failures/expected-time.ts'
import { commands } from '../../src/entry/cli/commands.ts'
import { filesOf } from '../repository-files.ts'
import { OURS, root } from '../workflows/repositories.ts'
import { isCommand, shellFaults } from './commands.ts'
import { isWorkflow, jsonFaults, settingFaults, yamlFaults } from './configuration.ts'
import { linkFaults } from './links.ts'
import { codeBlocks, codeSpans, type Page, pages, type Snippet } from './markdown.ts'
import { typescriptFaults } from './typescript.ts'

// Validates everything that readers copy from a page: commands, options, settings, examples and links.

const RULES: Readonly<Record<string, (text: string) => string[]>> = {
  // A drawing.
  '': () => [],
  sh: shellFaults,
  ts: typescriptFaults,
  json: jsonFaults,
  // A file of another program, which only has to parse.
  jsonc: (text) => (JSON.parse(text) ? [] : ['it is empty']),
  yaml: (text) => (isWorkflow(text) ? [] : yamlFaults(text)),
}

const blockFaults = ({ place, language, text }: Snippet): string[] =>
  (RULES[language]?.(text) ?? [`nothing checks ${language}`]).map((fault) => `${place}: ${fault}`)

// A sentence may name a command without its arguments.
const isName = (text: string) => commands.some(({ name }) => text === `rke2-action ${name}`)

const spanFaults = ({ place, text }: Snippet): string[] =>
  (isName(text) ? [] : isCommand(text) ? shellFaults(text) : settingFaults(text)).map(
    (fault) => `${place}: ${fault}`,
  )

const faultsOf = (page: Page): string[] => [
  ...codeBlocks(page).flatMap(blockFaults),
  ...codeSpans(page).flatMap(spanFaults),
  ...linkFaults(page),
]

test.each(pages().map((page) => [page.file, page]))('%s', (_, page) => {
  expect(faultsOf(page)).toEqual([])
})

// Released code can't be changed, so these pages are all that protects the user.

describe('finds', () => {
  const faultsIn = (text: string) => faultsOf({ file: 'docs/page.md', text })
  const block = (language: string, text: string) => faultsIn(`\`\`\`${language}\n${text}\n\`\`\`\n`)

  test.each([
    [
      'a command that does not exist',
      `npx --allow-git=root github:${OURS} destroy pr-42`,
      /no command destroy/,
    ],
    ['a package that npm 12 refuses', `npx github:${OURS} local`, /without --allow-git=root/],
    ['an option that does not exist', 'rke2-action up pr-42 --nodes 3', /--nodes: no such option/],
    ['a value that is not valid', 'rke2-action up pr-42 --servers 4 -- true', /servers: 4/],
    ['a command behind a pipe', 'echo | rke2-action sweeep', /no command sweeep/],
    ['an npm script that does not exist', 'npm run compile', /no script compile/],
    ['an option of npm start', 'npm start -- --kep', /--kep: no such option/],
    ['a stage of npm test', 'npm test -- units', /no stage units/],
    ['a benchmark', 'npm run bench -- speed', /no benchmark speed/],
    ['a file', 'aws iam create-policy --policy-document file://policies/all.json', /no policies\/all\.json/],
  ])('%s', (_, script, fault) => {
    expect(block('sh', script)).toEqual([expect.stringMatching(fault)])
  })

  test('a wrong command and a wrong setting in a sentence', () => {
    expect(faultsIn('Run `rke2-action remove pr-42`.')).toEqual([expect.stringMatching(/no command remove/)])
    expect(faultsIn('Set `teardown: sometimes`.')).toEqual([expect.stringMatching(/always/)])
  })

  test('a config file with an unknown key, and one with a wrong value', () => {
    expect(block('yaml', 'server: 3')).toEqual([expect.stringMatching(/server/)])
    expect(block('yaml', 'servers: 2')).toEqual([expect.stringMatching(/servers/)])
  })

  test('a config file that today’s default release of RKE2 refuses, and one for an older release', () => {
    const disabled = 'rke2-config:\n  disable: rke2-ingress-nginx'
    expect(block('yaml', disabled)).toEqual([expect.stringMatching(/set ingress-controller: none/)])
    expect(block('yaml', `rke2-version: v1.35.10+rke2r1\n${disabled}`)).toEqual([])
    const operator =
      'cilium-values: { operator: { nodeSelector: { node-role.kubernetes.io/master: "true" } } }'
    expect(block('yaml', operator)).toEqual([expect.stringMatching(/no node becomes ready/)])
  })

  test('a wrong input of the GitLab component, and a wrong command in it', () => {
    const remote = `https://raw.githubusercontent.com/${OURS}/v1/templates/rke2-action.yml`
    const inputs = '{ command: destroy x, role: x, aws-region: eu-west-1 }'
    expect(block('yaml', `include:\n  - { remote: "${remote}", inputs: ${inputs} }`)).toEqual([
      expect.stringMatching(/role: no such input/),
      expect.stringMatching(/role-to-assume is missing/),
      expect.stringMatching(/no command destroy/),
    ])
  })

  test('an invalid report', () => {
    expect(block('json', '{ "version": 2 }')).toContainEqual(expect.stringMatching(/version/))
  })

  test('invalid TypeScript, and a name that a file does not export', () => {
    expect(block('ts', 'const = 1')).toEqual([expect.stringMatching(/Expected identifier/)])
    expect(block('ts', "import { passed } from './verdict/check.ts'\npassed()")).toEqual([
      expect.stringMatching(/verdict.check.ts exports no passed/),
    ])
  })

  test('a language that nothing checks', () => {
    expect(block('ruby', 'exit')).toEqual([expect.stringMatching(/nothing checks ruby/)])
  })

  test('a link to a missing file, and to a missing heading', () => {
    expect(
      faultsIn('# Page\n[a](gone.md) [b](inputs.md#gone) [c](#gone) [d](#page) [e](inputs.md#inputs)'),
    ).toEqual([
      'docs/page.md: gone.md: no such file',
      'docs/page.md: inputs.md#gone: no such heading',
      'docs/page.md: #gone: no such heading',
    ])
  })
})

const textOf = (file: string) => readFileSync(join(root, file), 'utf8')

/** The pages that a page links to, by their paths from the root. */
const linkedFrom = (file: string) =>
  [...textOf(file).matchAll(/\]\(([\w./-]+\.md)[#)]/g)].map(([, link = '']) => join(dirname(file), link))

test('every page is within two clicks of the README', () => {
  const reached = linkedFrom('README.md').flatMap((file) => [file, ...linkedFrom(file)])
  const hasMoved = (file: string) => textOf(file).includes('\nThis page is now ')
  const all = ['docs/*.md', 'actions/*/README.md'].flatMap(filesOf)
  expect(all.filter((file) => !reached.includes(file) && !hasMoved(file))).toEqual([])
})

test('what-is-tested.md has a row for every command', () => {
  const [, table = ''] = /\n## Commands\n(.*?)\n## /s.exec(textOf('docs/what-is-tested.md')) ?? []
  const named = table.split('\n').flatMap((row) => row.split('|')[1]?.match(/(?<=`)[\w-]+(?=`)/g) ?? [])
  expect(named.toSorted()).toEqual(commands.map(({ name }) => name).toSorted())
})

test('pages that messages of the program name exist', () => {
  const named = filesOf('src/**.ts').flatMap((file) =>
    [
      ...readFileSync(join(root, file), 'utf8').matchAll(
        /\b(?:docs|policies|workflows|actions\/[\w-]+)\/[\w-]+\.md/g,
      ),
    ].map(String),
  )
  expect(named.length).toBeGreaterThan(0)
  expect(named.filter((file) => !existsSync(join(root, file)))).toEqual([])
})

test('the README has the expected time of a plan', () => {
  const { total } = expectedTime({ servers: 3, serial: false })
  const [least, most] = total.map((seconds) => Math.round(seconds / 60))
  expect(readFileSync(join(root, 'README.md'), 'utf8')).toContain(`expect ${least} to ${most} minutes`)
})
