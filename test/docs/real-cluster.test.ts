import { existsSync, statSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { actionOf, callInputsOf, ownPath, textOf, workflowOf } from '../workflows/workflow-files.ts'
import { shellFaults } from './commands.ts'

// The workflow needs the internet, so no test runs it.
const FILE = '.github/workflows/real-cluster.yml'
const { jobs } = workflowOf(FILE)

test.each(Object.entries(jobs))('%s uses only actions, inputs, outputs and files that exist', (_, job) => {
  const faults = job.steps.flatMap(({ uses = '', run = '', with: given, id }) => {
    const path = ownPath(uses)
    if (!path) {
      const files = run.match(/\btest\/[\w/.-]+/g) ?? []
      const isUsable = (file: string) =>
        existsSync(file) && (!file.endsWith('.sh') || statSync(file).mode & 0o100)
      return [...shellFaults(run), ...files.filter((file) => !isUsable(file))]
    }
    const { inputs, outputs } = actionOf(`${path}/action.yml`)
    const read = [...JSON.stringify(job).matchAll(new RegExp(`steps\\.${id}\\.outputs\\.([\\w-]+)`, 'g'))]
    return [
      ...Object.keys(given).filter((name) => !(name in inputs)),
      ...Object.keys(inputs).filter((name) => inputs[name]?.required && !(name in given)),
      ...read.map(([, name = '']) => name).filter((name) => !(name in outputs)),
    ].map((name) => `${uses}: ${name}`)
  })
  expect(faults).toEqual([])
})

test('each week a cluster goes through its whole life, with an upgrade', () => {
  const weekly = '.github/workflows/upstream.yml'
  expect(textOf(weekly)).toMatch(/cron: '\d+ \d+ \* \* \d'/)
  expect(workflowOf(weekly).jobs['default']?.with).toMatchObject({ 'day-2': true })
  expect(callInputsOf(FILE)).toHaveProperty('day-2')
  expect(jobs['day-2']?.steps.at(-1)?.run).toMatch(/^npm run bench -- life --rke2 .* --upgrade-from /)
})
