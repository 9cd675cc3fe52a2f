import { expect, jest, test } from '@jest/globals'
import { waitForVoter } from '../../../src/simulated-rke2/etcd/wait-for-voter.ts'

const member = (name: string, ip: string) => ({
  ID: '1',
  name,
  peerURLs: [`https://${ip}:2380`],
  clientURLs: [],
  isLearner: false,
})
const status = { header: { member_id: '1' }, leader: '1', isLearner: false, raftIndex: '1', version: '3.6.6' }

test('a server with the data of another machine is not a voter, and reports the reason', async () => {
  const writes = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  const answers = [[member('old-993d8281', '10.0.0.7')], [member('new-0a1b2c3d', '10.0.0.9')]]
  const etcd = { status: async () => status, members: async () => answers.shift() ?? [] }
  try {
    await waitForVoter(etcd, { name: 'new-0a1b2c3d', peerUrl: 'https://10.0.0.9:2380' }, 1)
    expect(writes.mock.calls.join()).toContain(
      'this server is not a member of the etcd cluster. Found [old-993d8281=https://10.0.0.7:2380], expect: new-0a1b2c3d=10.0.0.9',
    )
    expect(answers).toEqual([])
  } finally {
    writes.mockRestore()
  }
})
