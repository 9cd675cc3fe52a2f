import { expect, test } from '@jest/globals'
import { loseZone } from '../../../src/features/drills/lose-zone.ts'
import { aCluster } from '../../actions/verify-ha/checks/a-cluster.ts'
import { aContext, healthy } from '../../actions/verify-ha/checks/a-context.ts'
import { poweredCluster } from './powered-cluster.ts'

test('every machine in the zone of the leader is powered off, and started again', async () => {
  const { context, power } = poweredCluster()
  expect(await loseZone.run(context, 20)).toMatchObject({
    status: 'pass',
    detail: expect.stringMatching(/^eu-west-1a was powered off: writes failed for 6.0 s/),
    events: expect.arrayContaining([
      { after: 0, what: 'powering off eu-west-1a, pr-42-server-1, pr-42-agent-1' },
    ]),
  })
  expect(power).toEqual({ cut: 2, restored: 2 })
})

test('a zone that does not come back fails', async () => {
  const { context, power, off } = poweredCluster((script, node) =>
    // Once the zone was lost, the API of no server answers any more.
    script.name === 'check-cluster' && power.restored ? new Error('refused') : healthy(script, node),
  )
  expect(await loseZone.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'not-recovered',
    detail: expect.stringContaining('eu-west-1a'),
  })
  expect(off.size).toBe(0)
})

test('refused if any zone has the majority, even if the leader is in another one', async () => {
  const { servers, agents } = aCluster(3, 3)
  const crowded = servers.map((server) => (server.index === 1 ? server : { ...server, zone: 'eu-west-1b' }))
  const context = aContext(healthy, {
    nodes: async () => ({ servers: crowded, agents }),
    cutPower: async () => {
      throw new Error('must not be called')
    },
  })
  expect(await loseZone.run(context, 20)).toMatchObject({
    status: 'fail',
    code: 'zone-critical',
    detail: expect.stringMatching(/^not started: .* eu-west-1b .* 2 of 3 .* 1$/),
  })
})

test('skipped if the machines have no zones, even where their power can be cut', async () => {
  const servers = aCluster(3, 0).servers.map((server) => ({ ...server, zone: '' }))
  const context = aContext(healthy, { nodes: async () => ({ servers, agents: [] }) })
  expect(await loseZone.run(context, 20)).toMatchObject({ status: 'skip' })
})
