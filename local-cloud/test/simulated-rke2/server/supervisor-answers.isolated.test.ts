import { expect, jest, test } from '@jest/globals'

const RKE2 = '../../../src/simulated-rke2'
const reachQuorum = jest.fn(() => Promise.reject(new Error('no quorum')))
jest.unstable_mockModule(`${RKE2}/etcd/gateway.ts`, () => ({ connectEtcd: () => ({ reachQuorum }) }))
jest.unstable_mockModule(`${RKE2}/pki/bootstrap-data.ts`, () => ({
  readBootstrapData: () => 'from the disk',
}))
const { supervisorAnswers } = await import(`${RKE2}/server/supervisor-answers.ts`)

test('bootstrap data comes from the disk after 10 s without a quorum', async () => {
  const answers = supervisorAnswers({}, { nodes: {} }, (seconds) => seconds * 1000)
  expect(await answers['/v1-rke2/server-bootstrap']()).toBe('from the disk')
  expect(reachQuorum.mock.calls).toEqual([[10_000]])
})
