import { isOlder } from '../values/compare-versions.ts'

/** A release that can't be passed over, because of etcd. */
interface Stop {
  /** The first release that needs it. */
  readonly before: string
  /** Servers that run this release or a newer one have passed it. */
  readonly passed: string
  /** What to upgrade to first. */
  readonly via: string
  readonly why: string
}

/**
 * etcd 3.6 needs members that ran 3.5.26, as older ones may bring removed members back (etcd-io/etcd#20793), and 3.7 needs 3.6.11 (etcd's upgrade
 * guide). The releases are from rancher/rke2, scripts/version.sh at each tag.
 */
const STOPS: readonly Stop[] = [
  {
    before: 'v1.33.11+rke2r1',
    passed: 'v1.33.7+rke2r2',
    via: 'v1.33.10+rke2r3',
    why: 'etcd 3.6 requires members to have run 3.5.26',
  },
  {
    before: 'v1.37.0-rc1+rke2r1',
    passed: 'v1.36.2+rke2r1',
    via: 'v1.36',
    why: 'etcd 3.7 requires members to have run 3.6.11',
  },
]

/** The stop between two versions, if there is one. */
export const stopBetween = (from: string, to: string): Pick<Stop, 'via' | 'why'> | undefined =>
  STOPS.find(({ before, passed }) => isOlder(from, passed) && !isOlder(to, before))
