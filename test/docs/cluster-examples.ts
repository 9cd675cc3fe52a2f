import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import * as z from 'zod'
import { parseCommandLine } from '../../src/entry/cli/command-line.ts'
import { commands } from '../../src/entry/cli/commands.ts'
import { optionsOf } from '../../src/entry/cli/options.ts'
import { filesOf } from '../repository-files.ts'
import { root } from '../workflows/repositories.ts'
import { codeBlocks, codeSpans, pages, type Snippet } from './markdown.ts'

const [up] = commands

type Values = Record<string, string>

/** Something in the documentation that creates a cluster, with the inputs of the root action. */
export interface ClusterExample {
  readonly place: string
  readonly values: Values
}

/** `rke2-action up …` in a script or in a sentence. */
function commandsIn(text: string): Values[] {
  const calls = text.replaceAll('\\\n', ' ').matchAll(/rke2-action up ([^\n|;#`]+)/g)
  return [...calls]
    .filter(([, rest]) => !rest?.includes('--help'))
    .map(([, rest = '']) => {
      const words = rest
        .replaceAll(/\$+\{?\w+\}?|\b[A-Z]{2,}\b|"\$\(.*?\)"/g, 'x1')
        .trim()
        .split(/\s+/)
      const syntax = { takesCommand: true, word: 'cluster-name', options: optionsOf(up?.inputs ?? {}) }
      return { ...parseCommandLine(words, syntax).values }
    })
}

const call = z.looseObject({
  uses: z.string().optional(),
  with: z.record(z.string(), z.unknown()).optional(),
})
const workflow = z.looseObject({
  on: z
    .looseObject({
      workflow_dispatch: z
        .looseObject({ inputs: z.record(z.string(), z.looseObject({ default: z.unknown().optional() })) })
        .nullish(),
    })
    .optional()
    .catch(undefined),
  jobs: z.record(z.string(), call.extend({ steps: z.array(call).optional() })),
})

/** The root action, and the reusable workflows that run it. */
const CREATES = /rke2-action(@|\/\.github\/workflows\/cluster-(up|own-machines)\.yml@)/

/** Inputs of the reusable workflows alone. */
const NOT_OURS = ['role-to-assume', 'environment', 'runs-on']

/** What a user must type into a form for a new cluster. */
const TYPED: Values = { 'balancer-address': '10.0.0.5' }

/** `uses: org/rke2-action@v1` with its inputs. Expressions have the default of the form, or are left out. */
const callsIn = (calls: readonly z.output<typeof call>[], form: Record<string, { default?: unknown }> = {}) =>
  calls.flatMap(({ uses = '', with: given }): Values[] => {
    if (!CREATES.test(uses) || !given) return []
    const textOf = (name: string, value: unknown) => {
      if (name === 'cluster-name') return String(value).replaceAll(/\$\{\{.*?\}\}/g, 'x1')
      const [, field] = /^\$\{\{ inputs\.([\w-]+) \}\}$/.exec(String(value)) ?? []
      return field ? String(form[field]?.default ?? TYPED[field] ?? '') : String(value)
    }
    // A step makes up a name that is missing.
    const all = Object.entries({ 'cluster-name': 'x1', ...given }).map(
      ([name, value]) => [name, textOf(name, value)] as const,
    )
    return [
      Object.fromEntries(
        all.filter(([name, value]) => value && !value.includes('${{') && !NOT_OURS.includes(name)),
      ),
    ]
  })

function callsOf(text: string): Values[] {
  const read: unknown = parse(text)
  const steps = z.array(call).safeParse(read)
  if (steps.success) return callsIn(steps.data)
  const whole = workflow.safeParse(read)
  if (!whole.success) return []
  const { on, jobs } = whole.data
  const calls = Object.values(jobs).flatMap((job) => [job, ...(job.steps ?? [])])
  return callsIn(calls, on?.workflow_dispatch?.inputs)
}

/** A `config` file, and nothing else that is YAML. */
const isConfig = (text: string) =>
  !/^ *(- )?(uses|run|jobs):|^(include|faults|apiVersion|on):/m.test(text) && /^[a-z][a-z0-9-]+:/m.test(text)

function valuesIn({ language, text }: Snippet): Values[] {
  if (language === 'sh') return commandsIn(text)
  if (language !== 'yaml') return []
  if (!isConfig(text)) return callsOf(text)
  return [{ 'cluster-name': 'x1', config: text }]
}

/** All examples in pages for users, in READMEs of actions, and in the workflows to copy. */
export const clusterExamples = (): ClusterExample[] => [
  ...pages().flatMap((page) => [
    ...codeBlocks(page).flatMap((block) => valuesIn(block).map((values) => ({ place: block.place, values }))),
    ...codeSpans(page).flatMap(({ place, text }) => commandsIn(text).map((values) => ({ place, values }))),
  ]),
  ...filesOf('workflows/*.yml').flatMap((file) =>
    callsOf(readFileSync(join(root, file), 'utf8')).map((values) => ({ place: file, values })),
  ),
]
