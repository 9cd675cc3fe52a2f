import { execFileSync, spawnSync } from 'node:child_process'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { root } from '../workflows/repositories.ts'
import { workflowOf } from '../workflows/workflow-files.ts'
import { isCommand } from './commands.ts'
import { codeBlocks, codeSpans, pages } from './markdown.ts'

test('GitHub’s archive has everything that npx needs', () => {
  const files = ['package.json', 'dist/cli/index.js', 'dist/index.js']
  const left = execFileSync('git', ['check-attr', 'export-ignore', ...files], { cwd: root, encoding: 'utf8' })
  expect(left).not.toContain('export-ignore: set')
})

const syntaxError = (script: string) => spawnSync('bash', ['-n'], { input: script, encoding: 'utf8' }).stderr

test('invalid bash is found', () => {
  expect(syntaxError('if true; then')).toMatch(/unexpected end of file/)
})

function scriptsOfBlock({ language, text }): string[] {
  if (language === 'sh') return [text]
  const isComponent = language === 'yaml' && /^include:/m.test(text)
  return isComponent ? [`rke2-action ${parse(text).include[0].inputs.command}`] : []
}

test('the commands of all pages are valid bash', () => {
  const blocks = pages().flatMap(codeBlocks).flatMap(scriptsOfBlock)
  const spans = pages()
    .flatMap(codeSpans)
    .map(({ text }) => text)
    .filter(isCommand)
  expect([...new Set([...blocks, ...spans])].filter(syntaxError)).toEqual([])
})

test('the steps of real-cluster.yml are valid bash', () => {
  const { jobs } = workflowOf('.github/workflows/real-cluster.yml')
  const scripts = Object.values(jobs).flatMap(({ steps }) => steps.flatMap(({ run }) => run ?? []))
  expect(scripts.filter(syntaxError)).toEqual([])
})
