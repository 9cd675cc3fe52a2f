import { afterAll, beforeAll, expect, test } from '@jest/globals'
import * as z from 'zod'
import { defineScript } from '../../src/platform/nodes/define-script.ts'
import { execCommand, nodeSetup } from '../../src/platform/nodes/user-scripts.ts'
import { bootGuest, type Guest } from './guest.ts'
import { runScript } from './node.ts'
import { buildImage } from './programs.ts'

// On Ubuntu the SSM agent is a classic snap, whose profile allows everything and is inherited (snapd, interfaces/apparmor/template.go).
// Docker's profile for containers has the same rules for signals as containerd's (contrib/apparmor/template.go).

const SNAP = 'snap.amazon-ssm-agent.amazon-ssm-agent'
const OWNERS = 'owners-agent'
const ID = 'i-1'
const CONTAINERS = '/var/lib/rancher/rke2/agent/containerd/io.containerd.grpc.v1.cri/containers'

const permissive = (name: string) => `profile ${name} flags=(complain,attach_disconnected,mediate_deleted) {
  / rwkl, /** rwlkm, /** pix,
  capability, change_profile, dbus, mount, network, pivot_root, ptrace, signal, umount, unix,
}`

let guest: Guest
beforeAll(async () => {
  guest = await bootGuest()
  await guest.run('root', 'apparmor_parser --replace', [SNAP, OWNERS].map(permissive).join('\n'))
  await buildImage(guest, 'root')
})
afterAll(() => guest.stop())

const under = (profile: string) => `aa-exec -p ${profile} --`
const send = (script, profile = SNAP) => runScript(guest, ID, script, under(profile))
const shell = (body: string) => defineScript({ name: 'test', body, answer: z.string() })

async function startContainer() {
  const id = await guest.run('root', 'docker run -d --network none shop:pr')
  const pid = await guest.run('root', `docker inspect -f '{{.State.Pid}}' ${id}`)
  const runs = async () => (await guest.attempt('root', `grep -q busybox /proc/${pid}/cmdline`)).code === 0
  return { id, pid, runs }
}

test('the kernel refuses a signal from the agent’s profile to a container', async () => {
  const { pid, runs } = await startContainer()
  expect(await guest.run('root', `cat /proc/${pid}/attr/current`)).toBe('docker-default (enforce)')
  expect(await guest.attempt('root', `${under(SNAP)} bash -c 'kill -KILL ${pid}'`)).toEqual({
    code: 1,
    output: expect.stringContaining('Permission denied'),
  })
  expect(await runs()).toBe(true)
})

test('under the agent’s profile, a script stops RKE2’s container and not Docker’s other one', async () => {
  const [ours, bystander] = [await startContainer(), await startContainer()]
  await guest.run('root', `mkdir -p ${CONTAINERS}/${ours.id}`)
  await send(shell(`source lib/stop-rke2.sh\nstop_rke2\nanswer '""'`))
  expect([await ours.runs(), await bystander.runs()]).toEqual([false, true])
})

test('a profile that the owner has chosen stays, and the script names the container that it can’t stop', async () => {
  const { id, pid, runs } = await startContainer()
  await guest.run('root', `mkdir -p ${CONTAINERS}/${id}`)
  await expect(send(shell('source lib/stop-rke2.sh\nstop_rke2'), OWNERS)).rejects.toThrow(
    `busybox (pid ${pid})`,
  )
  expect(await runs()).toBe(true)
})

test('the user’s commands of exec and node-setup are unconfined', async () => {
  const script = (file: string) => `cat /proc/self/attr/current >/root/${file}`
  const request = { timeoutSeconds: 300, outputBytes: 100 }
  const exec = execCommand({ ...request, id: 'exec', arguments: ['sh', '-c', script('exec')] }, 0)
  while (!(await send(exec)).parts);
  const node = { instanceId: ID, name: 'guest', role: 'server', group: '' }
  const setUp = nodeSetup({ ...request, id: 'setup', script: script('setup') }, [node])
  while ((await send(setUp)).state === 'running');
  expect(await guest.run('root', 'cat /root/exec /root/setup')).toBe('unconfined\nunconfined')
})
