import { shortImageName } from './image-name.ts'
import type { LoadedImage } from './loaded-images.ts'

type Build = Pick<LoadedImage, 'name' | 'platform'>

/** A name that has no build for some of the nodes. */
export interface PlatformMismatch {
  readonly text: string
  /** No node can run the image. */
  readonly isTotal: boolean
  readonly lacking: readonly string[]
}

/** @param platforms the distinct platforms of the nodes */
export function findMismatches(images: readonly Build[], platforms: readonly string[]): PlatformMismatch[] {
  return [...new Set(images.map(({ name }) => name))].flatMap((name) => {
    const built = [...new Set(images.filter((image) => image.name === name).map(({ platform }) => platform))]
    const lacking = platforms.filter((platform) => !built.includes(platform))
    if (!lacking.length) return []
    const isTotal = lacking.length === platforms.length
    const nodes = isTotal
      ? `but the nodes are ${lacking.join(' and ')}`
      : `so the nodes with ${lacking.join(' and ')} don’t get it`
    return [
      { text: `${shortImageName(name)} is built for ${built.join(' and ')}, ${nodes}`, isTotal, lacking },
    ]
  })
}

/** One build for each name and platform of the nodes. The first is taken: an index lists amd64 before amd64/v3. */
export const choosePlatforms = <Image extends Build>(
  images: readonly Image[],
  platforms: readonly string[],
): Image[] =>
  images.filter(
    (image) =>
      platforms.includes(image.platform) &&
      image === images.find(({ name, platform }) => name === image.name && platform === image.platform),
  )

/** The names that two of the sources give to different images. */
export function findConflicts(sources: readonly (readonly (Build & { id: string })[])[]): string[] {
  const ids = new Map<string, string>()
  const conflicts = new Set<string>()
  for (const images of sources)
    for (const { name, platform, id } of choosePlatforms(
      images,
      images.map((image) => image.platform),
    )) {
      if ((ids.get(`${name} ${platform}`) ?? id) !== id) conflicts.add(shortImageName(name))
      ids.set(`${name} ${platform}`, id)
    }
  return [...conflicts]
}
