import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { codeBlocks } from '../docs/markdown.ts'
import { missingLines } from '../docs/shown-output.ts'
import { type LocalRunner, startLocalRunner } from '../e2e/local-runner.ts'
import { pullRequest } from './pull-request.ts'
import { asInputs, type Real, startReal } from './real.ts'
import { root, writeWorkflow } from './repositories.ts'
import { textOf } from './workflow-files.ts'

// The simulated RKE2 runs no containers. With releases in REAL_RKE2, the application fails and passes as the tutorial says.
const releases = process.env['REAL_RKE2']

let real: Real
let runner: LocalRunner
beforeAll(async () => {
  real = startReal()
  runner = await startLocalRunner(releases)
})
afterAll(() => {
  real?.close()
  runner?.stop()
})

const blocksOf = (file: string, language: string) =>
  codeBlocks({ file, text: textOf(file) }).flatMap((block) => (block.language === language ? block.text : []))

/** Saves blocks under the names in their first lines. */
function save(...blocks: string[]) {
  for (const text of blocks) {
    const path = join(real.caller, /^# (\S+)\n/.exec(text)[1])
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, text)
  }
}

function run(workflow: string) {
  const mirror = { 'artifact-url': runner.mirror, 'rke2-version': runner.versions[0] }
  const ofJob = Object.entries(runner.env).filter(([name]) => !name.startsWith('GITHUB_'))
  return real.run({
    ...{ workflow, event: 'pull_request', payload: pullRequest({ repository: 'stranger/caller' }) },
    enter: runner.enter,
    env: { ...Object.fromEntries(ofJob), ...asInputs(mirror) },
  })
}

test('the README’s workflow runs as pasted, and leaves the runner as it was', async () => {
  const before = await runner.state()
  // Only a real RKE2 has shortcuts. The stand-in for Docker packs page.txt.
  const shortcuts = `      - run: touch page.txt && ${join(root, 'test/real-cluster/check-shortcuts.sh')}\n`
  writeWorkflow(real.caller, 'cluster', blocksOf('README.md', 'yaml')[0] + (releases ? shortcuts : ''))
  const { exitCode, log, annotations } = await run('cluster')
  expect([exitCode, log]).toEqual([0, expect.stringMatching(/server-1 +Ready/)])
  expect(annotations.filter((one) => one.startsWith('warning'))).toEqual([])
  expect([await runner.state(), await runner.callsToAws()]).toEqual([before, 0])
})

const TUTORIAL = 'docs/tutorial-pull-request.md'
const [deployment, service, workflow, fixedService] = blocksOf(TUTORIAL, 'yaml')
const [ready, failure, cause, page] = blocksOf(TUTORIAL, '')

const [withReal, withSimulation] = releases ? [test, test.skip] : [test.skip, test]

withSimulation('the tutorial’s workflow gets a cluster, which accepts its manifests', async () => {
  // The simulation can't pull the image, so don't wait for that.
  save(deployment, service, workflow.replace('--timeout=2m', '--timeout=1s'))
  const { log } = await run('web')
  expect(missingLines(`${ready}deployment.apps/web created\nservice/web created`, log)).toEqual([])
})

withReal('the tutorial’s first run fails at the request, with its cause', async () => {
  save(deployment, service, workflow)
  const { exitCode, log } = await run('web')
  expect([exitCode, missingLines(ready + failure + cause, log)]).toEqual([1, []])
})

withReal('the tutorial’s second run passes', async () => {
  save(deployment, workflow, fixedService)
  const { exitCode, log } = await run('web')
  expect([exitCode, log]).toEqual([0, expect.stringMatching(new RegExp(`: ${page.trim()}\\s*$`, 'm'))])
})
