type NamedStatement = { readonly Sid?: string | undefined }

const textOf = ({ Sid: _, ...rest }: NamedStatement) => JSON.stringify(rest)

/** Those for a bucket or registry that the settings named once. */
const isForSetting = ({ Sid = '' }: NamedStatement) => /^(Backup|Settings)\d/.test(Sid)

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
