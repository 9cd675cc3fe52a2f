import { execFileSync, spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, afterEach, expect, test } from '@jest/globals'
import { parseCommandLine } from '../../../src/entry/cli/command-line.ts'
import { fullImageName, imageSourceFault } from '../../../src/features/container-images/image-name.ts'
import { containerImageSettings } from '../../../src/features/container-images/image-settings.ts'
import { findImageSources } from '../../../src/features/container-images/image-sources.ts'
import { headerOf } from '../../../src/features/container-images/tar.ts'
import { describeError } from '../../../src/runtime/errors.ts'
import { silentLog } from '../../../src/runtime/log.ts'
import { imageFault } from '../../../src/settings/values/machine-image.ts'
import {
  digestOf,
  dockerFiles,
  type Files,
  imageOf,
  layoutFiles,
  writeEngine,
  writeWithTar,
} from './make-archive.ts'

const home = mkdtempSync(join(tmpdir(), 'images-'))
const { PATH } = process.env
afterEach(() => Object.assign(process.env, { PATH, TMPDIR: tmpdir() }))
afterAll(() => rmSync(home, { recursive: true }))

let count = 0
const archive = (files: Files, ...options: string[]) =>
  writeWithTar(join(home, `${++count}.tar`), files, ...options)
const shop = imageOf(['base', 'shop', 'base'])
const arm = imageOf(['arm'], 'arm64')

async function read(...items: string[]) {
  const sources = await findImageSources(items, { log: silentLog, signal: new AbortController().signal })
  return (await Promise.all(sources.map((source) => source.read()))).flat()
}
const listed = async (...items: string[]) =>
  (await read(...items)).map(({ name, platform, id }) => [name, platform, id])
const refusal = (...items: string[]) => read(...items).then(() => 'accepted', describeError)
const expectRefusal = (item: string, code: string, detail: string | RegExp = '') =>
  expect(read(item)).rejects.toMatchObject({ code, message: expect.stringMatching(detail) })

/** A PATH with only these engines. */
function useEngines(engines: Record<string, Parameters<typeof writeEngine>[1]>) {
  const bin = join(home, `bin-${++count}`)
  mkdirSync(bin)
  for (const [name, image] of Object.entries(engines)) writeEngine(join(bin, name), image)
  process.env['PATH'] = bin
  return bin
}

test.each([
  ['shop', 'docker.io/library/shop:latest'],
  ['acme/shop:pr-1', 'docker.io/acme/shop:pr-1'],
  ['index.docker.io/shop:1', 'docker.io/library/shop:1'],
  ['localhost:5000/shop:pr', 'localhost:5000/shop:pr'],
  ['ghcr.io/acme/a/b:V1', 'ghcr.io/acme/a/b:V1'],
  ['shop:5000', 'docker.io/library/shop:5000'],
  ['Shop:pr', undefined],
  ['--help', undefined],
  ['shop:', undefined],
])('the kubelet looks for %s as %s', (text, name) => expect(fullImageName(text)).toBe(name))

test.each([
  ['ami-0123456789abcdef0', /set image instead/],
  ['ubuntu-24.04', /set image instead/],
  ['0123456789ab', /ID or digest/],
  ['shop:pr app.tar', /commas/],
  ['ghcr.io/Acme/Shop:PR', /must be lowercase: ghcr.io\/acme\/shop:PR/],
  ['Shop', /must be lowercase: shop/],
])('%s is no item of images', (text, fault) => expect(imageSourceFault(text)).toMatch(fault))

test('a container image in the input image is sent to images', () =>
  expect(imageFault('shop:pr')).toContain('For container images, set images'))

test('the command takes images after the name, which a job may leave out', () => {
  const syntax = { options: [], word: 'cluster-name', moreWords: 'images', takesCommand: false }
  const parse = (line: string) => parseCommandLine(line.split(' '), syntax).values
  expect(parse('demo shop app.tar')).toEqual({ 'cluster-name': 'demo', images: '\nshop\napp.tar' })
  expect(parse('shop:pr')).toEqual({ images: '\nshop:pr' })
  expect(parse('demo -')).toEqual({ 'cluster-name': 'demo', images: '\n-' })
  expect(parse('-')).toEqual({ images: '\n-' })
})

test('nodes get an archive with one image and its layers, links resolved, under a temporary name', async () => {
  const images = await read(archive(dockerFiles({ 'db:1': imageOf(['base', 'db']), 'shop:pr': shop })))
  expect(images.map(({ name }) => name)).toEqual(['docker.io/library/db:1', 'docker.io/library/shop:pr'])
  const input = await buffer(images[1].read())
  expect(input.length).toBe(images[1].bytes)
  const member = (name: string) => String(execFileSync('tar', ['-xOf', '-', name], { input }))
  const [{ Config, Layers, RepoTags }] = JSON.parse(member('manifest.json'))
  expect([digestOf(member(Config)), Layers.map(member)]).toEqual([shop.id, shop.layers])
  expect(RepoTags).toEqual([`rke2-action.invalid/loading:${shop.id.slice(7)}`])
})

test('the header of a layer with more than 8 GiB has its size', () => {
  const listing = execFileSync('sh', ['-c', 'tar -tvf - 2>/dev/null || true'], {
    input: Buffer.concat([headerOf('big', 2 ** 34), Buffer.alloc(20_000)]),
  })
  expect(String(listing)).toContain(` ${2 ** 34} `)
})

test.each(['--gzip', '--zstd', '--bzip2', '--xz', '--use-compress-program=lz4', '--format=posix'])(
  'an archive of tar %s is read, and leaves no file',
  async (option) => {
    const path = archive(dockerFiles({ 'shop:pr': shop }), option)
    process.env['TMPDIR'] = mkdtempSync(join(home, 'temporary-'))
    expect(await listed(path)).toEqual([['docker.io/library/shop:pr', 'linux/amd64', shop.id]])
    expect(readdirSync(process.env['TMPDIR'])).toEqual([])
  },
)

/** A named pipe, and a shell command that writes to it. */
function pipeFrom(command: string) {
  const path = join(home, `pipe-${++count}`)
  execFileSync('mkfifo', [path])
  spawn('sh', ['-c', `exec >${path}; ${command}`], { stdio: 'ignore' })
  return path
}

test.each(['cat', 'gzip -c', 'xz -c'])('an archive is read from the pipe of %s', async (program) => {
  const large = imageOf(['x'.repeat(300_000)])
  const pipe = pipeFrom(`${program} ${archive(dockerFiles({ 'shop:pr': large }))}`)
  expect(await listed(pipe)).toEqual([['docker.io/library/shop:pr', 'linux/amd64', large.id]])
})

test.each([
  ['true', /is empty/],
  ['yes', /is text, not a tar archive/],
  ['cat /dev/zero', /is not a tar archive/],
  ['echo "#!/bin/sh"', /is a script, not a tar archive/],
  ["printf 'PK\\3\\4'", /is a zip file, not a tar archive/],
  ['echo Error | gzip', /is text, not a tar archive/],
])('the output of %s is refused as what it is', async (command, message) =>
  expect(await refusal(pipeFrom(command))).toMatch(message),
)

test('a file is read whatever its name, unless an engine has an image of that name', async () => {
  const names = ['dist/shop:pr.tar', 'Build Output', 'result', 'db']
  const folder = mkdtempSync(join(home, 'files-'))
  mkdirSync(join(folder, 'dist'))
  for (const name of names) writeWithTar(join(folder, name), dockerFiles({ 'shop:pr': shop }))
  useEngines({ docker: { name: 'db:latest', archive: archive(dockerFiles({ 'db:latest': arm })) } })
  const before = process.cwd()
  process.chdir(folder)
  try {
    const items = containerImageSettings.images.schema.parse(names)
    expect((await read(...items)).map(({ id }) => id)).toEqual([shop.id, shop.id, shop.id, arm.id])
  } finally {
    process.chdir(before)
  }
})

test('a name in an archive loses its digest, and a name that pods can’t use is shown', async () => {
  const named = (name: string) => archive(layoutFiles({ 'org.opencontainers.image.ref.name': name }, [shop]))
  expect(await listed(named(`quay.io/acme/relay:v1@${shop.id}`))).toEqual([
    ['quay.io/acme/relay:v1', 'linux/amd64', shop.id],
  ])
  expect(await refusal(named(`localhost:5000/relay@${shop.id}`))).toMatch(/relay@sha256:\w+" has a digest/)
  expect(await refusal(named('ghcr.io/Acme/Shop:pr'))).toContain('"ghcr.io/Acme/Shop:pr" must be lowercase')
  expect(await refusal(named('shop'))).toContain('"shop" is not of the form NAME:TAG')
  expect((await listed(archive(dockerFiles({ shop }))))[0]).toContain('docker.io/library/shop:latest')

  const warnings: string[] = []
  await findImageSources([archive(dockerFiles({ 'shop:pr': shop, 'Shop:v1': shop }))], {
    log: { ...silentLog, warning: (text) => void warnings.push(text) },
    signal: new AbortController().signal,
  })
  expect(warnings).toEqual([expect.stringContaining('"Shop:v1" must be lowercase')])
})

test('of Docker’s containerd store, each platform that is there has the digest of its configuration', async () => {
  const attestation = imageOf(['{}'], 'unknown', 'unknown')
  const annotations = {
    'io.containerd.image.name': 'docker.io/library/shop:pr',
    'org.opencontainers.image.ref.name': 'pr',
  }
  useEngines({
    docker: {
      name: 'shop:pr',
      archive: archive(layoutFiles(annotations, [shop, arm, attestation], [imageOf(['z'], 's390x')])),
    },
  })
  expect(await listed('shop:pr')).toEqual([
    ['docker.io/library/shop:pr', 'linux/amd64', shop.id],
    ['docker.io/library/shop:pr', 'linux/arm64', arm.id],
  ])
})

test('a build of Podman gets the name that pods use', async () => {
  const saved = archive(dockerFiles({ 'localhost/shop:pr': shop }))
  const layout = archive(layoutFiles({ 'org.opencontainers.image.ref.name': 'localhost/shop:pr' }, [shop]))
  useEngines({
    docker: { name: 'other:1', archive: '' },
    podman: { name: 'localhost/shop:pr', archive: saved },
  })
  for (const item of ['shop:pr', 'localhost/shop:pr', saved, layout])
    expect(await listed(item)).toContainEqual(['docker.io/library/shop:pr', 'linux/amd64', shop.id])
})

test('all that is missing is named at once', async () => {
  useEngines({ docker: { name: 'other:1', archive: '' } })
  const text = await refusal('shop:pr', 'app.tar', home, '/dev/zero', 'a.tar b.tar')
  expect(text).toContain(
    'docker: Error response from daemon: No such image: shop:pr\n  podman: not installed',
  )
  expect(text).toContain('app.tar does not exist')
  expect(text).toContain(`${home} is a directory`)
  expect(text).toContain('/dev/zero is a device')
  expect(text).toMatch(/a.tar b.tar does not exist.*\n.*commas/)
})

test('a broken archive is named', async () => {
  const files = dockerFiles({ 'shop:pr': imageOf(['x'.repeat(3000)]) })
  const [config = '', layer = ''] = Object.keys(files)
  const cut = (path: string, length: (bytes: Buffer) => number) => {
    const bytes = readFileSync(path)
    writeFileSync(path, bytes.subarray(0, length(bytes)))
    return path
  }
  const { [layer]: _, ...withoutLayer } = files
  await expectRefusal(
    cut(archive(files), (bytes) => bytes.indexOf('xxx') + 9),
    'archive-broken',
    /it ends in the middle of .*layer.tar/,
  )
  await expectRefusal(
    cut(archive(files, '--gzip'), () => 99),
    'archive-broken',
    /gzip: unexpected end/,
  )
  await expectRefusal(
    cut(archive(files, '--zstd'), () => 99),
    'archive-broken',
  )
  await expectRefusal(archive(withoutLayer), 'archive-broken', /it lacks .*layer.tar/)
  await expectRefusal(archive({ ...files, [config]: '{}' }), 'archive-broken', /its file .*json is damaged/)
  await expectRefusal(archive({ 'etc/passwd': '' }), 'archive-broken', 'docker export')
  await expectRefusal(archive(layoutFiles({}, [], [shop])), 'archive-broken', /it lacks blobs/)
  await expectRefusal('./package.json', 'not-an-archive', 'is text')
  await expectRefusal(archive(dockerFiles({ '': shop })), 'image-unnamed')
})

test('a full disk of the runner is named, and so is a missing program', async () => {
  const packed = archive(dockerFiles({ 'shop:pr': shop }), '--zstd')
  const bin = useEngines({})
  writeFileSync(join(bin, 'docker'), '#!/bin/sh\n[ "$1" = save ] || exit 0\n/bin/cat "$0" >/dev/full', {
    mode: 0o755,
  })
  await expectRefusal('shop:pr', 'file-unwritable', /shop:pr .*disk is full/)
  await expectRefusal(packed, 'program-missing', 'zstd')
})
