import { execFile } from 'node:child_process'
import { chmod, cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { sha256Of } from '../host/tools/sha256-of.ts'
import { copyProgram } from '../machines/copy-program.ts'
import killall from './artifacts/rke2-killall.sh'
import uninstall from './artifacts/rke2-uninstall.sh'
import { writeStored } from './artifacts/stored-zstd.ts'
import { environmentFile, unitFile } from './artifacts/systemd-units.ts'
import { writeTar } from './artifacts/tar.ts'
import { imageLists } from './helm/images.ts'

const run = promisify(execFile)

export interface ArtifactOptions {
  /** As `v1.35.4+rke2r1`. */
  version: string
  /** Output directory, created if missing. */
  directory: string
  /** Path of the bundled program, rke2.js. */
  program: string
  /** Directory with the charts that RKE2 installs. */
  charts: string
  arch: 'amd64' | 'arm64'
}

// The installer may use another prefix, so the launcher locates itself.
const LAUNCHER = `#!/bin/sh
exec /opt/local-cloud/node "$(dirname "$(dirname "$(readlink -f "$0")")")/share/rke2/rke2.js" "$@"
`

/** kernel settings that \`profile: cis\` requires (rancher/rke2 and its documentation). */
const CIS_SYSCTL = 'vm.panic_on_oom=0\nvm.overcommit_memory=1\nkernel.panic=10\nkernel.panic_on_oops=1\n'

/** Writes the files of an RKE2 release: the tarball, the image archives and the checksum list. */
export async function buildArtifacts(options: ArtifactOptions): Promise<void> {
  const { directory, arch, version } = options
  await mkdir(directory, { recursive: true })
  const written = [await buildTarball(options)]
  for (const [name, images] of Object.entries(imageLists(version))) {
    const file = `rke2-images-${name}.linux-${arch}.tar.zst`
    const manifest = JSON.stringify([{ Config: 'config.json', RepoTags: images, Layers: [] }])
    await writeFile(join(directory, file), writeStored(writeTar('manifest.json', Buffer.from(manifest))))
    await writeFile(join(directory, `rke2-images-${name}.linux-${arch}.txt`), `${images.join('\n')}\n`)
    written.push(file, `rke2-images-${name}.linux-${arch}.txt`)
  }
  const sums = await Promise.all(
    written.map(async (file) => `${await sha256Of(join(directory, file))}  ${file}\n`),
  )
  await writeFile(join(directory, `sha256sum-${arch}.txt`), sums.join(''))
}

async function buildTarball({ version, directory, program, charts, arch }: ArtifactOptions): Promise<string> {
  const tree = await mkdtemp(join(tmpdir(), 'rke2-artifact-'))
  try {
    const units = join(tree, 'lib/systemd/system')
    const share = join(tree, 'share/rke2')
    for (const path of [join(tree, 'bin'), units, share]) await mkdir(path, { recursive: true })
    await writeProgram(join(tree, 'bin/rke2'), LAUNCHER)
    await writeProgram(join(tree, 'bin/rke2-killall.sh'), killall)
    await writeProgram(join(tree, 'bin/rke2-uninstall.sh'), uninstall)
    for (const role of ['server', 'agent'] as const) {
      await writeFile(join(units, `rke2-${role}.service`), unitFile(role))
      await writeFile(join(units, `rke2-${role}.env`), environmentFile)
    }
    await copyProgram(program, join(share, 'rke2.js'))
    await cp(charts, join(share, 'charts'), { recursive: true })
    await writeFile(join(share, 'VERSION'), `${version}\n`)
    // Marks the bundle as an ES module, whatever package.json is in a parent directory.
    await writeFile(join(share, 'package.json'), '{"type":"module"}\n')
    await writeFile(join(share, 'rke2-cis-sysctl.conf'), CIS_SYSCTL)
    const file = `rke2.linux-${arch}.tar.gz`
    await run('tar', [
      '-czf',
      join(directory, file),
      '--owner=0',
      '--group=0',
      '-C',
      tree,
      'bin',
      'lib',
      'share',
    ])
    return file
  } finally {
    await rm(tree, { recursive: true, force: true })
  }
}

async function writeProgram(file: string, text: string): Promise<void> {
  await writeFile(file, text)
  await chmod(file, 0o755)
}
