import { checked } from '../../decisions/values/values.ts'

// The load balancer's name is the cluster's with a suffix of 5 (names.ts), and AWS allows 32 characters.
export const clusterName = checked((name) =>
  /^(?!sg-|internal-)[a-z]([a-z0-9-]{0,25}[a-z0-9])?$/.test(name)
    ? undefined
    : `must have 1 to 27 lower-case letters, digits and hyphens, start with a letter, and not end with a hyphen or start with sg- or internal- (AWS rejects those)${similarName(name)}`,
)

/** `: use fix-login` for a name such as that of a branch, Fix/login_; else empty. */
function similarName(name: string): string {
  const letters = name
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replace(/^([^a-z]|sg-|internal-)+/, '')
  const short = letters.slice(0, 27).replace(/-$/, '')
  return short ? `: use ${short}` : ''
}
