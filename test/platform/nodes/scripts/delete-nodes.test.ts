import { expect, test } from '@jest/globals'
import { deleteNodes } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine } from './machine.ts'

const script = deleteNodes(['pr-42-agent-1', 'pr-42-agent-2'])

/** A fake kubectl that logs its arguments. `does` has more cases, in addition to lists of these names. */
const machine = (there: { nodes: string; secrets: string; pods?: string }, does = '*) ;;') =>
  createMachine({
    kubectl: `echo "$*" >>"$FAKE/calls"
case "$*" in
*"get node"*) [ -e "$FAKE/gone" ] || printf '${there.nodes}' ;;
*"get secret"*) printf '${there.secrets}' ;;
*"-n kube-system get pods"*) printf '${there.pods ?? ''}' ;;
${does}
esac`,
  })

const THERE = {
  nodes: 'node/pr-42-server-1\\nnode/pr-42-agent-2\\nnode/pr-42-agent-22\\n',
  secrets: 'secret/pr-42-agent-1.node-password.rke2\\nsecret/pr-42-server-1.node-password.rke2\\n',
}

const DELETED = `*'delete node'*) echo 'node "pr-42-agent-2" deleted'`

test('deletes the Nodes with these names and their passwords, and no others', () => {
  const { run, calls } = machine(THERE, `${DELETED}; touch "$FAKE/gone" ;;`)
  expect(run(script)).toMatchObject({ code: 0, answer: { missing: '', deleted: ['pr-42-agent-2'] } })
  const deletions = calls()
    .split('\n')
    .filter((call) => call.includes(' delete '))
  expect(deletions).toEqual([
    expect.stringMatching(/delete node\/pr-42-agent-2 --ignore-not-found --wait=false$/),
    expect.stringMatching(
      /-n kube-system delete secret\/pr-42-agent-1\.node-password\.rke2 --ignore-not-found/,
    ),
  ])
})

const PODS = 'pr-42-server-1 cilium-a\\npr-42-agent-2 cilium-b\\npr-42-agent-22 cilium-c\\n'

test.each([
  ['this run', THERE.nodes],
  ['an interrupted run', ''],
])('the system pods of a Node that %s has deleted are deleted too, and no others', (_, nodes) => {
  const { run, calls } = machine({ nodes, secrets: '', pods: PODS }, `${DELETED}; touch "$FAKE/gone" ;;`)
  expect(run(script)).toMatchObject({ code: 0, answer: { missing: '' } })
  expect(calls().match(/delete pod.*/g)).toEqual([
    'delete pod cilium-b --force --ignore-not-found --wait=false',
  ])
})

test('a Node that a finalizer holds is waited for, and is no error', () => {
  const { run, calls } = machine({ ...THERE, pods: PODS }, `${DELETED} ;;`)
  expect(run(deleteNodes(['pr-42-agent-1', 'pr-42-agent-2'], 0))).toMatchObject({
    code: 0,
    answer: { missing: 'Kubernetes is still deleting pr-42-agent-2' },
  })
  expect(calls()).not.toMatch(/delete (secret|pod)/)
})

test('nothing is deleted if none of them exists', () => {
  const { run, calls } = machine({
    nodes: 'node/pr-42-server-1\\n',
    secrets: '',
    pods: 'pr-42-server-1 cilium-a',
  })
  expect(run(script)).toMatchObject({ code: 0, answer: { missing: '', deleted: [] } })
  expect(calls()).not.toContain('delete')
})

test.each([
  'The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?',
  'Error from server (ServiceUnavailable): the server is currently unable to handle the request',
])('if the API is unavailable, the caller retries, and passwords are kept: %s', (words) => {
  const { run, calls } = machine(THERE, `*'delete node'*) echo "${words}" >&2; exit 1 ;;`)
  expect(run(script)).toMatchObject({ code: 0, answer: { missing: words, deleted: [] } })
  expect(calls()).not.toContain('delete secret')
})

test('a rejected request fails with its message', () => {
  const { run } = machine(
    THERE,
    "*'delete node'*) echo 'Error from server (Forbidden): nodes is forbidden' >&2; exit 1 ;;",
  )
  const { code, stdout } = run(script)
  expect(code).toBe(1)
  expect(stdout).toContain('nodes is forbidden')
})
