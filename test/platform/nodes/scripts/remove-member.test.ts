import { expect, test } from '@jest/globals'
import { removeMember } from '../../../../src/platform/nodes/scripts.ts'
import { createServingMachine, REFUSALS } from './serving-machine.ts'

const script = (address = '127.0.0.1') =>
  removeMember({ memberId: '42', address, nodeName: 'pr-42-server-2' }, 0)

const REMOVE = 'touch "$FAKE/removed"'
const LIST = `if [ -e "$FAKE/removed" ]; then echo 200 '{"members":[{"ID":"1"}]}'; else echo 200 '{"members":[{"ID":"1"},{"ID":"42"}]}'; fi`

/** etcd with the member until it is removed. The member itself listens on 2379, if it runs. */
const machine = ({
  ports = [2382],
  onNodeDeletion = 'true',
  onRemoval = `${REMOVE}; echo 200 {}`,
  list = LIST,
}) =>
  createServingMachine(ports, {
    kubectl: `echo "kubectl $*" >>"$FAKE/calls"; ${onNodeDeletion}`,
    serve: `case $1 in
*member/list) ${list} ;;
*member/remove) echo "remove $2" >>"$FAKE/calls"; ${onRemoval} ;;
esac`,
  })

test.each([
  ['refuses connections', '127.0.0.1'],
  ['has no route', '172.31.0.12'],
])('a member whose machine %s is removed through its Node', (_, address) => {
  const { run, calls } = machine({ onNodeDeletion: REMOVE })
  expect(run(script(address))).toMatchObject({ code: 0, answer: { by: 'node' } })
  expect(calls()).toMatch(/^kubectl .*delete node pr-42-server-2.*\n$/)
})

test('a learner that RKE2 ignores is removed through etcd', () => {
  const { run, calls } = machine({})
  expect(run(script())).toMatchObject({ code: 0, answer: { by: 'etcd' } })
  expect(calls()).toMatch(/remove \{"ID": ?"42"\}/)
})

test('a member is not taken for removed when etcd refuses to list its members', () => {
  const refuse = `echo ${REFUSALS['3.6']}`
  expect(machine({ list: refuse, onRemoval: refuse }).run(script())).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/etcd did not remove member 42: .*unhealthy cluster/),
  })
})

test.each([
  ['', '127.0.0.1'],
  [' with a certificate for another address', 'localhost'],
])('a member that responds%s is not removed', (_, address) => {
  const { run, calls } = machine({ ports: [2382, 2379] })
  const { code, stdout } = run(script(address))
  expect(code).toBe(1)
  expect(stdout).toContain(
    `etcd member pr-42-server-2 was not removed because it still responds at ${address}`,
  )
  expect(calls()).toBe('')
})
