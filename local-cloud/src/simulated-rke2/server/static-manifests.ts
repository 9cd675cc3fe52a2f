import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, rename, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { etcdImage } from '../helm/images.ts'
import { formerOf } from '../kubelet/static-process.ts'
import { paths } from '../paths.ts'
import { sleep } from '../timing.ts'

export type Component =
  'etcd' | 'kube-apiserver' | 'kube-controller-manager' | 'kube-scheduler' | 'cloud-controller-manager'

/** RKE2's default resource requests (rancher/rke2 and its documentation). */
const requests: Readonly<Record<Component, { cpu: string; memory: string }>> = {
  etcd: { cpu: '200m', memory: '512Mi' },
  'kube-apiserver': { cpu: '250m', memory: '1Gi' },
  'kube-controller-manager': { cpu: '200m', memory: '256Mi' },
  'kube-scheduler': { cpu: '100m', memory: '128Mi' },
  'cloud-controller-manager': { cpu: '100m', memory: '128Mi' },
}

function imageOf(component: Component, version: string): string {
  if (component === 'etcd') return `index.docker.io/${etcdImage(version)}`
  if (component === 'cloud-controller-manager')
    return `index.docker.io/rancher/rke2-cloud-provider:${version}`
  return `index.docker.io/rancher/hardened-kubernetes:${version.replace('+', '-')}`
}

const SERVING_CERTIFICATES: Partial<Record<Component, string>> = {
  etcd: 'etcd/server-client.crt',
  'kube-apiserver': 'serving-kube-apiserver.crt',
}

/**
 * RKE2 puts a hash of a pod's files into its manifest, so a renewed certificate replaces the pod (rancher/rke2, pkg/podtemplate/podtemplate.go).
 * Here it covers only the certificate that the pod serves.
 */
function fileHashOf(component: Component): string {
  const file = SERVING_CERTIFICATES[component]
  return createHash('sha256')
    .update(file ? readFileSync(join(paths.tls, file)) : '')
    .digest('hex')
}

const NOTICE_MS = 1_000

/** Writes a static pod's manifest to agent/pod-manifests for the kubelet. Without a command it has no process. */
export async function writeManifest(
  component: Component,
  version: string,
  command: readonly string[] = [],
): Promise<void> {
  await mkdir(paths.podManifests, { recursive: true, mode: 0o700 })
  const fileHash = fileHashOf(component)
  const manifest = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: component,
      namespace: 'kube-system',
      labels: { component, tier: 'control-plane' },
    },
    spec: {
      containers: [
        {
          name: component,
          image: imageOf(component, version),
          imagePullPolicy: 'IfNotPresent',
          ...(command.length ? { command: command.slice(0, 1), args: command.slice(1) } : {}),
          env: [{ name: 'FILE_HASH', value: fileHash }],
          resources: { requests: requests[component] },
        },
      ],
      hostNetwork: true,
      priorityClassName: 'system-cluster-critical',
      tolerations: [{ operator: 'Exists' }],
    },
  }
  const file = join(paths.podManifests, `${component}.yaml`)
  const text = stringify(manifest)
  const replaces = formerOf({ name: component, image: imageOf(component, version), command, fileHash })
  // The kubelet must not see an incomplete manifest.
  await writeFile(`${file}.new`, text, { mode: 0o644 })
  await rename(`${file}.new`, file)
  // Until the kubelet notices it, the former container still answers.
  if (replaces) await sleep(NOTICE_MS)
}

/**
 * RKE2 does this before its kubelet starts, and writes the manifest again when etcd is ready (rancher/rke2, pkg/executor/staticpod/staticpod.go). A
 * running API server stays, and one that has ended is not started again until then.
 */
export const removeApiServerManifest = (): Promise<void> =>
  rm(join(paths.podManifests, 'kube-apiserver.yaml'), { force: true })

/** Path of etcd or etcdctl: the machine's own, or the one provided by the local cloud. */
export function etcdProgram(name: 'etcd' | 'etcdctl' = 'etcd'): string {
  const own = join(paths.localCloud, name)
  return existsSync(own) ? own : join('/usr/bin', name)
}
