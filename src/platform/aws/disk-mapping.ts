import type { BlockDeviceMapping, EbsBlockDevice, Image } from '@aws-sdk/client-ec2'
import type { Disk, ImageDisks } from '../../decisions/machines/disks.ts'

/** The EBS volumes of an image from DescribeImages. Mappings without `Ebs` are instance store volumes, or removed (`NoDevice`). */
export function disksOfImage({ RootDeviceName, BlockDeviceMappings = [] }: Image): ImageDisks {
  const disks = BlockDeviceMappings.flatMap(({ DeviceName: device, Ebs: ebs }) =>
    device && ebs ? [{ device, gib: ebs.VolumeSize ?? 0, imageType: ebs.VolumeType ?? '' }] : [],
  )
  return { rootDevice: RootDeviceName ?? '/dev/sda1', disks }
}

// Included in the price of every gp3 volume, whatever its size.
const GP3_BASELINE = { Iops: 3000, Throughput: 125 } satisfies EbsBlockDevice

/**
 * The mapping of a disk for a launch. EC2 copies what is missing from the image: the snapshot, but also the IOPS, which may not be
 * valid for gp3 if the image has io1, io2 or gp2 (rancher/rancher issue 31589).
 */
export function diskMapping({ device, gib, imageType }: Disk): BlockDeviceMapping {
  const disk: EbsBlockDevice = {
    VolumeType: 'gp3',
    // By default data disks of an image are neither encrypted nor deleted with the machine.
    Encrypted: true,
    DeleteOnTermination: true,
    ...(imageType === 'gp3' ? undefined : GP3_BASELINE),
  }
  if (gib) disk.VolumeSize = gib
  return { DeviceName: device, Ebs: disk }
}
