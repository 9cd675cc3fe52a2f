import { expect, test } from '@jest/globals'
import { findLeader, leaveEtcd } from '../../../../src/features/drain/drain-scripts.ts'
import { createServingMachine, REFUSALS } from '../../../platform/nodes/scripts/serving-machine.ts'

const members = [1, 2, 3].map((at) => ({
  ID: `${at}${at}`,
  name: `demo-server-${at}-0a0a0a0a`,
  peerURLs: [`https://10.0.0.${at}:2380`],
}))
const listOf = (count: number) => `echo 200 '${JSON.stringify({ members: members.slice(0, count) })}'`
const REMOVE = `touch "$FAKE/removed"`

/** etcd on server 1, which leads. `onRemoval` is what it does when it is asked to remove a member. */
const machine = (onRemoval: string, { port = 2382, before = listOf(3), after = listOf(2) } = {}) =>
  createServingMachine([port], {
    serve: `case $1 in
*/v3/cluster/member/list) if [ -e "$FAKE/removed" ]; then ${after}; else ${before}; fi ;;
*/v3/maintenance/status) echo 200 '{"header":{"member_id":"11"},"leader":"11"}' ;;
*/v3/cluster/member/remove) echo "$2" >>"$FAKE/calls"; ${onRemoval} ;;
esac`,
  })

test.each(Object.entries(REFUSALS))('a member leaves although etcd %s refuses at first', (_, refusal) => {
  const { run, calls } = machine(
    `if [ "$(wc -l <"$FAKE/calls")" = 1 ]; then echo ${refusal}; else ${REMOVE}; echo 200 {}; fi`,
  )
  expect(run(leaveEtcd('10.0.0.3'))).toMatchObject({ code: 0, answer: { left: true } })
  expect(calls().match(/"ID": ?"33"/g)).toHaveLength(2)
})

test.each([
  ['refuses as 3.6 does', machine(`echo ${REFUSALS['3.6']}`), 'unhealthy cluster'],
  ['agrees but keeps the member', machine('echo 200 {}'), 'etcd still lists it'],
  ['lists nothing afterwards', machine(`${REMOVE}; echo 200 {}`, { after: 'echo 200 {}' }), 'no members'],
  ['is silent afterwards', machine(`${REMOVE}; echo 200 {}`, { after: 'true' }), 'did not answer'],
  ['refuses the list', machine('', { before: `echo ${REFUSALS['3.6']}` }), 'unhealthy cluster'],
])('the member has not left if etcd %s', (_, { run }, reason) => {
  expect(run(leaveEtcd('10.0.0.3', 0))).toMatchObject({ code: 1, stdout: expect.stringContaining(reason) })
})

test('a removal whose answer is lost counts, as the member is off the list', () => {
  expect(machine(REMOVE).run(leaveEtcd('10.0.0.3', 0))).toMatchObject({ code: 0, answer: { left: true } })
})

test('a leader that has left does not count as the leader', () => {
  const { run } = machine(`${REMOVE}; echo 200 {}`, {
    after: `echo 200 '${JSON.stringify({ members: members.slice(1) })}'`,
  })
  expect(run(leaveEtcd('10.0.0.1', 0))).toMatchObject({ code: 1, stdout: 'etcd has no leader\n' })
})

test('a member that has left already changes nothing', () => {
  const { run, calls } = machine('', { before: listOf(1) })
  expect(run(leaveEtcd('10.0.0.4'))).toMatchObject({ code: 0, answer: { left: false } })
  expect(calls()).toBe('')
})

test('the last member stays', () => {
  const { run, calls } = machine('', { before: listOf(1) })
  expect(run(leaveEtcd('10.0.0.1'))).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('10.0.0.1 is the last etcd member'),
  })
  expect(calls()).toBe('')
})

test.each([2382, 2379])('the leader is found through the gateway on port %i', (port) => {
  expect(machine('', { port }).run(findLeader())).toMatchObject({ code: 0, answer: { address: '10.0.0.1' } })
})
