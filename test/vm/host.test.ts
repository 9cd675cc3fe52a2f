import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals'
import { bootGuest, CLOUD, eventually, type Guest, INTERNET, RELEASE, type User } from './guest.ts'
import { bootMachine, buildImage, hostState, launchCloud } from './programs.ts'

// The other programs of a host never notice a cloud that runs containers and has internet access.

let guest: Guest
let before: string
async function bootHost() {
  guest = await bootGuest()
  await guest.run('root', 'apt-get update -qq && apt-get install -qqy nftables')
  await buildImage(guest, 'runner')
}
beforeAll(bootHost)
afterAll(() => guest.stop())
beforeEach(async () => {
  // As after a boot. Only modules that are first loaded during a run are in danger.
  await guest.run('root', 'modprobe -r veth wireguard')
  before = await hostState(guest)
})
afterEach(() => guest.attempt('root', `pkill -f 'index.js [s]tart'; ${REMOVE_OTHERS}`))

const FLAGS = `--rke2 ${RELEASE} --servers 1 --internet --state /var/tmp --stop-with-stdin`
const REMOVE_OTHERS = 'docker rm -f shop; ip link delete wg0; true'

async function startCloud(user: User = 'runner') {
  const cloud = launchCloud(guest, user, FLAGS)
  const stop = async () => {
    cloud.endInput()
    expect(await cloud.ended).toMatchObject({ code: 0 })
  }
  return { cloud, stop, ...(await bootMachine(guest, cloud)) }
}

/** Kills the helpers too, which would restore the host. */
async function killAll({ pid, cloud }) {
  const all = `${pid} $(pgrep -f 'rke2-[l]ocal-cloud-${pid}-')`
  await guest.attempt('root', `all="${all}"; kill -STOP $all; kill -KILL $all`)
  await cloud.ended
}

/** The kernel keeps a killed cloud's link until its connections have timed out, and the firewall rules stay as long as a link does. */
const awaitLinkRemoval = () =>
  eventually('its link to go', async () => !(await guest.run('root', 'ip link')).includes('rke2up'))

const startContainer = () => guest.run('runner', 'docker run -d --name shop -p 8081:8080 shop:pr')
const askContainer = () => guest.run('guest', 'curl -sS -m 10 --retry 5 --retry-all-errors localhost:8081')
/** outside.mjs has no such page, which shows that it answers. */
const ASK_INTERNET = `curl -s -m 10 --retry 5 --retry-all-errors -o /dev/null -w '%{http_code}' ${INTERNET}/none`
const containerAsksInternet = async () =>
  (await guest.attempt('runner', `docker exec shop /busybox wget -T 10 -O - ${INTERNET}/none`)).output

test('a cgroup’s limit and a sysctl that somebody sets during the run stay', async () => {
  // A container of another test would have turned on every controller.
  await guest.stop()
  await bootHost()
  const inotify = 'fs.inotify.max_user_instances'
  await guest.run('root', 'echo -hugetlb >/sys/fs/cgroup/cgroup.subtree_control')
  const { stop } = await startCloud()
  const limit = '/sys/fs/cgroup/theirs/hugetlb.2MB.max'
  await guest.run('root', `mkdir /sys/fs/cgroup/theirs && echo 0 >${limit} && sysctl -w ${inotify}=512`)
  await stop()
  expect(await guest.run('root', `cat ${limit}; sysctl -n ${inotify}`)).toBe('0\n512')
  await guest.run('root', `rmdir /sys/fs/cgroup/theirs && sysctl -w ${inotify}=128`)
})

const ENDINGS = {
  'a normal end': ({ stop }) => stop(),
  SIGINT: ({ pid }) => guest.run('runner', `kill -INT ${pid}`),
  SIGTERM: ({ pid }) => guest.run('runner', `kill -TERM ${pid}`),
  async 'SIGKILL of all its processes, and the next start'({ pid, cloud }) {
    await killAll({ pid, cloud })
    expect(await hostState(guest)).toContain(`/sys/fs/cgroup/rke2-local-cloud-${pid}-`)
    await awaitLinkRemoval()
    await (await startCloud()).stop()
  },
}

test.each(Object.keys(ENDINGS))(
  'a container and a VPN that began during the run outlive %s',
  async (ending) => {
    const started = await startCloud()
    await startContainer()
    await guest.run('root', 'ip link add wg0 type wireguard')
    expect(await askContainer()).toBe('shop')

    await ENDINGS[ending](started)
    await started.cloud.ended

    expect(await guest.run('root', 'ip -brief link')).toContain('wg0')
    expect(await askContainer()).toBe('shop')
    await guest.run('root', REMOVE_OTHERS)
    expect(await hostState(guest)).toBe(before)
  },
)

test('what the kubelet requires changes neither how the host panics, nor how its bridges filter', async () => {
  const read = 'sysctl -n vm.overcommit_memory kernel.panic kernel.panic_on_oops | xargs'
  await guest.run('root', 'modprobe -r br_netfilter')
  const own = await guest.run('root', read)
  const { onMachine, stop } = await startCloud()
  expect(await onMachine(`modprobe br_netfilter && ${read}`)).toBe('1 10 1')
  expect(await guest.run('root', read)).toBe(own)
  expect(await guest.run('root', 'lsmod')).not.toContain('br_netfilter')
  await stop()
})

test('a disk that is unmounted during the run is free at once', async () => {
  await guest.run('root', 'mkfs.ext4 -q /root/stick 16M && mount -o loop /root/stick /mnt')
  const { stop } = await startCloud()
  expect(await guest.run('root', 'umount /mnt && udevadm settle && losetup --all')).not.toContain('stick')
  await stop()
})

test('another user’s cloud keeps its network, and the last one restores the host', async () => {
  const first = await startCloud()
  const second = await startCloud('root')
  await first.stop()
  expect(await second.onMachine('ip -brief link')).toContain('eth0')
  expect(await guest.run('root', `nsenter -t "$(pgrep -nf 'index.js [r]un-cloud')" -n ${ASK_INTERNET}`)).toBe(
    '404',
  )
  expect(await guest.run('root', 'sysctl -n fs.inotify.max_user_instances')).toBe('1024')
  await second.stop()
  expect(await hostState(guest)).toBe(before)
})

test('a user without sudo hears nothing of a running cloud, and once of a killed one', async () => {
  const { pid, cloud } = await startCloud()
  const ownStart = async () => (await guest.attempt('guest', `${CLOUD} start --stop-with-stdin`)).output
  expect(await ownStart()).not.toMatch(/sudo|killed/)
  await killAll({ pid, cloud })
  const output = await ownStart()
  expect(output.match(/only root can remove what it left: node \S+ clean/g)).toHaveLength(1)
  expect(output).not.toContain('sudo')
  await awaitLinkRemoval()
  await guest.run('runner', `${CLOUD} clean --state /var/tmp`)
  expect(await hostState(guest)).toBe(before)
})

test('a Docker that starts during the run has its network at once, and keeps it', async () => {
  await guest.run(
    'root',
    `systemctl stop docker.socket docker && sysctl -w net.ipv4.ip_forward=0
    iptables -F && iptables -X && iptables -P FORWARD ACCEPT`,
  )
  const { stop } = await startCloud()
  await guest.run('root', 'systemctl start docker')
  await startContainer()
  expect(await containerAsksInternet()).toContain('404 Not Found')
  expect(await guest.run('root', `nsenter -t "$(pgrep -nf 'index.js [r]un-cloud')" -n ${ASK_INTERNET}`)).toBe(
    '404',
  )
  await stop()
  expect(await containerAsksInternet()).toContain('404 Not Found')
  expect(await guest.run('root', 'iptables -S; nft list tables')).not.toContain('rke2')
})
