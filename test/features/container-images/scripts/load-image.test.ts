import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { expect, test } from '@jest/globals'
import { findImages, loadImage } from '../../../../src/features/container-images/image-scripts.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { answerIn, createMachine } from '../../../platform/nodes/scripts/machine.ts'

// containerd's records are the files of $FAKE/names, with an ID and labels. An archive is an ID, and then an error of its unpacking. As in
// containerd, the name exists before the image is unpacked, and a tag has the labels of its source.
const CTR = `
cd "$FAKE/names"; shift 5; echo "ctr $*" >>"$FAKE/calls"
case $1 in
  import) read -r id error; echo "$id" | tee "$id" >"rke2-action.invalid%loading:\${id#sha256:}"; [ -z "$error" ] || { echo "$error"; exit 1; } ;;
  tag) for name in "\${@:5}"; do cp "$4" "\${name//\\//%}"; done ;;
  label) echo "$3" >>"\${2//\\//%}" ;;
  rm) rm -f "\${2//\\//%}" ;;
esac`
const CRICTL = `
cd "$FAKE/names"
if [ "$4" = rmi ]; then grep -lx "$5" * | xargs rm; exit; fi
for id in $(ls | grep ^sha256); do
  tags=$(grep -lx "$id" * | grep -v ^sha256 | sed 's,%,/,g; s/.*/"&"/' | paste -sd,)
  grep -lx "$id" * | xargs grep -q pinned=pinned && pinned=true || pinned=false
  echo "{\\"id\\":\\"$id\\",\\"repoTags\\":[$tags],\\"pinned\\":$pinned}"
done | paste -sd, | sed 's/.*/{"images":[&]}/'`
const SEND = `until exec 4<>/dev/tcp/127.0.0.1/2000; do sleep 0.05; done 2>/dev/null; head -c 5 <&4 >/dev/null; cat "$FAKE/archive" >&4`

const image = (digit: string, ...names: string[]) => ({
  id: `sha256:${digit.repeat(64)}`,
  name: '',
  names,
  platform: 'linux/amd64',
  bytes: 72,
})

function createNode() {
  // Docker brings its own, which lacks --local.
  const machine = createMachine({ ctr: 'exit 1', crictl: 'exit 1' })
  const bin = machine.disk('/var/lib/rancher/rke2/bin')
  mkdirSync(bin, { recursive: true })
  for (const [name, body] of Object.entries({ ctr: CTR, crictl: CRICTL }))
    writeFileSync(join(bin, name), `#!/bin/bash\n${body}`, { mode: 0o755 })
  const agent = machine.disk('/var/lib/rancher/rke2/agent')
  for (const folder of [join(machine.home, 'names'), `${agent}/containerd`, `${agent}/etc/containerd`])
    mkdirSync(folder, { recursive: true })
  writeFileSync(
    `${agent}/etc/containerd/config.toml`,
    '[plugins.\'io.containerd.cri.v1.images\']\n  snapshotter = "native"\n',
  )
  const load = (one: ReturnType<typeof image>, archive = `${one.id}\n`) => {
    writeFileSync(join(machine.home, 'archive'), gzipSync(archive))
    const line = commandLine(loadImage(one, { PORT: '2000' }))
    return answerIn(
      machine.enter(['bash', '-c', `(${SEND}) >/dev/null 2>&1 & sh -c "$0"; kill $! 2>/dev/null`, line])
        .stdout,
    )
  }
  const states = (...all: ReturnType<typeof image>[]) =>
    (machine.run(findImages(all)).answer as { states: unknown }).states
  const records = () => machine.enter(['sh', '-c', 'ls "$FAKE/names"']).stdout.trim().split('\n')
  return { ...machine, load, states, records }
}

test('a new build takes the name, is pinned, and the former one goes unless it has another name', () => {
  const node = createNode()
  const [first, second, third] = [
    image('1', 'r/shop:pr', 'r/shop:v1'),
    image('2', 'r/shop:pr'),
    image('3', 'r/shop:pr'),
  ]
  for (const one of [first, second, third, third]) expect(node.load(one)).toEqual({})
  expect(node.records()).toEqual(['r%shop:pr', 'r%shop:v1', first.id, third.id])
  expect(node.states(first, second, third)).toEqual(['unnamed', 'missing', 'loaded'])
  expect(node.calls().match(/^ctr import.*/gm)).toEqual(
    Array(3).fill('ctr import --local --snapshotter native -'),
  )
  expect(readFileSync(join(node.home, 'names/r%shop:pr'), 'utf8')).toContain(
    'io.cri-containerd.pinned=pinned',
  )
})

test('after a failure the name keeps its former build, and nothing of the new one stays', () => {
  const node = createNode()
  const [good, next] = [image('1', 'r/shop:pr'), image('2', 'r/shop:pr')]
  node.load(good)
  expect(node.load(next, `${next.id} ctr: wrong diff id calculated on extraction`)).toMatchObject({
    fault: 'broken',
  })
  expect(node.load(next, `${next.id} write: no space left on device`)).toMatchObject({ fault: 'disk' })
  expect(node.load({ ...next, bytes: 1e15 })).toEqual({
    fault: 'disk',
    detail: expect.stringMatching(/MB are free/),
  })
  expect(node.records()).toEqual(['r%shop:pr', good.id])
  expect(node.load({ ...next, bytes: 99 })).toEqual({
    fault: 'transfer',
    detail: 'the transfer ended after 72 of 99 bytes',
  })
  expect(node.states(good, next)).toEqual(['loaded', 'missing'])
})

test('an image whose compressed layers fit is refused if the unpacked ones don’t', () => {
  expect(createNode().load({ ...image('1', 'r/shop:pr'), unpackedBytes: 1e15 })).toMatchObject({
    fault: 'disk',
  })
})
