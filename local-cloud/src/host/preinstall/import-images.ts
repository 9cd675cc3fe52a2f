import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { copyFile, mkdir, mkdtemp, rm, rmdir, symlink, writeFile } from 'node:fs/promises'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { allOf } from '../../../../src/runtime/all-of.ts'
import { SYSTEM_PATH } from '../../machines/enter.ts'
import { runCommand } from '../../machines/run-command.ts'
import { digestOf, isOptional, type Layer, packWithoutLayers, type ReleaseImage } from './release-images.ts'

/** Without the plugins that write to the host's directories. Until the import, nothing refers to the layers, so no garbage is collected. */
const CONFIG = `version = 3
imports = []
disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.cri.v1.images", "io.containerd.cri.v1.runtime", "io.containerd.nri.v1.nri", "io.containerd.internal.v1.opt"]
[plugins."io.containerd.gc.v1.scheduler"]
mutation_threshold = 1000000
startup_delay = "24h"
`
const START_MS = 60_000
/** containerd creates it whatever its configuration says (cmd/containerd/server/server.go, CreateTopLevelDirectories). Docker's has it too. */
const DEFAULT_STATE = '/run/containerd'

/** Runs ctr. @param input path of a file for its standard input */
type Ctr = (args: readonly string[], input?: string) => Promise<unknown>

interface Containerd {
  ctr: Ctr
  /** A directory that is deleted when containerd has ended. */
  state: string
  /** Runs a program that sees the mounts of containerd and ctr. */
  run(argv: readonly string[]): Promise<unknown>
}

/**
 * Creates containerd's data for the images, and deletes the files of their layers. An image is stored once: unpacked, or packed if it is optional.
 * @param bin has the release's own containerd and ctr
 * @throws Error with the output of the program that failed
 */
export async function importImages(
  images: readonly ReleaseImage[],
  bin: string,
  root: string,
): Promise<void> {
  const blobs = join(root, 'io.containerd.content.v1.content/blobs/sha256')
  const blobOf = ({ sha256 }: Layer) => join(blobs, sha256)
  const layers = [
    ...new Map(images.flatMap((image) => image.layers).map((one) => [one.sha256, one])).values(),
  ]
  const packed = new Set(images)
  const isNeeded = ({ sha256 }: Layer) =>
    [...packed].some((image) => image.layers.some((one) => one.sha256 === sha256))
  await mkdir(blobs, { recursive: true })
  await withContainerd(bin, root, async ({ ctr, state }) => {
    // containerd neither copies nor hashes a blob that is already in its directory. It verifies a layer when it unpacks it.
    await onAllCores(layers, async (layer) => {
      await symlink(layer.file, blobOf(layer))
      const expected = [`--expected-digest=sha256:${layer.sha256}`, `--expected-size=${layer.size}`]
      await ctr(['content', 'ingest', ...expected, layer.sha256], layer.file)
    })
    await writeFile(join(state, 'images.tar'), packWithoutLayers(images))
    await ctr(['images', 'import', '--local', '--no-unpack', join(state, 'images.tar')])
    await onAllCores(largestFirst(images.filter((image) => !isOptional(image))), async (image) => {
      await ctr(['snapshots', 'unpack', digestOf(image)])
      packed.delete(image)
      // At once, so that the disk never holds all layers twice.
      for (const layer of image.layers) if (!isNeeded(layer)) await rm(layer.file, { force: true })
    })
    await ctr(['content', 'rm', ...layers.flatMap((one) => (isNeeded(one) ? [] : `sha256:${one.sha256}`))])
  })
  await onAllCores(layers, async (layer) => {
    await rm(blobOf(layer), { force: true })
    if (isNeeded(layer)) await copyFile(layer.file, blobOf(layer))
    await rm(layer.file, { force: true })
  })
}

const sizeOf = ({ layers }: ReleaseImage) => layers.reduce((total, { size }) => total + size, 0)
const largestFirst = (images: readonly ReleaseImage[]) => images.toSorted((a, b) => sizeOf(b) - sizeOf(a))

async function onAllCores<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const queue = items.values()
  await allOf(
    Array.from({ length: availableParallelism() }, async () => {
      for (const item of queue) await work(item)
    }),
  )
}

/** containerd leaves mounts behind when it ends. It therefore gets a mount namespace, which takes them with it. */
export async function withContainerd(
  bin: string,
  root: string,
  work: (containerd: Containerd) => Promise<void>,
) {
  const state = await mkdtemp(join(tmpdir(), 'ctr'))
  const [config, address] = [join(state, 'config.toml'), join(state, 'sock')]
  await writeFile(config, CONFIG)
  const flags = ['--config', config, '--root', root, '--state', state, '--address', address]
  const hadDefaultState = existsSync(DEFAULT_STATE)
  const containerd = spawn('unshare', ['--mount', join(bin, 'containerd'), ...flags], {
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  let log = ''
  containerd.stderr.on('data', (text) => (log = `${log}${text}`.slice(-500)))
  await once(containerd, 'spawn')
  const ended = once(containerd, 'close')
  try {
    for (const deadline = Date.now() + START_MS; !existsSync(address); await setTimeout(20))
      if (containerd.exitCode !== null || Date.now() > deadline)
        throw new Error(`containerd did not start: ${log}`)
    const run = (argv: readonly string[]) =>
      runCommand({
        argv: ['nsenter', '--mount', `--target=${containerd.pid}`, ...argv],
        env: { PATH: SYSTEM_PATH },
      })
    const command = [join(bin, 'ctr'), '--address', address, '--namespace', 'k8s.io', '--timeout', '10m']
    const ctr: Ctr = (args, input = '/dev/null') =>
      run(['sh', '-c', 'exec "$@" <"$0"', input, ...command, ...args])
    await work({ ctr, state, run })
  } finally {
    containerd.kill()
    await ended
    await rm(state, { recursive: true, force: true })
    // It is not empty if another containerd has started meanwhile.
    if (!hadDefaultState) await rmdir(DEFAULT_STATE).catch(() => undefined)
  }
}
