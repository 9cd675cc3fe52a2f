import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { paths } from '../paths.ts'

/** Where containerd has its database. Here the file is JSON. */
export const IMAGE_STORE = join(paths.agent, 'containerd/io.containerd.metadata.v1.bolt/meta.db')

/** Names of the images that containerd has, without `docker.io/`. They stay when their archives are deleted. */
export const storedImages = (file = IMAGE_STORE): string[] =>
  existsSync(file) ? z.array(z.string()).parse(JSON.parse(readFileSync(file, 'utf8'))) : []

export function storeImages(images: ReadonlySet<string>, file = IMAGE_STORE): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, JSON.stringify([...images]))
}
