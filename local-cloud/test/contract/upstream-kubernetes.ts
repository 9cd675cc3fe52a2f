import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { download } from '../../src/host/tools/download.ts'
import { COMPONENTS } from '../../src/host/tools/kubernetes/binaries.ts'
import { buildBinaries } from '../../src/host/tools/kubernetes/build-binaries.ts'
import { cachedPath, readCached, writeCached } from '../../src/host/tools/kubernetes/cached-binaries.ts'

/** The newest that conda-forge packages. A download takes seconds, and a build six minutes. */
const VERSION = 'v1.34.3'
const CHANNEL = 'https://conda.anaconda.org/conda-forge/linux-64'
const PACKAGES = [
  {
    name: 'kubernetes-server-1.34.3-h6950dcc_0',
    sha256: '631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907',
    programs: COMPONENTS,
  },
  {
    name: 'kubernetes-node-1.34.3-h6950dcc_0',
    sha256: 'd1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16',
    programs: ['kubelet'],
  },
]

/** In the name of the skipped tests, so that every report shows it. */
export const NOT_RUN = 'NOT RUN: no upstream Kubernetes here (npm test -- kubernetes)'

/** The control plane and kubelet that tests use, if they are in the cache. */
export const findKubernetes = () =>
  existsSync(join(cachedPath(VERSION), 'kubelet')) ? readCached(VERSION) : undefined

/** Puts them there. Builds them with Go on other architectures than x64, or if the download fails. */
export async function ensureKubernetes(log: (line: string) => void): Promise<void> {
  if (findKubernetes()) return
  try {
    if (process.arch !== 'x64') throw new Error(`no package is pinned for ${process.arch}`)
    await writeCached(VERSION, (directory) => unpackAll(directory, log))
  } catch (error) {
    log(`Kubernetes was not downloaded: ${(error as Error).message}`)
    await buildBinaries(VERSION, log, ['kubelet'])
  }
}

/** A package is a zip file around a tar file. */
async function unpackAll(directory: string, log: (line: string) => void): Promise<void> {
  for (const { name, sha256, programs } of PACKAGES) {
    const [file, unzipped] = [join(directory, `${name}.conda`), join(directory, name)]
    await download({ url: `${CHANNEL}/${name}.conda`, file, sha256, log })
    execFileSync('python3', ['-m', 'zipfile', '-e', file, unzipped])
    execFileSync('tar', [
      ...['-I', 'zstd', '-xf', join(unzipped, `pkg-${name}.tar.zst`), '-C', directory],
      ...['--no-same-owner', '--strip-components=1', ...programs.map((program) => `bin/${program}`)],
    ])
    for (const path of [file, unzipped]) await rm(path, { recursive: true })
  }
}
