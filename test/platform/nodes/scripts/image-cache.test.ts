import { mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeAll, expect, test } from '@jest/globals'
import { buildArtifacts } from '../../../../local-cloud/src/simulated-rke2/artifacts.ts'
import { imageLists } from '../../../../local-cloud/src/simulated-rke2/helm/images.ts'
import { downloadRke2 } from '../../../../src/features/upgrade/upgrade-scripts.ts'
import { installRke2 } from '../../../../src/platform/nodes/scripts.ts'
import { createMachine, FAKE_SYSTEMCTL } from './machine.ts'

const [OLD, NEW] = ['v1.35.4+rke2r1', 'v1.36.6+rke2r1']
const arch = process.arch === 'arm64' ? 'arm64' : 'amd64'
const IMAGES = '/var/lib/rancher/rke2/agent/images'
const CACHE = `${IMAGES}/.cache.json`
const STORE = '/var/lib/rancher/rke2/agent/containerd/io.containerd.metadata.v1.bolt/meta.db'

const mirror = createMachine().home
const release = (version: string) => ({ version, artifactsUrl: `file://${mirror}/${version}` })
const imagesOf = (version: string) => [...imageLists(version).core, ...imageLists(version).cilium]

beforeAll(async () => {
  const program = join(mirror, 'program.js')
  writeFileSync(program, '')
  const charts = 'local-cloud/src/simulated-rke2/helm/charts'
  for (const version of [OLD, NEW])
    await buildArtifacts({ version, directory: join(mirror, version), program, charts, arch })
})

/** A node with the old release. Its journal announces imports that have not ended, and each second of waiting runs the next line of `events`. */
function createNode(fakes: Record<string, string> = {}) {
  const machine = createMachine({
    systemctl: FAKE_SYSTEMCTL,
    journalctl: `for file in ${IMAGES}/*; do echo "Importing images from $file"; done`,
    ctr: 'cat "$FAKE/images"',
    sleep:
      '[ -s "$FAKE/events" ] || exit 9; next=$(head -n 1 "$FAKE/events"); sed -i 1d "$FAKE/events"; eval "$next"',
    ...fakes,
  })
  expect(machine.run(installRke2(release(OLD))).code).toBe(0)
  const write = (path: string, text: string) => {
    mkdirSync(dirname(machine.disk(path)), { recursive: true })
    writeFileSync(machine.disk(path), text)
  }
  const files = (suffix: string) => readdirSync(machine.disk(IMAGES)).filter((name) => name.endsWith(suffix))
  return {
    ...machine,
    write,
    files,
    /** What RKE2 leaves when it has imported all archives. */
    importAll() {
      write(STORE, '')
      write(CACHE, JSON.stringify(Object.fromEntries(files('.zst').map((name) => [`${IMAGES}/${name}`, {}]))))
    },
    /** Runs the command that the unit has got for the time before each start. */
    beforeStart() {
      const unit = machine.read('/usr/local/lib/systemd/system/rke2-agent.service')
      const commands = [...unit.matchAll(/^ExecStartPre=-(.*rke2-action.*)$/gm)]
      expect(commands).toHaveLength(1)
      expect(machine.enter(commands[0]?.[1]?.split(' ') ?? [])).toMatchObject({ status: 0, stderr: '' })
    },
  }
}

const CONTAINERD_HAS_ALL = 'cp "$FAKE/all" "$FAKE/images"'
const RKE2_NOTES_ALL = `printf '"%s"' ${IMAGES}/*.zst >${CACHE}`

test.each([
  ['containerd has the images', {}, ['true', 'true', CONTAINERD_HAS_ALL]],
  ['RKE2 has noted the import too', {}, [`echo {} >${CACHE}`, CONTAINERD_HAS_ALL, RKE2_NOTES_ALL]],
  ['RKE2 has noted the import, on a machine without zstd', { zstd: 'exit 127' }, ['true', RKE2_NOTES_ALL]],
])('a download ends when %s', (_, fakes, events) => {
  const node = createNode(fakes)
  node.writeState('images', imagesOf(OLD).join('\n'))
  node.writeState('all', imagesOf(NEW).join('\n'))
  node.writeState('events', `${events.join('\n')}\n`)
  expect(node.run(downloadRke2(release(NEW))).answer).toEqual({ version: NEW })
  expect(node.enter(['cat', join(node.home, 'events')]).stdout).toBe('')
})

test('the archives keep their paths from the download to the restart, so that RKE2 skips them', () => {
  const node = createNode({ ctr: 'exit 1' })
  expect(node.run(downloadRke2(release(NEW))).code).toBe(0)
  const downloaded = node.files('.zst').filter((name) => name.includes(NEW))
  node.importAll()
  const cache = node.read(CACHE)
  expect(node.run(installRke2(release(NEW))).answer).toMatchObject({ fresh: true })
  node.beforeStart()
  expect(downloaded).toHaveLength(2)
  expect(node.files('.zst')).toEqual(downloaded)
  expect(node.read(CACHE)).toBe(cache)
})

test('the images of skipped archives are pinned at every start, by a list that the cache does not know', () => {
  const node = createNode()
  node.beforeStart()
  expect([node.read(CACHE), node.files('.txt')]).toEqual(['', []])
  node.importAll()
  node.beforeStart()
  const [first] = node.files('.txt')
  expect(new Set(node.read(`${IMAGES}/${first}`).trim().split('\n'))).toEqual(new Set(imagesOf(OLD)))
  node.beforeStart()
  expect(node.files('.txt')).toEqual([expect.not.stringMatching(`^${first}$`)])
})

test('the archives’ times are whole seconds at each start, as RKE2’s cache stores them', () => {
  const node = createNode()
  node.enter(['sh', '-c', `touch -d @1700000000.75 ${IMAGES}/*.zst`])
  node.beforeStart()
  const times = node.files('.zst').map((name) => statSync(node.disk(`${IMAGES}/${name}`)).mtimeMs)
  expect(times).toEqual([1_700_000_000_000, 1_700_000_000_000])
})

test('an archive that was held back when the machine went down is imported at the next start', () => {
  const node = createNode()
  const archives = node.files('.zst')
  const cilium = node.disk(`${IMAGES}/${archives[1]}`)
  renameSync(cilium, `${cilium}.held`)
  node.beforeStart()
  expect(node.files('.zst')).toEqual(archives)
})

type Node = ReturnType<typeof createNode>

test.each([
  ['containerd’s data is deleted', (node: Node) => rmSync(node.disk(STORE))],
  [
    'the images need the names of another registry',
    (node: Node) => node.write('/etc/rancher/rke2/config.yaml', 'system-default-registry: r.example.com\n'),
  ],
  ['an archive can’t be read', (node: Node) => node.write(`${IMAGES}/${node.files('.zst')[0]}`, 'damaged')],
])('RKE2 imports everything again when %s', (_, change) => {
  const node = createNode()
  node.importAll()
  change(node)
  node.beforeStart()
  expect([node.read(CACHE), node.files('.txt')]).toEqual(['', []])
})

/** The machine is this instance. */
const AS_SERVER = installRke2({ ...release(OLD), servers: ['i-0aaaaaaaaaaaaaaaa'] })
const WAITING_FOR_KUBELET = { pgrep: 'cat "$FAKE/kubelet"', sleep: 'exec /usr/bin/sleep 0.1' }

test('an agent’s kubelet waits for all images', () => {
  const node = createNode(WAITING_FOR_KUBELET)
  expect(node.files('.zst')).toHaveLength(2)
  expect(node.has(`${IMAGES}/9-start-kubelet`)).toBe(true)
})

test('a server gets Cilium’s images only once its kubelet runs, so that etcd does not wait for them', () => {
  const node = createNode(WAITING_FOR_KUBELET)
  const [core, cilium] = node.files('.zst')
  expect(node.run(AS_SERVER).code).toBe(0)
  node.beforeStart()
  expect(node.files('.zst')).toEqual([core])
  node.writeState('kubelet', '42')
  // The lock ends with the process that returns the archive.
  node.enter(['bash', '-c', `{ exec 8<${IMAGES}/${cilium}.held; } 2>/dev/null && flock 8`])
  expect(node.files('.zst')).toEqual([core, cilium])
})

test.each([
  ['RKE2 has imported it, and would forget that', (node: Node) => node.importAll()],
  ['the kubelet runs', (node: Node) => node.writeState('kubelet', '42')],
])('a server keeps Cilium’s archive if %s', (_, prepare) => {
  const node = createNode(WAITING_FOR_KUBELET)
  prepare(node)
  expect(node.run(AS_SERVER).code).toBe(0)
  expect(node.files('.held')).toEqual([])
})
