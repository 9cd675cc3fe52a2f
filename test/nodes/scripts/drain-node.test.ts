import { expect, test } from '@jest/globals'
import { drainNode, setAsideMember, uncordonNodes } from '../../../src/nodes/drain-scripts.ts'
import { createMachine } from './machine.ts'

const script = drainNode({ name: 'demo-agent-2', withinSeconds: 20 })

/** A kubectl whose drain says this. The messages are those of kubectl v1.35. */
const machine = (output: string, code: number, cordoned = '') =>
  createMachine({
    kubectl: `echo "$*" >>"$FAKE/calls"
case "$*" in *jsonpath*) printf '${cordoned}'; exit ;; *' label '*) exit ;; esac
cat <<'END' >&2\n${output}\nEND\nexit ${code}`,
  })

test('names the pods that nothing starts elsewhere', () => {
  const { run, calls } = machine(
    `node/demo-agent-2 cordoned
Warning: ignoring DaemonSet-managed Pods: kube-system/cilium-x2x; deleting Pods that declare no controller: default/debug, shop/once
evicting pod shop/web-1
pod/web-1 evicted
node/demo-agent-2 drained`,
    0,
  )
  expect(run(script)).toMatchObject({
    code: 0,
    answer: { missing: '', gone: false, waiting: [], unmanaged: ['default/debug', 'shop/once'] },
  })
  expect(calls()).toMatch(/drain demo-agent-2 --ignore-daemonsets .*--timeout 20s$/m)
})

test('says which pods stay, and why', () => {
  const { run } = machine(
    `node/demo-agent-2 already cordoned
evicting pod shop/web-1
error when evicting pods/"web-1" -n "shop" (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.
There are pending nodes to be drained:
 demo-agent-2
error when evicting pods/"web-1" -n "shop": global timeout reached: 20s
error when waiting for pod "slow" in namespace "shop" to terminate: global timeout reached: 20s`,
    1,
  )
  expect(run(script)).toMatchObject({
    code: 0,
    answer: {
      missing: expect.stringMatching(/timeout/),
      waiting: [
        "shop/web-1 (Cannot evict pod as it would violate the pod's disruption budget.)",
        'shop/slow (still terminating)',
      ],
    },
  })
})

test('a Node that was deleted needs no drain', () => {
  const { run } = machine('Error from server (NotFound): nodes "demo-agent-2" not found', 1)
  expect(run(script)).toMatchObject({ code: 0, answer: { missing: '', gone: true } })
})

test('while the API is busy, the caller tries again', () => {
  const refused = 'The connection to the server 127.0.0.1:6443 was refused'
  const { run } = machine(refused, 1)
  expect(run(script)).toMatchObject({ code: 0, answer: { missing: refused, gone: false } })
  expect(run(uncordonNodes())).toMatchObject({ code: 0, answer: { missing: refused } })
})

test('a cordon is marked, and only a marked one is ended', () => {
  const free = machine('', 0)
  free.run(script)
  expect(free.calls()).toMatch(/label node demo-agent-2 --overwrite rke2-action\/cordoned=true\n.*drain/)
  const byUser = machine('', 0, 'true')
  byUser.run(script)
  expect(byUser.calls()).not.toContain('label')
  const { run, calls } = createMachine({
    kubectl: `echo "$*" >>"$FAKE/calls"; case "$*" in *"get node"*) printf 'node/demo-agent-2\\n' ;; esac`,
  })
  expect(run(uncordonNodes())).toMatchObject({
    code: 0,
    answer: { missing: '', uncordoned: ['demo-agent-2'] },
  })
  expect(calls()).toMatch(
    /get node -l rke2-action\/cordoned -o name\n.*uncordon demo-agent-2\n.*label node demo-agent-2 rke2-action\/cordoned-\n$/,
  )
})

test('a database is only moved aside if etcd says that its member was removed, and only once', () => {
  const { run, enter, has } = createMachine({ systemctl: '', 'rke2-killall.sh': '' })
  const [data, logs] = [
    '/var/lib/rancher/rke2/server/db/etcd/member',
    '/var/log/pods/kube-system_etcd-a_1/etcd',
  ]
  const after = (line: string) => {
    enter(['sh', '-c', `mkdir -p ${data} ${logs}; echo ${line} >>${logs}/0.log`])
    return run(setAsideMember()).answer
  }
  expect(after('no leader')).toEqual({ moved: '' })
  const { moved } = after('the member has been permanently removed from the cluster')
  expect([has(data), has(`${moved}/member`)]).toEqual([false, true])
  expect(after('joined again')).toEqual({ moved: '' })
})

test('so it is if RKE2 has stopped etcd for a deleted Node, before etcd could learn of its removal', () => {
  const journalctl = 'echo "Local Node deleted or removed from etcd cluster, cleaning up server static pods"'
  const { run, enter } = createMachine({ systemctl: '', 'rke2-killall.sh': '', journalctl })
  const manifests = '/var/lib/rancher/rke2/agent/pod-manifests'
  // With a manifest, the message is about an earlier member.
  enter([
    'sh',
    '-c',
    `mkdir -p /var/lib/rancher/rke2/server/db/etcd/member ${manifests}; touch ${manifests}/etcd.yaml`,
  ])
  expect(run(setAsideMember()).answer).toEqual({ moved: '' })
  enter(['rm', `${manifests}/etcd.yaml`])
  expect(run(setAsideMember()).answer).toEqual({ moved: expect.stringContaining('etcd-removed-') })
})
