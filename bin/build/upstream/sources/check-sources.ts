import { KNOWN_RELEASES, numbersOf } from '../../../../src/decisions/rke2/rke2-releases.ts'
import { compareVersions } from '../../../../src/decisions/values/compare-versions.ts'
import { normalizeVersion } from '../../../../src/decisions/values/version.ts'
import { UserError } from '../../../../src/runtime/errors.ts'
import { pinnedParts, RKE2 } from './pinned-parts.ts'
import { evidenceOf, type Project, type Reliance } from './reliance.ts'
import { RELIANCES } from './reliances.ts'
import { type Checkout, type Files, GITHUB, listTags, readFiles } from './repositories.ts'

export interface SourceOptions {
  /** Minors, `latest` or exact versions. Default: each supported minor. */
  readonly releases?: readonly string[]
  readonly from?: string
  readonly reliances?: readonly Reliance[]
}

export interface SourceComparison {
  readonly release: string
  readonly findings: readonly Missing[]
  /** As Markdown. */
  readonly report: string
}

interface Missing extends Pick<Reliance, 'project' | 'kind' | 'ours'> {
  /** What was searched for in vain. */
  readonly absent: readonly string[]
}

const SUPPORTED = Object.keys(KNOWN_RELEASES).map((minor) => `v1.${minor}`)

/** Looks up all that we rely on in the sources of each release. @throws UserError if a source can't be read */
export async function checkSources({
  releases = SUPPORTED,
  from = GITHUB,
  reliances = RELIANCES,
}: SourceOptions = {}): Promise<SourceComparison[]> {
  const tags = listTags(from, RKE2)
  const read = cachedReader(from)
  const results: SourceComparison[] = []
  for (const release of new Set(releases.map((requested) => newestTag(normalizeVersion(requested), tags)))) {
    const parts = pinnedParts(release, await read({ repository: RKE2, ref: release }))
    const expected = reliances.filter((reliance) => isExpectedIn(release, reliance))
    const findings: Missing[] = []
    for (const [project, checkouts] of Object.entries(parts)) {
      const files = (await Promise.all(checkouts.map(read))).flatMap((one) => [...one])
      findings.push(
        ...expected.filter((one) => one.project === project).flatMap((one) => findMissing(one, files)),
      )
    }
    results.push({
      release,
      findings,
      report: reportOf(release, parts, { findings, count: expected.length }),
    })
  }
  return results
}

/** Several minors share their containerd and Cilium. */
function cachedReader(from: string): (checkout: Checkout) => Promise<Files> {
  const cache = new Map<string, Promise<Files>>()
  return (checkout) => {
    const key = `${checkout.repository}@${checkout.ref}`
    const files = cache.get(key) ?? readFiles(from, checkout)
    cache.set(key, files)
    return files
  }
}

function newestTag(requested: string, tags: readonly string[]): string {
  if (tags.includes(requested)) return requested
  const prefix = requested === 'latest' ? 'v' : `${requested}.`
  const released = tags.filter((tag) => tag.startsWith(prefix) && /^v[\d.]+\+rke2r\d+$/.test(tag))
  const newest = released.toSorted(compareVersions).at(-1)
  if (newest) return newest
  throw new UserError(`${RKE2} has no release ${requested}`, {
    hint: 'With --sources, name latest, a minor such as v1.37, or a tag.',
  })
}

function isExpectedIn(release: string, { since = {}, until = {} }: Reliance): boolean {
  const { minor = 0, patch = 0 } = numbersOf(release)
  const isEndless = !Object.keys(until).length
  return patch >= (since[minor] ?? 0) && (isEndless || patch < (until[minor] ?? 0))
}

function findMissing(reliance: Reliance, files: readonly (readonly [string, string])[]): Missing[] {
  const { project, kind, ours, within = [''] } = reliance
  const texts = files.flatMap(([path, text]) => (within.some((start) => path.startsWith(start)) ? text : []))
  const absent = evidenceOf(reliance).filter(
    (wanted) =>
      !texts.some((text) => (typeof wanted === 'string' ? text.includes(wanted) : wanted.test(text))),
  )
  return absent.length ? [{ project, kind, ours, absent: absent.map(String) }] : []
}

function reportOf(
  release: string,
  parts: Record<Project, Checkout[]>,
  { findings, count }: { findings: readonly Missing[]; count: number },
): string {
  const [, ...others] = Object.values(parts).flat()
  const lines = findings.map(
    ({ project, kind, ours, absent }) =>
      `- ${kind} of ${project}: \`${ours}\`. Not found: ${absent.map((text) => `\`${text}\``).join(', ')}`,
  )
  const verdict = findings.length
    ? [...lines, '', 'Change the code that uses them, and then the lists in bin/build/upstream/sources.']
    : [`All ${count} messages, commands, keys and paths that we rely on are there.`]
  return [
    `## The sources of RKE2 ${release}`,
    '',
    `With ${others.map(({ repository, ref }) => `${repository} ${ref}`).join(', ')}.`,
    '',
    ...verdict,
    '',
  ].join('\n')
}
