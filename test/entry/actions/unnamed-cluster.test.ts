import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/definition.ts'
import { asStep } from '../../../src/entry/actions/run-step.ts'
import { stepIo } from '../../operations/step-io.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'

const root = mkdtempSync(join(tmpdir(), 'unnamed-'))
afterAll(() => rmSync(root, { recursive: true }))

test.each([
  ['', '', 0],
  ['prod', 'teardown: always', 1],
])(
  'after a job whose provision-nodes has the name %j and the config %j, %i machines are left',
  async (name, config, left) => {
    const { world } = await fakeCluster()
    const { io } = stepIo({
      RUNNER_TEMP: mkdtempSync(join(root, 'job-')),
      'INPUT_CLUSTER-NAME': name,
      INPUT_CONFIG: config,
      INPUT_SERVERS: '1',
      INPUT_AGENTS: '0',
      INPUT_BALANCER: 'none',
      'INPUT_RKE2-VERSION': 'v1.35.4+rke2r1',
      'INPUT_ARTIFACT-URL': 'https://mirror.internal/rke2',
    })
    const running = () => [...world.instances.values()].filter(({ state }) => state === 'running').length
    const step = asStep(provisionNodes, io.env)
    await step.run({}, io)
    expect(running()).toBe(1)
    await step.post(io, { ended: true })
    expect(running()).toBe(left)
  },
)
