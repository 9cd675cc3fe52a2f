import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { END, headerOf, padding } from '../../../src/features/container-images/tar.ts'

export const digestOf = (content: string | Buffer) =>
  `sha256:${createHash('sha256').update(content).digest('hex')}`
const hexOf = (content: string) => digestOf(content).slice(7)

/** An image whose layers are these texts. */
export function imageOf(layers: readonly string[], architecture = 'amd64', os = 'linux') {
  const config = JSON.stringify({
    architecture,
    os,
    rootfs: { type: 'layers', diff_ids: layers.map(digestOf) },
  })
  return { layers, config, id: digestOf(config) }
}
export type Image = ReturnType<typeof imageOf>

export type Files = Record<string, string | Buffer | { link: string }>

/** Packs files without a program. A link becomes a copy of its target. */
export function writeArchive(path: string, files: Files): string {
  const members = Object.entries(files).flatMap(([name, file]) => {
    const isLink = typeof file === 'object' && 'link' in file
    const content = Buffer.from(isLink ? files[join(dirname(name), file.link)] : file)
    return [headerOf(name, content.length), content, padding(content.length)]
  })
  writeFileSync(path, Buffer.concat([...members, END]))
  return path
}

/** Packs files with GNU tar, for the tests of our reader. */
export function writeWithTar(path: string, files: Files, ...options: string[]): string {
  const folder = mkdtempSync(`${path}-`)
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    if (typeof content === 'string' || Buffer.isBuffer(content)) writeFileSync(join(folder, name), content)
    else symlinkSync(content.link, join(folder, name))
  }
  execFileSync('tar', ['-cf', path, '--sort=name', ...options, '-C', folder, '.'])
  rmSync(folder, { recursive: true })
  return path
}

/** As Docker before 25 saves images. A layer that comes again is a link (moby, image/tarexport/save.go). */
export function dockerFiles(images: Record<string, Image>): Files {
  const files: Files = {}
  const manifest = Object.entries(images).map(([name, { config, layers }]) => {
    files[`${hexOf(config)}.json`] = config
    const Layers = layers.map((layer, at) => {
      const path = `${hexOf(`${config}${at}`)}/layer.tar`
      const first = Object.keys(files).find((other) => files[other] === layer)
      files[path] ??= first ? { link: `../${first}` } : layer
      return path
    })
    return { Config: `${hexOf(config)}.json`, RepoTags: name ? [name] : null, Layers }
  })
  return { ...files, 'manifest.json': JSON.stringify(manifest) }
}

/** An OCI layout with an index of platforms, as Docker's containerd store saves it: `absent` ones are listed, but not in it. */
export function layoutFiles(
  annotations: object,
  images: readonly Image[],
  absent: readonly Image[] = [],
): Files {
  const files: Files = { 'oci-layout': '{"imageLayoutVersion":"1.0.0"}' }
  const blob = (content: string, isKept = true) => {
    if (isKept) files[`blobs/sha256/${hexOf(content)}`] = content
    return { digest: digestOf(content), size: content.length }
  }
  const manifests = [...absent, ...images].map((image) => {
    const add = (content: string) => blob(content, images.includes(image))
    return add(JSON.stringify({ schemaVersion: 2, config: add(image.config), layers: image.layers.map(add) }))
  })
  const index = blob(JSON.stringify({ schemaVersion: 2, manifests }))
  return {
    ...files,
    'index.json': JSON.stringify({ schemaVersion: 2, manifests: [{ ...index, annotations }] }),
  }
}

/** Writes a `docker` or `podman` that has one image. It prints what the real one does if it lacks an image. */
export function writeEngine(
  path: string,
  { name, archive, platform = 'linux/amd64' }: { name: string; archive: string; platform?: string },
) {
  const lacks = path.endsWith('podman')
    ? 'Error: $last: image not known'
    : 'Error response from daemon: No such image: $last'
  const script = `#!/bin/bash
last=\${*: -1}
[[ $last == '${name}' || localhost/$last == '${name}' ]] || { echo "${lacks}" >&2; exit 1; }
if [ "$1" = save ]; then exec /bin/cat '${archive}'; else echo ${platform}; fi
`
  writeFileSync(path, script)
  chmodSync(path, 0o755)
}
