import { expect, test } from '@jest/globals'
import { listExistingResources } from '../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import { start } from '../operations/running.ts'
import { expectClearEnd } from './expect-clear-end.ts'

// More cases of test/e2e/failing-runs.test.ts, in virtual time, where a back-off costs nothing.

const UP = 'uses cluster shop --servers 3 --agents 1 --timeout 5m --checks zones,connectivity'
const DOWN = 'uses teardown shop --timeout 5m'

test.each(['PutParameter', 'CreateLoadBalancer', 'RunInstances', 'SendCommand join-agent'])(
  'after a kill at %s another run completes the cluster, and teardown leaves nothing',
  async (call) => {
    const { run, ok, world } = await start()
    expect((await run(UP, { signal: 'SIGKILL', at: new RegExp(call) })).interruptedAt).toBe(call)
    expect((await ok(UP)).outputs).toMatchObject({ verdict: 'pass', 'kubeconfig-path': expect.any(String) })
    await ok(DOWN)
    expect(listExistingResources(world)).toEqual([])
  },
)

test.each([1, 2, 3])(
  'with the random faults of seed %i a run succeeds or names the cause, and nothing is left',
  async (seed) => {
    const { run, ok, world } = await start({ sendsChanges: true })
    const { nextCallFault } = world.faults
    let faults = 0
    world.faults.nextCallFault = (...call) => {
      const fault = nextCallFault(...call)
      if (fault) faults++
      return fault
    }
    world.faults.injectRandom(seed)
    for (const { exitCode, text } of [await run(UP), await run(DOWN)]) expectClearEnd(exitCode, text)
    world.faults.clear()
    await ok(DOWN)
    expect(listExistingResources(world)).toEqual([])
    expect(faults).toBeGreaterThan(6)
  },
)
