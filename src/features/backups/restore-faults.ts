import { cidrFault } from '../../decisions/values/cidr.ts'
import { formatAge } from '../../decisions/values/format-age.ts'
import { excludes } from '../../decisions/values/version.ts'
import { compact } from '../../runtime/compact.ts'
import type { RestoredFrom } from '../../settings/resolve/restored-settings.ts'
import type { Settings } from '../../settings/table/settings.ts'
import type { BackupRecord } from './backup-record.ts'
import { readAgentToken, readAuthorities } from './backup-secrets.ts'
import type { SnapshotContent } from './snapshot-content.ts'

/** A snapshot whose checksum is right. */
export interface BackupSnapshot {
  /** Its URL in S3, or its path. */
  readonly place: string
  /** Milliseconds since the epoch. */
  readonly takenAt: number
  /** The checksum of the database, also if it is stored as a ZIP file. */
  readonly sha256: string
  readonly content: SnapshotContent
  /** Undefined for a snapshot that `backup` did not take. */
  readonly record: BackupRecord | undefined
}

/** All reasons not to restore a snapshot, each with what to do. `maxAge` is in seconds. */
export function restoreFaults(
  snapshot: BackupSnapshot,
  token: string,
  chosen: Partial<Settings>,
  { now, maxAge }: { now: number; maxAge: number | undefined },
): string[] {
  const age = (now - snapshot.takenAt) / 1000
  return compact([
    ...recordFaults(snapshot),
    ...tokenFaults(snapshot.content, token, now),
    ...settingFaults(snapshot.content, chosen),
    age > (maxAge ?? age) &&
      `it is ${formatAge(age)} old, more than restore-max-age allows. Verify the original cluster, because its backups may have stopped`,
  ])
}

function recordFaults({ record, sha256, content }: BackupSnapshot): string[] {
  if (!record) return []
  if (record.sha256 !== sha256)
    return ['it does not match the .json record stored next to it. Choose another backup']
  return Object.keys({ ...record.kinds, ...content.kinds }).flatMap((kind) => {
    const [listed, found] = [record.kinds[kind], content.kinds[kind]]
    if (listed?.hash === found?.hash && listed?.count === found?.count) return []
    return `its ${found?.count ?? 0} ${kind} differ from the ${listed?.count ?? 0} in its .json record. Choose another backup`
  })
}

function tokenFaults({ bootstrap }: SnapshotContent, token: string, now: number): string[] {
  const authorities = readAuthorities(bootstrap, token)
  if (!authorities)
    return [
      'the token does not match. Set restore-token-file to the server token that its cluster had when the snapshot was taken',
    ]
  // config.yaml gets the agent token in quotes, and Parameter Store accepts no {{.
  if (/["\\\n]|\{\{/.test(readAgentToken(bootstrap, token)))
    return [
      'its agent token has a quote, a backslash, a line break or {{, which is not supported. Restore the snapshot with RKE2 itself',
    ]
  return authorities
    .filter(({ endsAt }) => endsAt < now)
    .map(
      ({ name, endsAt }) =>
        `its certificate ${name} expired on ${new Date(endsAt).toISOString().slice(0, 10)}, and RKE2 does not renew CAs. Choose a snapshot taken after rke2 certificate rotate-ca`,
    )
}

function settingFaults(
  { rke2Version = '', ranges, cni }: SnapshotContent,
  chosen: Partial<Settings>,
): string[] {
  const version = chosen['rke2-version'] ?? rke2Version
  return [
    ...(excludes(version, rke2Version)
      ? [
          `it is from RKE2 ${rke2Version}, not ${version}. Remove rke2-version. RKE2 can’t be downgraded, and you can upgrade after the restore`,
        ]
      : []),
    ...Object.entries(ranges).flatMap(([name, range]) => {
      const asked = chosen[name as keyof typeof ranges] ?? range
      if (cidrFault(range)) return `its ${name} is ${range}, and only one IPv4 range is supported`
      return asked === range ? [] : `its objects have addresses in ${range}, not in ${asked}: remove ${name}`
    }),
    ...(chosen.isolate === false && !cni.includes('cilium')
      ? [`its pod network is ${cni}, but these nodes run Cilium, so only an isolated restore is possible`]
      : []),
  ]
}

/** A checked snapshot that is still to be restored. */
export interface Restore {
  readonly snapshot: BackupSnapshot
  readonly original: RestoredFrom
  readonly token: string
  /** Milliseconds since the epoch. */
  readonly startedAt: number
}
