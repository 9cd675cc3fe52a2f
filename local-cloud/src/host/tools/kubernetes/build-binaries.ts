import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import * as z from 'zod'
import { UserError } from '../../../../../src/runtime/errors.ts'
import { cacheDirectory } from '../cache-directory.ts'
import { checkDiskSpace } from '../check-disk-space.ts'
import { fetchModules, runGo } from '../go.ts'
import { onPath } from '../on-path.ts'
import { COMPONENTS, type KubernetesBinaries } from './binaries.ts'
import { writeCached } from './cached-binaries.ts'
import { goModule, linkerFlags, type Program, packageOf } from './go-module.ts'

const execute = promisify(execFile)

/** Measured with v1.35.4: 0.8 GB of modules, 3.6 GB of build cache, 0.4 GB of programs. */
const BUILD_BYTES = 5_000_000_000

/** No debug information, which the linker drops anyway, and no inlining outside the standard library: both slow down the build. */
const COMPILER_FLAGS = ['-gcflags=all=-dwarf=false -l', '-gcflags=std=-dwarf=false']

/** The default version: available from the Go proxy and tested with this build. */
export const BUILT = 'v1.35.4'

/**
 * Builds the upstream control plane from Go modules into the cache, which takes about 6 minutes on two cores. `more` are programs
 * to build in addition.
 * @throws UserError without Go or without enough disk space, before anything is written.
 */
export async function buildBinaries(
  version: string,
  log: (line: string) => void,
  more: readonly Program[] = [],
): Promise<KubernetesBinaries> {
  const go = onPath('go')
  if (!go)
    throw new UserError('building Kubernetes needs Go, which is not on PATH', {
      hint: 'Install Go ≥ 1.25 (https://go.dev/dl), or use `--control-plane light`.',
    })
  const { GOCACHE, GOMODCACHE } = z
    .object({ GOCACHE: z.string(), GOMODCACHE: z.string() })
    .parse(JSON.parse((await execute(go, ['env', '-json', 'GOCACHE', 'GOMODCACHE'])).stdout))
  for (const directory of [GOCACHE, GOMODCACHE, cacheDirectory('kubernetes')]) checkBuildSpace(directory)
  const programs = [...COMPONENTS, ...more]
  const work = await mkdtemp(join(tmpdir(), 'rke2-action-kubernetes-'))
  try {
    const run = (args: string[]) => runGo(go, args, work)
    log(`building Kubernetes ${version}: ${programs.join(', ')} (6 minutes on two cores, once)`)
    await writeFile(join(work, 'go.mod'), 'module fetch\n')
    const stdout = await fetchModules(
      go,
      ['mod', 'download', '-json', `k8s.io/kubernetes@${version}`],
      work,
      log,
    )
    const { GoMod } = z.object({ GoMod: z.string() }).parse(JSON.parse(stdout))
    await writeFile(join(work, 'go.mod'), goModule(version, readFileSync(GoMod, 'utf8')))
    await fetchModules(go, ['list', '-deps', ...programs.map(packageOf)], work, log)
    return await writeCached(version, async (directory) => {
      const flags = ['-trimpath', '-buildvcs=false', ...COMPILER_FLAGS, '-ldflags', linkerFlags(version)]
      await run(['build', ...flags, '-o', `${directory}/`, ...programs.map(packageOf)])
    })
  } finally {
    await rm(work, { recursive: true, force: true })
  }
}

/** @throws UserError when there is less than `bytes` of free disk space for the build */
export const checkBuildSpace = (directory: string, bytes = BUILD_BYTES): void =>
  void checkDiskSpace({
    what: 'building Kubernetes',
    directory,
    bytes,
    hint: 'Free some disk space, or set GOCACHE, GOMODCACHE and XDG_CACHE_HOME to directories on a larger disk.',
  })
