import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { SIX } from '../simulator/process/run-job.ts'
import { createRole, keyOf, MAIN } from './stack.ts'
import { commandsIn } from './usage.ts'
import { withStack } from './with-stack.ts'

// The cluster has the key and the boundary of `setup`, and each colleague only the policies that the summary names.
test.each(['', 'create-vpc', 'protect', 'cloud-provider aws', 'backup-to s3://acme', 'machines own'])(
  'the commands in the summary of a workflow’s cluster work with the policies beside them: %j',
  async (setting) => {
    const { actAs, ok, iam, directory, world, names, joinOwn } = await withStack()
    // The boundary of `setup` can't allow the cloud provider.
    const usesStack = setting !== 'cloud-provider aws'
    if (usesStack) actAs(MAIN)
    const isOwn = setting === 'machines own'
    if (isOwn) {
      await ok('invite shop --machines own --servers 1 --agents 0')
      await joinOwn({ cluster: 'shop', role: 'server', hostname: 'server-1', software: [] })
    }
    const settings = [...(isOwn ? ['servers 1', 'agents 0'] : ['servers 3', 'agents 1']), setting]
    const options = settings.filter(Boolean).map((one) => `--provision-nodes:${one}`)
    await ok(`uses check-inputs+${SIX.join('+')} shop ${options.join(' ')}`)
    if (usesStack) expect(world.parameters.get('/rke2-action/shop/kubeconfig')?.keyId).toBe(keyOf(world))
    const job = readdirSync(directory).find((name) => name.startsWith('job-')) ?? ''
    const summary = readFileSync(join(directory, job, 'GITHUB_STEP_SUMMARY'), 'utf8')
    const [connect, extend, remove] = commandsIn(summary).map(
      ({ line, policies }, at) =>
        async (more = '') => {
          await createRole(iam, `colleague-${at}`, policies)
          actAs(`colleague-${at}`)
          const result = await ok(line.replace(/ -- .*/, '') + more)
          expect(result.text).not.toMatch(/denied|not authorized|lacks/i)
          return result
        },
    )
    // Fake machines have no API. test/workflows/real-aws.test.ts connects through a session.
    await connect(' --api-access balancer -- true')
    const { outputs, startedAt } = await extend(' --json')
    const hours = Math.round((Date.parse(outputs['expires-at']) - startedAt) / 3_600_000)
    // Own machines have no expiry to extend, and the command gives them none.
    expect(isOwn ? outputs['expires-at'].slice(0, 4) : hours).toBe(isOwn ? '9999' : 24)
    await remove()
    expect([names(), world.registrations.size]).toEqual([[], 0])
  },
)
