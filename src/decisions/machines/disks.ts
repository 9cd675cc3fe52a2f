/** An EBS volume of an image, or of a machine that is launched from it. */
export interface Disk {
  /** /dev/sda1 */
  readonly device: string
  /** For an image: the minimum size. 0 if EC2 doesn't say. */
  readonly gib: number
  /** The volume type in the image: gp2, gp3, io2; empty if there is none. */
  readonly imageType: string
}

/** The EBS volumes of an image, without instance store volumes. */
export interface ImageDisks {
  /** /dev/sda1 on Ubuntu, /dev/xvda on Amazon Linux. A wrong name would add a second volume. */
  readonly rootDevice: string
  /** Including the root volume. */
  readonly disks: readonly Disk[]
}

const rootOf = ({ rootDevice, disks }: ImageDisks) => disks.find(({ device }) => device === rootDevice)

/** The disks of each machine: the root volume with the requested size, all others as in the image. */
export function machineDisks(image: ImageDisks, rootGib: number): Disk[] {
  const { rootDevice: device, disks } = image
  const root = { device, gib: rootGib, imageType: rootOf(image)?.imageType ?? '' }
  return [root, ...disks.filter((disk) => disk.device !== device)]
}

export const gibOf = (disks: readonly Disk[]): number => disks.reduce((sum, { gib }) => sum + gib, 0)

/** Total size of an image's data disks, in GiB. */
export const dataGibOf = (image: ImageDisks): number => gibOf(machineDisks(image, 0))

/**
 * The minimum size of a root volume for this image, in GiB. For EC2 that is the size of the snapshot, which only its owner may read.
 * The size in the image is rarely larger.
 */
export const minRootGib = (image: ImageDisks): number => rootOf(image)?.gib ?? 0
