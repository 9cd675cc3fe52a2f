import { existsSync, readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { checkMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'
import { planHostResources } from '../../../src/host/launcher/host-resources.ts'
import { siteMachine } from '../../../src/machines/site.ts'
import { eventually } from '../eventually.ts'
import { lockHostResources } from './lock-host-resources.ts'
import { runOnSite } from './sites/run-on-site.ts'
import { machineSpec, startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

const SYSCTLS = [
  'vm/overcommit_memory',
  'kernel/panic',
  'kernel/panic_on_oops',
  'fs/inotify/max_user_instances',
]
const sysctls = () => SYSCTLS.map((name) => readFileSync(`/proc/sys/${name}`, 'utf8').trim())
const groups = planHostResources(`test-hypervisor-cloud-${process.pid}-${startTimeOf(process.pid)}`).cgroups

let hypervisor: TestHypervisor
let before: string[]

lockHostResources()

async function start() {
  before = sysctls()
  hypervisor = await startTestHypervisor(undefined, { containers: true })
  await hypervisor.call('create', machineSpec(1))
}

const runScript = async (script: string) => (await hypervisor.run('i-1', script)).stdout.trim()
/** Runs a script as a unit, with a unit's permissions, and returns its output. */
const inUnit = (name: string, script: string) =>
  runScript(
    `systemd-run -q --unit=${name} -p Type=oneshot sh -c '${script}'; journalctl -u ${name} -t sh -o cat`,
  )

describe('with containers', () => {
  beforeAll(start)
  afterAll(() => hypervisor.close())

  test('a machine sees the sysctls that the kubelet requires, and the host keeps its own', async () => {
    expect(await runScript('sysctl -n vm.overcommit_memory kernel.panic kernel.panic_on_oops')).toBe(
      '1\n10\n1',
    )
    await runScript('sysctl -w kernel.panic=3')
    expect(sysctls().slice(0, 3)).toEqual(before.slice(0, 3))
    expect(Number(sysctls()[3])).toBeGreaterThanOrEqual(1024)
  })

  test('without internet access too, the resolver has an address that RKE2 passes on to pods', async () => {
    await hypervisor.call('setNames', { 'api.example': ['172.31.9.9'] })
    expect(await runScript('grep nameserver /etc/resolv.conf; getent hosts api.example')).toMatch(
      /^nameserver 172\.31\.0\.2\n172\.31\.9\.9 /,
    )
  })

  test('a machine outside EC2 passes the check of own machines, and gets the same settings when RKE2 starts', async () => {
    await hypervisor.call('create', siteMachine(1))
    const { others, cgroupV1 } = await runOnSite(hypervisor, 'site-1', checkMachine('agent'))
    expect([others.includes('/var/lib/rancher/rke2'), cgroupV1]).toEqual([false, false])
    const settings = 'grep -r . /var/lib/rancher | sort'
    const { stdout } = await hypervisor.run(
      'site-1',
      `printf '[Service]\\nType=oneshot\\nExecStart=/bin/true' >/usr/local/lib/systemd/system/rke2-agent.service
      systemctl start rke2-agent; ${settings}`,
    )
    expect(stdout.trim()).toBe(await runScript(settings))
  })

  test('units run in the machine’s own control groups, and can create and limit others', async () => {
    const output = await inUnit(
      'groups',
      'cat /proc/self/cgroup; for g in /sys/fs/cgroup/pids /sys/fs/cgroup; do [ -e $g/cgroup.procs ] && break; done; mkdir $g/pod && echo 7 >$g/pod/pids.max && cat $g/pod/pids.max',
    )
    // In every hierarchy, including v2 beside v1. Otherwise Cilium would attach its programs to the host's group.
    const paths = output.split('\n').slice(0, -1)
    expect(new Set(paths.map((line) => line.split(':').at(-1)))).toEqual(
      new Set([groups[0]?.mount === '' ? '/system.slice' : '/']),
    )
    expect(output.split('\n').at(-1)).toBe('7')
  })

  test('containerd and the kubelet have a real file system with shared mount propagation', async () => {
    const types = 'mkdir -p /run/k3s; stat -f -c %T /var/lib/rancher /var/lib/kubelet /run/k3s'
    expect((await runScript(types)).split('\n')).toEqual(['ext2/ext3', 'ext2/ext3', 'tmpfs'])
    expect(await runScript('findmnt -no PROPAGATION /')).toBe('shared')
  })

  test('a container runtime can create device nodes, and the kubelet can read the kernel log', async () => {
    expect(
      await inUnit(
        'device',
        'dd if=/dev/kmsg of=/dev/null bs=8k count=1 status=none && mknod /tmp/null c 1 3 && echo fine',
      ),
    ).toBe('fine')
  })

  test('a pod with a user namespace can mount its /proc', async () => {
    expect(await inUnit('users', 'unshare -Urpf --mount-proc echo fine')).toBe('fine')
  })

  test('a stopped machine leaves no control group, and gets new ones at the next start', async () => {
    const [first] = groups
    expect(existsSync(`${first?.directory}/i-1`)).toBe(true)
    await hypervisor.call('stop', 'i-1', { force: true })
    expect(existsSync(`${first?.directory}/i-1`)).toBe(false)
    await hypervisor.call('start', 'i-1')
    expect(existsSync(`${first?.directory}/i-1`)).toBe(true)
  })
})

test('the host is restored when the cloud is killed', async () => {
  await start()
  await hypervisor.run('i-1', 'setsid sleep 300 >/dev/null 2>&1 &')
  await hypervisor.close()
  expect(sysctls()).toEqual(before)
  expect(groups.filter(({ directory }) => existsSync(directory))).toEqual([])
  await eventually(() => !existsSync('/run/rke2-local-cloud'))
})
