import { settingStatements } from './node-policy.ts'

type NamedStatement = { readonly Sid?: string | undefined; readonly Action?: unknown }

const textOf = ({ Sid: _, ...rest }: NamedStatement) => JSON.stringify(rest)

const ANY_SETTINGS = { rke2Config: { 'image-credential-provider-config': 'any', 'etcd-s3-bucket': 'any' } }
const actionsText = ({ Action }: NamedStatement) => JSON.stringify(Action)

/** Those for a bucket or registry that the settings named once. The ones for `rke2-config` have no Sid, and are recognized by their actions. */
const isForSetting = (statement: NamedStatement) =>
  /^(Backup|Settings)\d/.test(statement.Sid ?? '') ||
  settingStatements(ANY_SETTINGS, 'aws').map(actionsText).includes(actionsText(statement))

/** Whether the new policy takes away a bucket or registry. */
export const revokesAccess = (
  next: readonly NamedStatement[],
  current: readonly NamedStatement[] = [],
): boolean => current.some((one) => isForSetting(one) && !next.map(textOf).includes(textOf(one)))

/**
 * What a role's policy has to be replaced with; undefined if it can stay.
 * @param current undefined if it can't be read
 * @param isComplete whether all settings of the cluster are known. If not, no right is taken away, except for a former bucket of backups
 */
export function statementsToWrite(
  desired: readonly NamedStatement[],
  current: readonly NamedStatement[] | undefined,
  isComplete: boolean,
): readonly NamedStatement[] | undefined {
  if (!current) return isComplete ? desired : undefined
  const [wanted, had] = [new Set(desired.map(textOf)), new Set(current.map(textOf))]
  const others = current.filter((one) => !wanted.has(textOf(one)))
  const isReplaced = (one: NamedStatement) => desired.some(({ Sid }) => Sid !== undefined && Sid === one.Sid)
  const isStale = (one: NamedStatement) => (isComplete ? isForSetting(one) : isReplaced(one))
  if ([...wanted].every((text) => had.has(text)) && !others.some(isStale)) return undefined
  return isComplete ? desired : [...desired, ...others.filter((one) => !isStale(one))]
}
