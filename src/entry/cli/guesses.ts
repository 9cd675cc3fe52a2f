import { didYouMean } from '../../decisions/values/did-you-mean.ts'

/** What other tools call our options. */
const SYNONYMS: readonly (readonly [guess: RegExp, options: readonly string[]])[] = [
  [/^(workers?|worker-count|agents?-count)$/, ['agents']],
  [/^(masters?|control-?planes?|controllers?|servers?-count)$/, ['servers']],
  [/^(nodes?|node-count|count|size|replicas)$/, ['on', 'servers', 'agents']],
  [/^(hosts?|targets?|all|servers?|agents?|group|role)$/, ['on']],
  [/^((k8s|kubernetes)-)?version$|^channel$/, ['rke2-version']],
  [/^(name|cluster)$/, ['cluster-name', 'name']],
  [/^(f|file|config-file)$/, ['config']],
  [/^(y|yes|force)$/, ['confirm']],
  [/^(expires?|expiry|lifetime|duration)$/, ['ttl']],
  [/^(rm|delete|destroy|cleanup)$/, ['teardown']],
  [/^(ami|os)$/, ['image']],
  [/^(disk|disk-size)$/, ['volume-size']],
  [/^(machine|node)-type$/, ['server-instance-type', 'agent-instance-type', 'instance-type']],
  [/^spot$/, ['agent-capacity-type']],
  [/^(user-data|cloud-init|script)$/, ['node-setup']],
  [/^(bucket|s3)$/, ['backup-to']],
  [/^(to|to-version|target-version)$/, ['backup-to', 'rke2-version']],
  [/^(schedule|cron)$/, ['backup-every']],
  [/^(o|output|format)$/, ['json']],
]

/** Options that people try, but that are commands of their own. */
const OTHER_COMMANDS: Readonly<Record<string, string>> = {
  'up dry-run': 'rke2-action plan shows what up would do',
  'plan dry-run': 'plan never changes anything',
  'scale rke2-version': 'rke2-action upgrade changes the version',
  'exec i': 'exec passes piped input on without it',
  'exec it': 'exec has no terminal, and passes piped input on without an option',
  'load i': 'give the archive’s path after the cluster’s name, or - for stdin',
  'load input': 'give the archive’s path after the cluster’s name, or - for stdin',
  'down force': '--confirm NAME skips the question. For a protected cluster, add --protect=false',
  'upgrade servers': 'rke2-action scale changes the size',
  'upgrade agents': 'rke2-action scale changes the size',
}

const MOST_SUGGESTIONS = 3

/**
 * What to add to "no such option": `: did you mean --agents?`, or nothing.
 * @param guess without dashes before it
 */
export function suggestOption(guess: string, known: readonly string[], command = ''): string {
  const other = OTHER_COMMANDS[`${command} ${guess}`]
  if (other) return `: ${other}`
  const typo = /"(.*)"/.exec(didYouMean(guess, known, 1))?.[1]
  const candidates = [
    SYNONYMS.flatMap(([pattern, options]) => (pattern.test(guess) ? options : [])),
    [guess, `${guess}s`],
    known.filter((name) => [`-${guess}-`, `-${guess}s-`].some((part) => `-${name}-`.includes(part))),
    [typo],
    [/"(.*)"/.exec(didYouMean(guess, known))?.[1]],
  ]
  const found = candidates
    .map((names) => known.filter((name) => names.includes(name)))
    .find(({ length }) => length)
  const options = found?.slice(0, MOST_SUGGESTIONS).map((name) => `--${name}`)
  return options ? `: did you mean ${options.join(' or ')}?` : ''
}

/** Patterns of values, with the options that take such values. */
const VALUES: readonly (readonly [value: RegExp, options: readonly string[]])[] = [
  [/^(v?\d+\.\d+|stable$|latest$)/, ['rke2-version']],
  [/^s3:\/\//, ['backup-to']],
  [/^\d+$/, ['servers', 'agents']],
  [/^(all|servers|agents|(.*-)?(server|agent)-\d+)$/, ['on']],
]

/** For a value without its option: `--rke2-version v1.36`. Undefined if it does not look like one. */
export function suggestForValue(word: string, known: readonly string[]): string | undefined {
  const options = VALUES.flatMap(([pattern, names]) => (pattern.test(word) ? names : []))
  const usable = options.filter((name) => known.includes(name))
  return usable.map((name) => `--${name} ${word}`).join(' or ') || undefined
}
