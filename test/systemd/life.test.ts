import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect } from '@jest/globals'
import { story } from '../story.ts'
import { eventually } from '../vm/guest.ts'
import type { Machine } from './machine.ts'
import { type Site, startSite } from './site.ts'

// A real RKE2 in its own units, under a real systemd, driven through AWS's own SSM agent.

const NAME = { 'cluster-name': 'real' }
const SIZE = { machines: 'own', servers: '3', agents: '1' }
const CONFIG = 'ingress-controller: none'
const KUBECTL = '/var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml'
/** With Debian's containerd, and in the namespace and the slice of Kubernetes, so that only its owner tells it from RKE2's. */
const START_BYSTANDER = `ctr -n k8s.io run -d --null-io --runc-systemd-cgroup --cgroup kubepods.slice:cri-containerd:$(printf %064d 7) \\
  --rootfs /srv/bystander $(printf %064d 7) /busybox sleep 86400`
const BYSTANDER = 'pgrep -f "^/busybox sleep 86400"'

let site: Site
let others: Machine[]
let survivor: Machine
let agent: Machine
let bystanders: string[]
beforeAll(async () => {
  site = await startSite(process.env['REAL_RKE2'] ?? '')
  site.job.onLine = (line) => void (line.startsWith('::debug::') || process.stderr.write(`${line}\n`))
})
afterAll(() => site.stop())

async function uses(action: string, inputs: Record<string, string> = {}) {
  const { exitCode, log } = await site.job.uses(action, { ...NAME, ...inputs })
  expect([action, exitCode]).toEqual([action, 0])
  return log
}

async function addMachine(role: string, name: string) {
  const machine = await site.boot(name)
  const { Parameter } = await site.ssm('GetParameter', {
    Name: `/rke2-action/real/join-${role}`,
    WithDecryption: true,
  })
  await machine.run(Parameter.Value)
  return machine
}

async function lose(machine: Machine) {
  const InstanceId = await machine.run('cat /var/lib/rke2-action/ready')
  await machine.cutPower()
  await site.ssm('DeregisterManagedInstance', { InstanceId })
}

const findBystanders = () => Promise.all([survivor, agent].map((machine) => machine.run(BYSTANDER)))
const readData = () => survivor.run(`${KUBECTL} get configmap shop -o jsonpath={.data.value}`)

/** The first shell block below a heading of the manual. */
const blockOf = (heading: string) =>
  readFileSync('docs/recover.md', 'utf8').split(`## ${heading}\n`)[1].split('```')[1].replace(/^sh/, '')

const step = story('a cluster starts, changes, recovers and is torn down under systemd', 1_200_000)

step('machines register through the real agent', async () => {
  await uses('invite-machines', SIZE)
  others = [await addMachine('server', 'server-1'), await addMachine('server', 'server-2')]
  survivor = await addMachine('server', 'server-3')
  agent = await addMachine('agent', 'agent-1')
})

step('the cluster starts, and its containers are scopes of systemd', async () => {
  const settings = { 'small-machines': 'warn', wireguard: 'false', hubble: 'false', 'rke2-config': CONFIG }
  await uses('cluster', { ...SIZE, ...settings, ...site.release, profile: 'local', 'api-access': 'none' })
  expect(await survivor.run('cat /proc/$(pgrep -x etcd)/cgroup')).toMatch(
    /kubepods.slice\/.*cri-containerd-\w+\.scope/,
  )
  await survivor.run(`${KUBECTL} create configmap shop --from-literal=value=kept`)
  await Promise.all([survivor, agent].map((machine) => machine.run(START_BYSTANDER)))
  bystanders = await findBystanders()
})

step('a changed setting reaches every kubelet', async () => {
  await uses('upgrade', { 'rke2-config': `${CONFIG}\nkubelet-arg: [max-pods=99]`, profile: 'local' })
  expect(await survivor.run(`${KUBECTL} get nodes -o jsonpath={..capacity.pods}`)).toBe('99 99 99 99')
})

step('the cluster recovers from one server, with its data', async () => {
  await Promise.all(others.map(lose))
  await uses('invite-machines', SIZE)
  others = [await addMachine('server', 'server-4'), await addMachine('server', 'server-5')]
  await uses('recover', { confirm: 'real', profile: 'local' })
  expect([await readData(), await findBystanders()]).toEqual(['kept', bystanders])
})

step('the manual’s commands reset the cluster too', async () => {
  await Promise.all([survivor, ...others].map((machine) => machine.run(blockOf('Stop a server by hand'))))
  await survivor.run(blockOf('By hand'))
  await Promise.all(others.map((machine) => machine.run('mv /var/lib/rancher/rke2/server/db/etcd /root')))
  await uses('cluster', { profile: 'local', 'api-access': 'none' })
  expect([await readData(), await findBystanders()]).toEqual(['kept', bystanders])
})

step('the teardown leaves only the bystanders, and the machines leave Systems Manager', async () => {
  await uses('teardown')
  for (const machine of [survivor, agent]) {
    await eventually(`${machine.name} to leave`, () =>
      machine.run('[ -e /var/lib/rke2-action ] || echo left'),
    )
    const traces = `pgrep -a 'rke2|kube|etcd|cilium|pause|coredns|ssm' || true
      ls -d /var/lib/rancher /var/lib/kubelet /etc/rancher /usr/local/bin/rke2* 2>/dev/null || true
      systemctl list-units --all --plain --no-legend 'rke2*' 'kubepods-*' 'cri-containerd-*' | grep -v 0007.scope || true`
    expect(await machine.run(traces)).toBe('')
  }
  expect(await findBystanders()).toEqual(bystanders)
})
