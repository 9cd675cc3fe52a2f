import { expect, test } from '@jest/globals'
import { gatherFacts } from '../../../src/actions/verify-ha/checks/probes/facts.ts'
import { type MeshProbe, mesh } from '../../../src/features/own-machines/mesh.ts'
import { aCluster } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'

const GOOD = { direct: 2, relayed: [], silent: [], lost: [], whole: 2, bytes: 1230, end: true }

/** A server and two agents in a tailnet. `answer` is the answer of each. */
const run = (answer: Partial<MeshProbe> | Error) => {
  const { servers, agents } = aCluster(1, 2)
  const inTailnet = (nodes) => nodes.map((node) => ({ ...node, mesh: 'tailscale' }))
  const nodes = async () => ({ servers: inTailnet(servers), agents: inTailnet(agents) })
  const reply = () => (answer instanceof Error ? answer : { ...GOOD, ...answer })
  return mesh.run(gatherFacts(aContext(reply, { nodes })))
}

test.each([
  [{}, 'pass', /^all 6 paths are direct, and packets of 1230 bytes arrive/],
  [{ direct: 1, relayed: ['pr-42-agent-2'] }, 'warn: paths-relayed', /^3 of 6 /],
  [{ lost: ['pr-42-agent-2'], whole: 1 }, 'fail: packets-lost', /1230 bytes .*server-1 → pr-42-agent-2/],
  [{ direct: 1, silent: ['pr-42-agent-2'] }, 'fail: peers-unreached', /→ pr-42-agent-2/],
  [{ direct: 1, looped: ['pr-42-agent-2'] }, 'fail: paths-looped', /pod network.*→ pr-42-agent-2/],
  [new Error('tailscaled is not running'), 'fail: no-answer', /pr-42-/],
])('%j: %s', async (answer, outcome, detail) => {
  const [status, code] = outcome.split(': ')
  expect(await run(answer)).toMatchObject({
    status,
    ...(code && { code }),
    detail: expect.stringMatching(detail),
  })
})

test('if no pod answers, large packets count as not tested', async () => {
  expect(await run({ whole: 0, bytes: 0 })).toMatchObject({ untested: [expect.stringContaining('no pod')] })
  expect(await run({})).not.toHaveProperty('untested')
})

test('without a tailnet there is nothing to check', async () => {
  expect(await mesh.run(gatherFacts(aContext(healthy)))).toMatchObject({ status: 'skip' })
})

test('machines outside of the tailnet that the cluster should use fail', async () => {
  const links = async () => ({ mesh: 'tailscale', wireguard: true })
  expect(await mesh.run(gatherFacts(aContext(healthy, { links })))).toMatchObject({
    status: 'fail',
    code: 'outside-tailnet',
    detail: expect.stringContaining('agent-3 '),
  })
})
