import { UserError } from '../../../../src/runtime/errors.ts'

const SYSTEMS: Readonly<Record<string, string>> = { darwin: 'macOS', win32: 'Windows' }

/**
 * Machines are Linux sandboxes, so no package and no setting helps elsewhere.
 * @param onMac what else works there
 * @throws UserError on another system
 */
export function assertLinux(onMac = '', platform: string = process.platform): void {
  if (platform === 'linux') return
  throw new UserError(
    `the local cloud needs Linux, because its machines are Linux sandboxes; this is ${SYSTEMS[platform] ?? platform}`,
    { hint: platform === 'win32' ? 'Run it in WSL 2.' : `Run it in a Linux virtual machine.${onMac}` },
  )
}
