/** Outputs of every action that brings a cluster up. */
export const clusterOutputs = {
  cluster:
    'The cluster as JSON: name, region, endpoint (of the API), host (its load balancer), servers and agents, each with name and private address. With expose also exposed, the host:port for each port, which with cloud: local is on this runner. It contains no secret.',
  'rke2-version': 'The exact RKE2 version, such as v1.35.4+rke2r1.',
  'expires-at':
    'When the cluster expires and a sweep may delete it, in UTC: 2026-11-21T19:00:00Z. In the year 9999 if it is protected.',
} as const

export const nameOutput = {
  'cluster-name': 'Name of the cluster: the input, or the name that this step has made up.',
} as const

export const costOutput = {
  'cost-estimate-usd':
    'Cost of the machines, volumes, load balancer, public addresses and VPC endpoints from now until expires-at (for a month if the cluster is protected), in USD, by AWS’s price list. Empty when prices cannot be read; the log says why.',
} as const

/** Outputs of every action that verifies. */
export const reportOutputs = {
  verdict: 'pass or fail.',
  'report-path':
    'Path of the report as JSON: every finding with its evidence, the topology, and the measurements of drills.',
  'html-path': 'Path of the report as a web page, for people.',
  'requests-path':
    'Directory with the raw log of requests, a CSV file for each drill, upgrade or scale. Empty without these.',
} as const
