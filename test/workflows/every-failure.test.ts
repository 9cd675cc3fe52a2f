import { describe, expect, test } from '@jest/globals'
import { breakStep } from '../operations/single-phase/break-step.ts'
import { checkOnAws, checkOnRunner } from './run-check.ts'
import { failingIn, inlinedCheck, interrupt, ourAction, resultsOfSix, SIX } from './six-steps.ts'

// Each of these runs of pr-status-check must leave nothing, which checkOnAws and checkOnRunner assert. real-check.test.ts has a sample.

/** The smallest cluster for the step. The cleanup doesn't depend on the size. */
const small = (id, signal) =>
  inlinedCheck('local', (steps) => {
    steps.find((step) => step.id === SIX[0]).with.servers = id === 'join-servers' ? 3 : 1
    interrupt(id, signal)(steps)
  })

describe.each(SIX)('%s', (id) => {
  const config = { agents: id === 'join-agents' ? 1 : 0 }
  const cancelled = `failure: ${id}: The run was cancelled (SIGINT).`

  test('fails on AWS', async () => {
    const run = await checkOnAws(inlinedCheck('aws'), (cloud) => breakStep(cloud, id))
    expect([resultsOfSix(run), run.status]).toEqual([
      failingIn(id),
      expect.stringMatching(`^failure: ${id}: .`),
    ])
  })

  test('is cancelled on AWS', async () => {
    const run = await checkOnAws(inlinedCheck('aws', interrupt(id, 'SIGINT')))
    expect([resultsOfSix(run), run.status]).toEqual([failingIn(id), cancelled])
  })

  test.each([
    ['SIGINT', cancelled],
    ['SIGKILL', 'failure: local cluster, verdict none, but the run did not succeed'],
  ])('gets %s on the runner', async (signal, status) => {
    const run = await checkOnRunner({ workflow: small(id, signal), config })
    expect([resultsOfSix(run), run.status]).toEqual([failingIn(id), status])
  })
})

test.each([
  [
    'quorum',
    'pr-42-server-2, pr-42-server-3',
    'systemctl stop rke2-server; pkill -9 -x etcd; true',
    /etcd.*: quorum lost/,
  ],
  [
    'connectivity',
    'pr-42-server-3',
    'ip link set cilium_vxlan down',
    /connectivity.*: hosts connect, .* only with pr-42-server-3/,
  ],
])(
  'without %s the check is red, and the status says so',
  async (_, on, run, cause) => {
    const workflow = inlinedCheck('local', (steps) => {
      const at = steps.findIndex(({ id }) => id === 'verify-ha')
      steps.splice(at, 0, { uses: ourAction('exec'), with: { 'cluster-name': 'pr-42', on, run } })
    })
    const { status } = await checkOnRunner({ workflow })
    expect(status).toMatch(new RegExp(`^failure: verify-ha: .*${cause.source}`))
  },
  900_000,
)
