import type { Figure } from '../../actions/verify-ha/checks/verdict/check.ts'

type Expectation = Pick<Figure, 'expected' | 'source' | 'guides'>

/**
 * The measurements of drills, by name, with the usual values for RKE2's settings. `guides` is the timeline in common guides for the
 * loss of the leader: the load balancer notices it after 5 s, and there is a new leader after 15 s.
 */
const EXPECTATIONS: Readonly<Record<string, Expectation>> = {
  'longest write gap': {
    expected: '6 to 7 s',
    source: 'measured with RKE2 v1.35.0 after killing the etcd leader',
    guides: '15 s',
  },
  'longest read gap': {
    expected: 'as for writes',
    source: 'Kubernetes reads single objects from a majority of etcd',
    guides: '15 s',
  },
  'new etcd leader after': {
    expected: '5 to 10 s',
    source: 'RKE2 sets an election timeout of 5 s, and etcd waits between one and two timeouts',
    guides: '15 s',
  },
  'leases taken over after': {
    expected: 'up to 17 s, and the write gap; with cloud: local or network: wan, up to 34 s and that gap',
    source: 'Kubernetes leases expire after 15 s, and candidates retry every 2 s; those settings double both',
  },
  'target removed after': {
    expected: '20 to 30 s, with health-check: classic up to 90 s',
    source: 'interval × threshold of the health checks',
    guides: '5 s',
  },
  'failed requests through the load balancer': {
    expected: 'all during the write gap, then a third',
    source: 'each of the three servers gets a third of the requests until the target is removed',
  },
  'agent counts as lost after': {
    expected: '40 to 55 s',
    source: 'a kubelet renews its status every 10 s, and Kubernetes waits 50 s for it',
  },
  'pod runs elsewhere after': {
    expected: 'about 90 s',
    source:
      'the pod tolerates a lost node for 30 s; with Kubernetes’ default of 300 s, the move takes 6 minutes',
    guides: 'a brief disruption',
  },
  'longest restart': { expected: 'about 23 s', source: 'measured with RKE2 v1.35.0' },
  'cluster recovered after': {
    expected: '92 to 132 s',
    source: 'measured with RKE2 v1.35.0 after a power loss; EC2 takes a few minutes longer',
  },
}

/** A measured number with its expected value. */
export const figure = (
  name: string,
  value: number,
  unit: Figure['unit'],
  expectation: Expectation | undefined = EXPECTATIONS[name],
): Figure => ({ name, value, unit, ...expectation })

/** Returns no figure if the drill ended before the value was measured. */
export const secondsFigure = (name: string, value: number | undefined): Figure[] =>
  value === undefined ? [] : [figure(name, value, 's')]
