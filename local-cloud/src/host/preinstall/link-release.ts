import { runCommand } from '../../machines/run-command.ts'
import linkScript from './link-release.sh'

interface Link {
  /** Where the release is mounted. */
  release: string
  /** Where the machine will see it. */
  seenAt: string
  /** The machine's disk. */
  disk: string
  version: string
  /** Size of the release's archives. */
  bytes: number
}

/** Installs the release on a disk, mostly as links. */
export async function linkOnDisk({ release, seenAt, disk, version, bytes }: Link): Promise<void> {
  const env = { RELEASE: release, SEEN_AT: seenAt, DISK: disk, VERSION: version, BYTES: String(bytes) }
  await runCommand({ argv: ['bash', '-s'], input: linkScript, env })
}
