import { UserError } from '../../../../src/runtime/errors.ts'

/** Architecture names as in RKE2's file names. */
export type Architecture = 'amd64' | 'arm64'

/** This machine's architecture. @throws UserError when RKE2 doesn't support it. */
export function hostArchitecture(arch: string = process.arch): Architecture {
  if (arch === 'x64') return 'amd64'
  if (arch === 'arm64') return 'arm64'
  throw new UserError(`RKE2 has no release for the architecture ${arch}`)
}

/** `e_machine` of elf(5). */
const MACHINES: Readonly<Record<number, string>> = { 62: 'amd64', 183: 'arm64' }

/** Detects from its first 20 bytes whether a program is an ELF binary (and for which architecture) or a script. */
export function kindOfProgram(head: Buffer): { elf: string } | 'script' | 'unknown' {
  if (head.subarray(0, 2).toString('latin1') === '#!') return 'script'
  if (head.length < 20 || head.readUInt32BE(0) !== 0x7f_45_4c_46) return 'unknown'
  const machine = head.readUInt16LE(18)
  return { elf: MACHINES[machine] ?? `ELF machine ${machine}` }
}
