import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { FatalError } from '../log.ts'
import { paths } from '../paths.ts'
import { storedImages, storeImages } from './image-store.ts'
import { changeImage, listNamed, namedImages, removeNames } from './named-images.ts'

/** Runs `containerd -c FILE` without RKE2, as a script does that prepares its images: they are names, and no pod exists. */
export async function runContainerd([flag, file = '']: readonly string[]): Promise<void> {
  if (flag !== '-c' || !existsSync(file)) throw new FatalError(`containerd: failed to load TOML: ${file}`)
  mkdirSync(paths.containerd, { recursive: true })
  const socket = join(paths.containerd, 'containerd.sock')
  rmSync(socket, { force: true })
  createServer(async (request, response) => {
    const words = (await text(request)).split('\0').slice(0, -1)
    try {
      response.end(answer(request.url === '/ctr' ? ['ctr', ...words] : words))
    } catch (error) {
      response.writeHead(500).end((error as Error).message)
    }
  }).listen(socket)
}

const fullName = (image: string) => `docker.io/${image}`
const idOf = (image: string) => `sha256:${createHash('sha256').update(image).digest('hex')}`
const imageNames = () => [...storedImages().map(fullName), ...Object.keys(namedImages())]
const toRow = (name: string) => `${name} application/vnd.oci.image.manifest.v1+json ${idOf(name)}`

/** @throws Error with the message of the program for what it does not know */
export function answer(given: readonly string[]): string {
  const words = given.filter((word) => !word.startsWith('--timeout='))
  const command = words.slice(0, words[0] === 'ctr' ? 3 : 1).join(' ')
  const last = words.at(-1) ?? ''
  switch (command) {
    case 'pods':
    case 'ps':
    case 'rmp':
    case 'ctr content prune':
      return ''
    case 'images':
      return JSON.stringify({
        images: [
          ...storedImages().map((image) => ({ id: idOf(image), repoTags: [fullName(image)] })),
          ...listNamed(),
        ],
      })
    case 'rmi':
      storeImages(new Set(storedImages().filter((image) => idOf(image) !== last)))
      removeNames((_, id) => id === last)
      return `Deleted: ${last}`
    case 'ctr images tag':
    case 'ctr images label':
      changeImage(
        words[2] as 'tag' | 'label',
        words.slice(3).filter((word) => !word.startsWith('--')),
      )
      return ''
    case 'ctr images rm':
      removeNames((name) => name === last)
      return ''
    case 'ctr images ls':
      return (words.includes('-q') ? imageNames() : ['REF TYPE DIGEST', ...imageNames().map(toRow)]).join(
        '\n',
      )
    case 'ctr snapshots unpack':
      if (imageNames().some((name) => idOf(name) === last)) return ''
      throw new Error('ctr: manifest not found')
    default:
      throw new Error(`the local cloud's containerd does not support "${words.join(' ')}"`)
  }
}
