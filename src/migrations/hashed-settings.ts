import { createHash } from 'node:crypto'
import { type Tags, tagKeys } from '../decisions/state/tags.ts'
import { type KnownSettings, keptNames, UNKNOWN } from '../settings/stored/kept-settings.ts'
import { withDefaultExposeCidrs } from './empty-expose-cidrs.ts'

// Up to 20440be9, a cluster had no stored settings. At most, the tags of its join token had a short hash of each. The hashes stay in the tags, so
// a value that was unknown is recognized when the user gives it.

/** With the suffixes -1, -2 … */
const HASHES = 'rke2-action:settings'

const hasHashes = (tags: Tags): boolean => `${HASHES}-1` in tags

/** Whether the cluster whose join token has these tags never had stored settings. Then they are not lost. */
export const predatesStoredSettings = (token: Tags | undefined): boolean =>
  token !== undefined && (hasHashes(token) || !(tagKeys.startedBy in token))

const hashOf = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify(value ?? null))
    .digest('hex')
    .slice(0, 6)

const upTo = (last: number, unit: number) => Array.from({ length: last }, (_, at) => (at + 1) * unit)

/** Values to try for a hash, besides those of this run and the defaults. */
const CHOICES: KnownSettings = {
  // Four hours were the default, so they stay unknown instead of counting as chosen.
  ttl: [...upTo(72, 3600), ...upTo(90, 86_400)].filter((seconds) => seconds !== 4 * 3600),
  'volume-size': upTo(100, 10),
  balancer: ['nlb', 'nginx', 'none'],
  mesh: ['none', 'tailscale'],
  network: ['lan', 'wan', 'edge'],
  storage: ['local', 'ebs', 'none'],
  'cloud-provider': ['none', 'aws'],
  'health-check': ['fast', 'classic'],
  'agent-capacity-type': ['on-demand', 'spot'],
  'metadata-hop-limit': [1, 2],
  'server-taints': [[]],
  'expose-cidrs': [[]],
}

/** A cluster that was created before these settings existed has these values. */
const EARLIER: KnownSettings = {
  'rke2-config': {},
  'rke2-server-config': {},
  'rke2-agent-config': {},
  'audit-policy': '',
  'pod-security': undefined,
  storage: 'none',
  'cloud-provider': 'none',
  'security-group-ids': [],
}

/**
 * The settings behind the hashes; undefined if there are no hashes.
 * @param candidates settings whose values the cluster may have
 * @returns UNKNOWN for those whose values can't be found
 */
export function settingsInTags(tags: Tags, candidates: readonly KnownSettings[]): KnownSettings | undefined {
  if (!hasHashes(tags)) return undefined
  const hashes = Object.fromEntries(
    Object.entries(tags)
      .filter(([key]) => key.startsWith(HASHES))
      // An earlier run may have needed more tags. Its leftovers have the highest numbers, and must not win.
      .toSorted(([a], [b]) => b.localeCompare(a))
      .flatMap(([, text]) => text.split(' ').map((pair) => pair.split('='))),
  ) as Readonly<Record<string, string>>
  const known: Record<string, unknown> = {}
  for (const name of keptNames.filter((one) => hashes[one])) {
    const values = [
      ...candidates.map((one) => one[name]),
      ...((CHOICES[name] as unknown[] | undefined) ?? []),
    ]
    const at = values.findIndex((value) => hashOf(value) === hashes[name])
    known[name] = at < 0 ? UNKNOWN : values[at]
  }
  // The action provision-nodes has no tls-san, and records only the settings that it has.
  return withDefaultExposeCidrs(hashes['tls-san'] ? { ...EARLIER, ...known } : known)
}
