/** Outputs of every action that brings a cluster up. */
export const clusterOutputs = {
  cluster:
    'JSON with `name`, `region`, `endpoint` (the API), `host` (the load balancer), `servers` and `agents` (names and private addresses), and `exposed` (host:port for each port in `expose`). It has no secrets.',
  'rke2-version': 'The exact RKE2 version, such as v1.35.4+rke2r1.',
  'expires-at':
    'When the cluster expires, such as 2026-11-21T19:00:00Z. The year is 9999 if it never expires.',
} as const

export const nameOutput = {
  'cluster-name': 'Name of the cluster, given or generated.',
} as const

/** The runtime sets it for every action that declares it. */
export const failureOutput = {
  failure: 'If the step fails: the action’s name and the cause in one line, for a commit status.',
} as const

export const costOutput = {
  'cost-estimate-usd':
    'The cluster’s cost at list prices until `expires-at`, or per month if it is protected. Traffic is not included. Empty if prices can’t be read.',
} as const

/** Outputs of every action that verifies. */
export const reportOutputs = {
  verdict: '`pass` or `fail`.',
  'skipped-gates':
    'Which of the three main tests (quorum, conformance, connectivity) did not run in full, separated by commas.',
  caveats:
    'What limits a `pass`: omitted checks, missing components, warnings and a simulation. Empty if nothing does.',
  'report-path': 'Path of the JSON report.',
  'html-path': 'Path of the HTML report.',
  'requests-path': 'Directory with a CSV request log for each drill, upgrade or scale. Empty if none ran.',
} as const

export const doubtfulOutput = {
  doubtful:
    'Resources that were kept because their owner is uncertain, as a JSON list: cluster, kind, id, name, why, usdPerMonth (null if unknown) and the command that deletes each. These resources don’t fail the step.',
}
