import { once } from 'node:events'
import { existsSync, lstatSync, readdirSync } from 'node:fs'
import { mkdir, symlink } from 'node:fs/promises'
import { connect, createServer, type Socket } from 'node:net'
import { dirname, join, relative } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { setTimeout } from 'node:timers/promises'

const CONTAINERD = 'run/k3s/containerd/containerd.sock'
const OWN_SOCKET = 'containerd.sock'
const LONGEST_MS = 10_000

/**
 * RKE2 asks containerd for its static pods before it has started containerd. That fails, and RKE2 holds back its controllers until it asks again
 * 20 s later (rancher/rke2, pkg/executor/staticpod/spw.go). Like socket activation, this keeps that first connection waiting until containerd has
 * the answer. containerd replaces the link with its own socket, so no other connection passes here.
 * @param root of a machine that has booted for the first time
 * @param control the directory that it has as /run/local-cloud
 * @returns a function that stops listening
 */
export async function holdFirstRequest(root: string, control: string): Promise<() => void> {
  const stop = () => void server.close()
  const server = createServer((client) => {
    stop()
    client.on('error', () => client.destroy())
    // After a failure, RKE2 asks again as usual.
    forward(client, root).catch(() => client.destroy())
  })
  await once(server.listen(relative(process.cwd(), join(control, OWN_SOCKET))), 'listening')
  await mkdir(dirname(join(root, CONTAINERD)), { recursive: true })
  await symlink(`/run/local-cloud/${OWN_SOCKET}`, join(root, CONTAINERD))
  return stop
}

async function forward(client: Socket, root: string): Promise<void> {
  const socket = join(root, CONTAINERD)
  const deadline = Date.now() + LONGEST_MS
  while (!lstatSync(socket, { throwIfNoEntry: false })?.isSocket() || isStartingPods(root)) {
    if (Date.now() > deadline) return void client.destroy()
    await setTimeout(100)
  }
  await pipeline(client, connect(socket), client)
}

/** Whether one of the pods that RKE2 asks for has a manifest, but no container yet. */
function isStartingPods(root: string): boolean {
  const logs = join(root, 'var/log/containers')
  const containers = existsSync(logs) ? readdirSync(logs) : []
  return ['etcd', 'kube-apiserver'].some(
    (pod) =>
      existsSync(join(root, `var/lib/rancher/rke2/agent/pod-manifests/${pod}.yaml`)) &&
      !containers.some((name) => name.startsWith(`${pod}-`)),
  )
}
