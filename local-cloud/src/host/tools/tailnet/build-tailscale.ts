import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { UserError } from '../../../../../src/runtime/errors.ts'
import { checkDiskSpace } from '../check-disk-space.ts'
import { fetchModules, runGo } from '../go.ts'
import { onPath } from '../on-path.ts'
import { HEADSCALE, isBuilt, TAILSCALE, tailscaleLayer } from './tailnet-programs.ts'
import { tailscaledUnit } from './tailscaled-unit.ts'

const PACKAGES = [
  'tailscale.com/cmd/tailscale',
  'tailscale.com/cmd/tailscaled',
  'github.com/juanfont/headscale/cmd/headscale',
]

// Without the go line, Go reads the go.mod of every version that any dependency has ever named (go.dev/ref/mod#graph-pruning).
const MODULE = `module tailnet-programs
go 1.26.6
tool (
${PACKAGES.map((name) => `\t${name}`).join('\n')}
)
require tailscale.com v${TAILSCALE}
require github.com/juanfont/headscale v${HEADSCALE}
`

/** Modules, build cache and programs. */
const BUILD_BYTES = 2_500_000_000

/**
 * Builds the real Tailscale and the control server Headscale from Go modules into the cache, which takes three minutes of CPU time, once.
 * @returns the directory
 * @throws UserError without Go or without enough disk space
 */
export async function buildTailscale(log: (line: string) => void): Promise<string> {
  const layer = tailscaleLayer()
  if (isBuilt(layer)) return layer
  const go = onPath('go')
  if (!go)
    throw new UserError('building Tailscale needs Go, which is not on PATH', {
      hint: 'Install Go ≥ 1.26 (https://go.dev/dl), or put tailscale, tailscaled and headscale on PATH. Without Tailscale, --topology edge uses a plain tunnel.',
    })
  checkDiskSpace({
    what: 'building Tailscale',
    directory: dirname(layer),
    bytes: BUILD_BYTES,
    hint: 'Free some disk space, or set GOCACHE, GOMODCACHE and XDG_CACHE_HOME to directories on a larger disk.',
  })
  log(`building Tailscale ${TAILSCALE} and Headscale ${HEADSCALE} (3 minutes of CPU time, once)`)
  const work = await mkdtemp(join(tmpdir(), 'rke2-action-tailscale-'))
  const part = `${layer}.part-${process.pid}`
  try {
    await writeFile(join(work, 'go.mod'), MODULE)
    await fetchModules(go, ['list', '-deps', ...PACKAGES], work, log)
    const stamps = ['short', 'long'].map((name) => `-X tailscale.com/version.${name}Stamp=${TAILSCALE}`)
    const flags = ['-trimpath', '-buildvcs=false', '-ldflags', ['-s', '-w', ...stamps].join(' ')]
    await mkdir(join(part, 'lib/systemd/system'), { recursive: true })
    await runGo(go, ['build', ...flags, '-o', `${part}/bin/`, ...PACKAGES], work)
    await writeFile(join(part, 'lib/systemd/system/tailscaled.service'), tailscaledUnit)
    await rename(part, layer)
  } finally {
    await rm(part, { recursive: true, force: true })
    await rm(work, { recursive: true, force: true })
  }
  return layer
}
