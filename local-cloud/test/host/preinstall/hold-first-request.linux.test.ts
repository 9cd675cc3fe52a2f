import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, jest, test } from '@jest/globals'
import { holdFirstRequest } from '../../../src/host/preinstall/hold-first-request.ts'

test('the first connection reaches containerd once etcd runs, and no other one is held', async () => {
  const root = mkdtempSync(join(tmpdir(), 'hold-'))
  const [own, socket] = [join(root, 'containerd.sock'), join(root, 'run/k3s/containerd/containerd.sock')]
  const etcdLog = join(root, 'var/log/containers/etcd-a_kube-system_etcd-1.log')
  const touch = (file: string) => {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, '')
  }
  await holdFirstRequest(root, root)
  const client = connect(own)
  touch(join(root, 'var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml'))
  rmSync(socket)
  const containerd = createServer((one) => one.end(`etcd runs: ${existsSync(etcdLog)}`)).listen(socket)
  // The relay reads the clock once for its deadline, and then before each pause. etcd starts in the first one.
  const now = jest
    .spyOn(Date, 'now')
    .mockReturnValueOnce(0)
    .mockImplementation(() => {
      touch(etcdLog)
      return 0
    })
  expect(String(await once(client, 'data'))).toBe('etcd runs: true')
  expect([existsSync(own), existsSync(socket)]).toEqual([false, true])
  now.mockRestore()
  client.destroy()
  containerd.close()
  rmSync(root, { recursive: true })
})
