#!/usr/bin/env node
import { chmodSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createOnce } from './create-once.mjs'
import { unpackPackage } from './debian-packages.mjs'
import { loadTypeScript } from './load-typescript.mjs'
import { cache, has, mustRunEverything, say } from './set-up.mjs'

// What tests with real parts need, from registries and once into the cache: Kubernetes' programs from conda-forge;
// containerd, runc and a static busybox as Debian or Ubuntu packages them, unpacked and not installed.

const PACKAGES = {
  containerd: ['usr/bin/containerd', 'usr/bin/containerd-shim-runc-v2', 'usr/bin/ctr'],
  runc: ['usr/sbin/runc'],
  // Newer distributions keep nothing outside of /usr.
  'busybox-static': ['bin/busybox', 'usr/bin/busybox'],
}

const target = join(cache, 'container-parts')

/** A file gets its name when it is whole. */
function keep(file, name) {
  copyFileSync(file, join(target, `${name}.part`))
  chmodSync(join(target, `${name}.part`), 0o755)
  renameSync(join(target, `${name}.part`), join(target, name))
}

const nameOf = (path) => path.slice(path.lastIndexOf('/') + 1)

function unpack(name, paths) {
  if (paths.some((path) => existsSync(join(target, nameOf(path))))) return
  const scratch = mkdtempSync(join(tmpdir(), 'real-parts-'))
  try {
    unpackPackage(name, scratch)
    for (const path of paths) if (existsSync(join(scratch, path))) keep(join(scratch, path), nameOf(path))
  } finally {
    rmSync(scratch, { recursive: true, force: true })
  }
}

function containerParts() {
  mkdirSync(target, { recursive: true })
  for (const [name, paths] of Object.entries(PACKAGES)) unpack(name, paths)
}

/** tar needs it for conda-forge's packages. */
function putZstdOnPath() {
  if (has('zstd')) return
  const zstd = createOnce(join(cache, 'zstd'), 'usr/bin/zstd', (draft) => unpackPackage('zstd', draft))
  process.env.PATH += `:${dirname(zstd)}`
}

async function kubernetes() {
  putZstdOnPath()
  const { ensureKubernetes } = await loadTypeScript('local-cloud/test/contract/upstream-kubernetes.ts')
  await ensureKubernetes(say)
}

const parts = {
  "upstream's control plane, and the kubelet": kubernetes,
  'containerd and runc': containerParts,
}
for (const [name, get] of Object.entries(parts)) {
  try {
    await get()
    say(`${name}: in ${cache}`)
  } catch (error) {
    // A download or a build may fail on a contributor's machine, for example without Go. Only the gate fails for that; elsewhere the tests are skipped.
    console.error(`NOT RUN: whatever needs ${name}: ${error.message}`)
    if (mustRunEverything) process.exitCode = 1
  }
}
