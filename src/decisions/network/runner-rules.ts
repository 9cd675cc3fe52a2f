// Who has opened an address for `runner`, and until when. Only a rule's description says that, so these texts are a stored format.

const JOB = 'rke2-action: runner of '
const PEOPLE = 'rke2-action: machine of '

// EC2 API reference, IpRange: up to 255 characters, of which these are safe. A comma separates people.
const LONGEST = 255
const printable = (text: string) => text.replace(/[^\w .:/@+=-]/g, '-')

/** The description of a rule that lasts until this job ends. */
export const describeJobRule = (run: { id: string; job?: string | undefined }): string =>
  printable(`${JOB}${run.job ? `job ${run.job} in ` : ''}${run.id}`).slice(0, LONGEST)

export const isJobRule = (description: string): boolean => description.startsWith(JOB)

/** Whether any job of this run has made the rule. */
export const isRuleOfRun = (description: string, run: { id: string }): boolean =>
  isJobRule(description) && description.endsWith(` ${printable(run.id)}`)

/** A person who has asked for an address. */
export interface Claim {
  readonly person: string
  /** The last day, as 2027-01-31 in UTC. Earlier releases stored none. */
  readonly until?: string | undefined
}

const CLAIM_DAYS = 30

const dayOf = (time: number) => new Date(time).toISOString().slice(0, 10)

/** @param now in milliseconds since the epoch */
export const newClaim = (id: string, now: number): Claim => ({
  // Two names must fit into one description.
  person: printable(id).slice(0, 90),
  until: dayOf(now + CLAIM_DAYS * 86_400_000),
})

export const hasExpired = ({ until }: Claim, now: number): boolean =>
  until !== undefined && until < dayOf(now)

/** Empty for a rule that is not a person's. */
export function readClaims(description: string): Claim[] {
  if (!description.startsWith(PEOPLE)) return []
  return description
    .slice(PEOPLE.length)
    .split(', ')
    .map((text) => {
      const [, person = text, until] = /^(.*) until (\d{4}-\d\d-\d\d)$/.exec(text) ?? []
      return { person, until }
    })
}

export const formatClaims = (claims: readonly Claim[]): string =>
  claims.map(({ person, until }) => (until ? `${person} until ${until}` : person)).join(', ')

/** If the names don't all fit, the earliest claims become one without a name, which lasts as long as any of them. */
export function describeClaims(claims: readonly Claim[]): string {
  const description = `${PEOPLE}${formatClaims(claims)}`
  const [first, second, ...rest] = claims
  if (description.length <= LONGEST || !first || !second) return description
  const until = [first.until ?? '', second.until ?? ''].toSorted((a, b) => a.localeCompare(b)).at(-1)
  return describeClaims([{ person: 'others', until }, ...rest])
}
