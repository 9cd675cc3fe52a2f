import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { forgetMachine } from '../../../../src/features/machine-images/bake-scripts.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { machineSpec, startTestHypervisor, type TestHypervisor } from './test-hypervisor.ts'

let hypervisor: TestHypervisor
beforeAll(async () => {
  hypervisor = await startTestHypervisor()
})
afterAll(() => hypervisor.close())

const IDENTITY = 'cat /etc/machine-id; ls /etc/ssh /root/.ssh; find /var/log /var/lib/amazon -type f'
const USER_DATA = '#!/bin/bash\necho "born as $(hostname)"\n'
const booted = `until [ -e /var/lib/cloud/instance/boot-finished ]; do sleep 0.05; done
cat /var/log/cloud-init-output.log`

/** What a machine has before it becomes an image, as far as the script sees to it. */
const PREPARE = `${booted}
mkdir -p /etc/ssh /root/.ssh /var/lib/amazon/ssm/i-1 /var/lib/rke2-action/artifacts/v1 /var/lib/rancher/rke2/agent/images
touch /etc/ssh/ssh_host_ed25519_key /root/.ssh/authorized_keys /var/log/old.log /var/lib/amazon/ssm/i-1/state
touch /var/lib/rke2-action/artifacts/v1/{complete,rke2.tar.gz} /var/lib/rancher/rke2/agent/images/core.tar.zst`

test('a machine that starts from an image has its files, and nothing that identifies the first machine', async () => {
  await hypervisor.call('create', machineSpec(1, USER_DATA))
  const before = (await hypervisor.run('i-1', `${PREPARE}; ${IDENTITY}`)).stdout
  expect(before).toContain('ssh_host_ed25519_key')
  const { stdout } = await hypervisor.run('i-1', commandLine(forgetMachine()))
  expect(stdout).toBe('{"forgotten":true}\n')
  await hypervisor.call('stop', 'i-1', { force: false })
  await hypervisor.call('saveDisk', 'i-1', 'ami-1')
  await hypervisor.call('create', { ...machineSpec(2, USER_DATA), imageId: 'ami-1' })
  expect((await hypervisor.run('i-2', booted)).stdout).toBe('born as ip-172-31-2-10\n')
  const after = (await hypervisor.run('i-2', IDENTITY)).stdout
  expect(after).toMatch(/^[0-9a-f]{32}\n/)
  expect(after).not.toMatch(/ssh_host|authorized_keys|old\.log|i-1/)
  expect(after.slice(0, 32)).not.toBe(/^[0-9a-f]{32}$/m.exec(before)?.[0])
  const files = 'find /var/lib/rke2-action/artifacts /var/lib/rancher -type f'
  expect((await hypervisor.run('i-2', files)).stdout.trim().split('\n')).toEqual([
    '/var/lib/rke2-action/artifacts/v1/complete',
    '/var/lib/rancher/rke2/agent/images/core.tar.zst',
  ])
})

test('the disk of a machine on which RKE2 has run becomes no image, unless only imported images are left', async () => {
  await hypervisor.call('create', machineSpec(3))
  const forget = (before: string) =>
    hypervisor.run('i-3', `cd /var/lib/rancher; ${before}; ${commandLine(forgetMachine())}`)
  const refused = { code: 1, stdout: expect.stringContaining('its disk holds secrets of a cluster') }
  expect(await forget('mkdir -p rke2/server')).toMatchObject(refused)
  expect(await forget('rmdir rke2/server; mkdir -p rke2/agent/{images,containerd}')).toMatchObject(refused)
  const list = 'touch rke2/agent/images/rke2-images-imported.txt; mkdir -p /var/lib/rke2-action/artifacts'
  expect(await forget(`${list}; touch rke2/agent/client-kubelet.key`)).toMatchObject(refused)
  expect(await forget('rm rke2/agent/client-kubelet.key')).toMatchObject({ code: 0 })
})
