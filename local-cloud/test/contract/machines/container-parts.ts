import { execFileSync } from 'node:child_process'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { cacheDirectory } from '../../../src/host/tools/cache-directory.ts'
import { ensureEtcd } from '../../../src/host/tools/etcd.ts'
import { findKubernetes } from '../upstream-kubernetes.ts'

/** Real programs that `node bin/real-parts.mjs` has downloaded into the cache. */
const CONTAINERS = ['containerd', 'containerd-shim-runc-v2', 'ctr', 'runc', 'busybox'] as const
const KUBERNETES = ['kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const
const PARTS = ['etcd', ...CONTAINERS, ...KUBERNETES] as const
type Part = (typeof PARTS)[number]

const directory = cacheDirectory('container-parts')
const kubernetes = findKubernetes()

function pathOf(part: Part): string {
  if (part === 'etcd') return ensureEtcd(() => undefined).etcd
  if (CONTAINERS.some((one) => one === part)) return join(directory, part)
  return join(kubernetes?.directory ?? '', part)
}

const isPart = (name: string): name is Part => (PARTS as readonly string[]).includes(name)
export const missingParts = (): Part[] => PARTS.filter((part) => !existsSync(pathOf(part)))
export const readPart = (name: string): Buffer | undefined =>
  isPart(name) ? readFileSync(pathOf(name)) : undefined

/**
 * Creates an image archive like `docker save`, with one static program, because images can't be pulled here.
 * @param mark the name of a program beside it, which does nothing
 */
export function packImage(tag: string, mark?: string): Buffer {
  const work = mkdtempSync(join(tmpdir(), 'image-'))
  try {
    mkdirSync(join(work, 'layer/bin'), { recursive: true })
    copyFileSync(join(directory, 'busybox'), join(work, 'layer/bin/busybox'))
    if (mark) writeFileSync(join(work, 'layer/bin', mark), '#!/bin/busybox true\n', { mode: 0o755 })
    tar(work, 'layer.tar', '-C', 'layer', 'bin')
    const [digest] = execFileSync('sha256sum', ['layer.tar'], { cwd: work, encoding: 'utf8' }).split(' ')
    const config = {
      architecture: process.arch === 'arm64' ? 'arm64' : 'amd64',
      os: 'linux',
      config: { Entrypoint: ['/bin/busybox'], Cmd: ['sleep', '100000'] },
      rootfs: { type: 'layers', diff_ids: [`sha256:${digest}`] },
    }
    writeFileSync(join(work, 'config.json'), JSON.stringify(config))
    const manifest = [{ Config: 'config.json', RepoTags: [tag], Layers: ['layer.tar'] }]
    writeFileSync(join(work, 'manifest.json'), JSON.stringify(manifest))
    tar(work, 'image.tar', 'manifest.json', 'config.json', 'layer.tar')
    return readFileSync(join(work, 'image.tar'))
  } finally {
    rmSync(work, { recursive: true, force: true })
  }
}

const tar = (cwd: string, file: string, ...members: string[]) =>
  execFileSync('tar', ['-cf', file, '--owner=0', '--group=0', ...members], { cwd })
