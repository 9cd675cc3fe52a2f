import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { cacheDirectory } from '../../../src/host/tools/cache-directory.ts'
import { NOT_RUN } from '../upstream-kubernetes.ts'
import { missingParts, packImage } from './container-parts.ts'
import { bundlePrograms } from './test-hypervisor.ts'

// The shared installation depends on containerd's private layout, so this runs a real one: the distribution's, or the containerd, ctr and
// containerd-shim-runc-v2 in the directory REAL_CONTAINERD.

const PARTS = cacheDirectory('container-parts')
const CONTAINERD = process.env['REAL_CONTAINERD'] ?? PARTS
const [IMAGE, OPTIONAL] = ['docker.io/rancher/app:v1', 'docker.io/rancher/klipper-lb:v1']
/** The trial runs `etcd --version` in it. */
const ETCD = 'docker.io/rancher/hardened-etcd:v1'

/** Debian 12 has containerd 1.6, which lacks two spellings of version 2. */
const PROGRAMS = {
  containerd: `[[ $(${CONTAINERD}/containerd --version) == *\\ ?(v)2.* ]] || sed -i 's/^version = 3/version = 2/' "$2"
exec ${CONTAINERD}/containerd "$@"`,
  ctr: `for word; do
  shift
  [[ $word == --local && $(${CONTAINERD}/ctr images import --help) != *--local* ]] || set -- "$@" "$word"
done
exec ${CONTAINERD}/ctr "$@"`,
  'containerd-shim-runc-v2': `exec ${CONTAINERD}/containerd-shim-runc-v2 "$@"`,
}

const home = mkdtempSync('/var/tmp/share-release-')
afterAll(() => rmSync(home, { recursive: true }))

/** The parts of a release with a runtime image that has these programs, and two images with busybox. */
function writeRelease(programs: Record<string, string>, image: string) {
  const work = mkdtempSync(join(home, 'release-'))
  for (const name of ['runtime/bin', 'runtime/charts', 'program/bin', 'images', 'optional', 'store', 'disk'])
    mkdirSync(join(work, name), { recursive: true })
  for (const [name, body] of Object.entries(programs))
    writeFileSync(join(work, 'runtime/bin', name), `#!/bin/bash\n${body}\n`, { mode: 0o755 })
  const archives = {
    images: packImage(image, image === ETCD ? 'etcd' : 'of-images'),
    optional: packImage(OPTIONAL, 'of-optional'),
  }
  for (const [directory, input] of Object.entries(archives))
    execFileSync('tar', ['-xC', join(work, directory)], { input })
  const config = { rootfs: { diff_ids: [`sha256:${'0'.repeat(64)}`] } }
  const manifest = [{ Config: 'config', RepoTags: ['rancher/rke2-runtime:v1'], Layers: ['layer.tar'] }]
  writeFileSync(join(work, 'runtime/config'), JSON.stringify(config))
  writeFileSync(join(work, 'runtime/manifest.json'), JSON.stringify(manifest))
  const pack =
    'tar -cf runtime/layer.tar -C runtime bin charts; touch program/bin/rke2; truncate -s 300M new.ext4; tar -czf rke2.tgz -C program bin'
  execFileSync('sh', ['-ec', pack], { cwd: work })
  const images = ['runtime', 'images', 'optional'].map((name) => join(work, name))
  const parts = { file: join(work, 'new.ext4'), program: join(work, 'rke2.tgz'), images, isKept: false }
  return { work, releaseDisk: { version: 'v1', bytes: 1, file: join(work, 'kept.ext4'), parts } }
}

/** Installs the release, then runs a script, in namespaces that take their mounts and processes with them. */
function share(programs: Record<string, string>, { releaseBytes = 1, next = '', image = IMAGE } = {}) {
  const { work, releaseDisk } = writeRelease(programs, image)
  const disks = { bytes: 7, nodes: { servers: 1, agents: 0 }, contents: { releaseBytes, imageBytes: 0 } }
  const script = `mount -t tmpfs run /run; "$@" "$PWD/store" "$PWD/disk"\n${next}`
  const { stdout, stderr } = spawnSync(
    'unshare',
    [
      ...[
        '--mount',
        '--net',
        '--pid',
        '--fork',
        '--kill-child',
        '--mount-proc',
        'bash',
        '-ec',
        script,
        'bash',
      ],
      ...[process.execPath, join(home, 'share.js'), JSON.stringify({ releaseDisk, disks })],
    ],
    { cwd: work, encoding: 'utf8', timeout: 100_000, killSignal: 'SIGKILL' },
  )
  return `${stdout}${stderr}`
}

/**
 * As a node does: the release is below /opt, and containerd has the machine's copy of its database.
 * /opt is covered only now, because GitHub's runners have Node.js there.
 */
const RUN_CONTAINERS = `mount -t tmpfs opt /opt; mkdir /opt/local-cloud; mount --rbind store/programs /opt/local-cloud
rke2=$PWD/disk/root/var/lib/rancher/rke2
cat "$rke2/agent/images/rke2-images-imported.txt"
printf 'version = 2\\ndisabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.nri.v1.nri"]\\n' >config.toml
PATH=$(echo "$rke2"/data/*/bin):${CONTAINERD}:${PARTS}:$PATH
# Since 2.2, ctr warns of cgroup v1.
export CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=1
containerd --config config.toml --root "$rke2/agent/containerd" 2>containerd.log &
until ctr version &>/dev/null; do kill -0 $! || { cat containerd.log; exit; }; sleep 0.1; done
for image in ${IMAGE} ${OPTIONAL}; do ctr -n k8s.io run --rm --cgroup '' $image "share-$RANDOM" /bin/busybox ls /bin; done`

;(missingParts().length ? describe.skip : describe)(
  missingParts().length ? NOT_RUN : 'one installation for all machines',
  () => {
    beforeAll(async () => {
      await bundlePrograms(home, { share: 'local-cloud/test/contract/machines/share-release-program.ts' })
    })

    test('a machine runs a container from an unpacked image, and from one that stayed packed', () => {
      expect(share(PROGRAMS, { next: RUN_CONTAINERS }).trim().split('\n')).toEqual([
        ...['disks of 7 bytes, shared', IMAGE, OPTIONAL],
        ...['busybox', 'of-images', 'busybox', 'of-optional'],
      ])
    })

    test('the shim runs below RKE2’s data, where rke2-killall.sh looks for it', () => {
      const next = 'cd disk/root; find var/lib/rancher/rke2/data/*/bin -type f -perm 755 -printf "%f\\n"'
      expect(share(PROGRAMS, { next })).toBe('disks of 7 bytes, shared\ncontainerd-shim-runc-v2\n')
    })

    test('a release whose images run is shared, although containerd leaves mounts below its state', () => {
      // containerd 2.2 and later do that, so the test has to imitate it for the distribution's.
      const containerd = `mkdir "$6/left"; mount -t tmpfs left "$6/left"\n${PROGRAMS.containerd}`
      const output = share({ ...PROGRAMS, containerd }, { image: ETCD, next: 'findmnt --source left' })
      expect(output).toBe('disks of 7 bytes, shared\n')
    })

    test('a release passes its trial', () => {
      expect(share(PROGRAMS, { image: ETCD })).toBe('disks of 7 bytes, shared\n')
    })

    const BROKEN = { containerd: 'echo unknown version >&2; exit 1' }

    test('if the installation fails, the disks are planned again, and nothing stays mounted', () => {
      const output = share(BROKEN, { next: 'findmnt --mountpoint store/programs/release || ls *.ext4' })
      expect(output).toMatch(
        /^warning: each node installs RKE2 by itself.*unknown version\s+disks of \d{10,} bytes, not shared\nls: cannot access/,
      )
    })

    test('if an image is imported but does not run, each machine installs the release itself', () => {
      const output = share(PROGRAMS, { image: 'docker.io/rancher/mirrored-cilium-cilium:v1' })
      expect(output).toMatch(
        /^warning: each node installs RKE2 by itself.*cilium-cilium:v1 does not run: .*chroot.*‘?sh/,
      )
      expect(output).toMatch(/not shared\n$/)
    })

    test('if the installation fails and full disks don’t fit, the error has both reasons', () => {
      expect(share(BROKEN, { releaseBytes: 1e14 })).toMatch(
        /unknown version\s+With a copy on each node, a real RKE2 on 1 machine needs 700003.0 GB/,
      )
    })
  },
)
