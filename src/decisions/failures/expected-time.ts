/** From … to, in seconds. */
type Seconds = readonly [least: number, most: number]

interface TimeStep {
  readonly what: string
  readonly seconds: Seconds
  /** Where the figures are from. */
  readonly source: string
}

export interface ExpectedTime {
  /** These run one after another. */
  readonly steps: readonly TimeStep[]
  readonly total: Seconds
}

const registration: TimeStep = {
  what: 'machines start and register with Systems Manager',
  seconds: [30, 360],
  source: 'public reports; AWS gives no guarantee',
}

/** Measured with RKE2 v1.35 and its images on disk: seconds until the first voter, and for each further one in parallel and serially. */
const FIRST_VOTER = 35
const NEXT_TOGETHER = 15
const NEXT_ONE_BY_ONE = 36

/**
 * Seconds from registration until targets of an NLB are healthy: about a minute for a user in 2025, and up to 300 s as AWS support said in 2023
 * (github.com/kubernetes-sigs/aws-load-balancer-controller, issues 4180 and 1834). The check `balancer` waits that long for targets that
 * are still registering.
 */
export const TARGETS_HEALTHY_SECONDS: Seconds = [60, 300]

/**
 * How long a new cluster takes until all checks of verify-ha can pass. Downloads and drills are not included. Targets of the load balancer
 * become healthy while the machines start and join.
 */
export function expectedTime({
  servers,
  serial,
  balanced = true,
}: {
  servers: number
  serial: boolean
  /** Whether there is a load balancer. */
  balanced?: boolean
}): ExpectedTime {
  const joined = FIRST_VOTER + (servers - 1) * (serial ? NEXT_ONE_BY_ONE : NEXT_TOGETHER)
  const join: TimeStep = {
    what: servers === 1 ? 'the server starts' : `${servers} servers start and join etcd`,
    seconds: [joined, joined],
    source: 'measured with RKE2 and its images on disk; a slower disk takes longer',
  }
  const before = (end: 0 | 1) => registration.seconds[end] + joined
  const targets: TimeStep = {
    what: 'remaining time until the load balancer’s targets are healthy',
    seconds: [
      Math.max(0, TARGETS_HEALTHY_SECONDS[0] - before(0)),
      Math.max(0, TARGETS_HEALTHY_SECONDS[1] - before(1)),
    ],
    source: 'reports from users and AWS Support: 60 to 300 s after registration',
  }
  const steps = [registration, join, ...(balanced ? [targets] : [])]
  const total = (end: 0 | 1) => steps.reduce((sum, step) => sum + step.seconds[end], 0)
  return { steps, total: [total(0), total(1)] }
}
