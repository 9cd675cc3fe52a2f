import { describeError, messageOf } from '../../../../src/runtime/errors.ts'
import { type DiskPlan, planOwnInstallations } from '../launcher/check-disk.ts'
import { mountReleaseDisk, notPreinstalled, type ReleaseDisk } from './release-disk.ts'

/**
 * Mounts the installation that all machines share. If that fails, each machine installs RKE2 itself, on a disk that is planned for that.
 * @returns the size of each disk in bytes, and the installation if it is mounted
 * @throws UserError if those disks don't fit
 */
export async function shareRelease(
  { releaseDisk, disks }: { releaseDisk?: ReleaseDisk | undefined; disks?: DiskPlan | undefined },
  store: string,
  log: (line: string) => void,
): Promise<{ diskBytes: number | undefined; preinstalled: ReleaseDisk | undefined }> {
  try {
    if (releaseDisk) await mountReleaseDisk(releaseDisk, store, (error) => log(describeError(error)))
    return { diskBytes: disks?.bytes, preinstalled: releaseDisk }
  } catch (error) {
    const diskBytes = disks && planOwnInstallations(disks, messageOf(error))
    log(notPreinstalled(error))
    return { diskBytes, preinstalled: undefined }
  }
}
