import { expect, test } from '@jest/globals'
import { handOverLeadership } from '../../../../src/features/drain/drain-scripts.ts'
import { createServingMachine, REFUSALS } from '../../../platform/nodes/scripts/serving-machine.ts'

const members = [
  { ID: '11', name: 'demo-server-1-0a0a0a0a', peerURLs: ['https://10.0.0.1:2380'] },
  { ID: '22', name: 'demo-server-2-0b0b0b0b', peerURLs: ['https://10.0.0.2:2380'], isLearner: true },
  // Larger than any exact number of JavaScript or jq.
  { ID: '17265005902704969454', name: 'demo-server-3-0c0c0c0c', peerURLs: ['https://10.0.0.3:2380'] },
]

/** Server 1, whose etcd sees this leader. `transfer` is what happens when it is asked to pass the leadership. */
const machine = (leader: string, transfer = 'echo 17265005902704969454 >"$FAKE/leader"; echo 200 {}') => {
  const created = createServingMachine([2382], {
    serve: `case $1 in
*2382/v3/cluster/member/list) echo 200 '${JSON.stringify({ members })}' ;;
*2382/v3/maintenance/status) echo 200 "{\\"header\\":{\\"member_id\\":\\"11\\"},\\"leader\\":\\"$(cat "$FAKE/leader")\\"}" ;;
*2382/v3/maintenance/transfer-leadership) echo "$*" >>"$FAKE/calls"; ${transfer} ;;
esac`,
  })
  created.writeState('leader', leader)
  return created
}
const script = handOverLeadership(['10.0.0.2', '10.0.0.3'])

test('passes the leadership to a voter', () => {
  const { run, calls } = machine('11')
  expect(run(script)).toMatchObject({ code: 0, answer: { led: true, leader: 'demo-server-3-0c0c0c0c' } })
  expect(calls()).toMatch(/^.*\{"targetID": ?"17265005902704969454"\}.*\n$/)
})

test('a server that does not lead changes nothing', () => {
  const { run, calls } = machine('17265005902704969454')
  expect(run(script)).toMatchObject({ code: 0, answer: { led: false, leader: 'demo-server-3-0c0c0c0c' } })
  expect(calls()).toBe('')
})

test.each(Object.entries(REFUSALS))('fails with the reason of etcd %s if nobody takes it', (_, refusal) => {
  const { code, stdout } = machine('11', `echo ${refusal}`).run(script)
  expect(code).toBe(1)
  expect(stdout).toMatch(/unhealthy cluster[\s\S]*no other etcd member took over as leader/)
})
