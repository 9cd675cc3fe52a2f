import { DEFAULT_MINOR } from '../../src/decisions/rke2/default-minor.ts'
import { RESTART_SECONDS, WRITE_GAP_SECONDS } from '../../src/features/drills/traffic-inputs.ts'
import type { WorkflowInput, WorkflowInputs } from './workflow-yml.ts'

// The inputs of .github/workflows/cluster-*.yml. Callers depend on their types and defaults, also where the
// workflows differ, so test/build/released-inputs.test.ts holds the released ones.

const required = (description: string): WorkflowInput => ({ description, required: true })

/** The steps treat an empty string as an input that is not set. */
const optional = (description: string, fallback: string | number | boolean = ''): WorkflowInput => ({
  description,
  default: fallback,
})

/** A number can't be empty, and 0 agents are a valid choice. */
const NOT_SET = -1

const CLUSTER_NAME = 'Name of the cluster.'
const SERVERS = 'Number of servers (1, 3, 5 or 7).'
const AGENTS = 'Number of agents (0 to 1000).'
const VERSIONS = 'stable, latest, a minor version such as v1.35, or an exact one such as v1.35.4+rke2r1'
const YAML_OR_FILE = 'as YAML or as the path of a file in the calling repository'
const IN_CHECKOUT =
  'It runs with -e -o pipefail in a checkout of the calling repository, and gets KUBECONFIG.'
const RUNNER = 'Label of a Linux runner, or several labels as a JSON list, such as ["self-hosted", "linux"].'
const WRITE_GAP = `How long writes to the API may fail. The default is ${WRITE_GAP_SECONDS}s`

const asConfigured = (ofNew: string) =>
  `the value in config or that of the existing cluster, or else ${ofNew}.`

const lifetime = (atExpiry: string, ofNew: string) => ({
  ttl: optional(
    `Lifetime of the cluster from now. At expiry ${atExpiry}. Without a value here or in config, an existing cluster keeps its expiry, and a new one ${ofNew}.`,
  ),
  confirm: optional(
    "Repeat the cluster's name to let ttl end a running cluster earlier than it is due to expire.",
  ),
})

const teardown = (fallback: string) =>
  optional(
    `When this run deletes the cluster (always, never, or on-failure, which keeps a cluster that worked before). The default is ${fallback}.`,
  )

const onAws = {
  'cluster-name': required(CLUSTER_NAME),
  'role-to-assume': required('ARN of the IAM role that the jobs assume through OpenID Connect.'),
  'aws-region': required('AWS region of the cluster, such as eu-west-1.'),
  'cluster-owner': optional(
    'Repository that created the cluster, such as acme/shop, if it is not the calling one.',
  ),
}

const job = {
  environment: optional(
    'GitHub environment that the role trusts. Its reviewers must approve each job, including a cleanup.',
  ),
  'runs-on': optional(RUNNER, 'ubuntu-latest'),
}

const checks = optional('Checks to run, either all or a list of names. !name excludes a check.', 'all')

const verification = {
  checks,
  profile: optional(
    'Which checks all includes (quick, local, standard or full). full also runs every drill that the number of servers allows, except lose-quorum.',
    'standard',
  ),
  conformance: optional(
    'Which conformance tests to run (smoke or quick). The default is smoke, if the profile includes conformance.',
  ),
  'connectivity-test': optional("Also run Cilium's connectivity test (smoke, offline or full)."),
  'skip-checks': optional('Checks to skip for a while, one per line, each with its last day and a reason.'),
  'known-failures': optional(`Failures to report as warnings, ${YAML_OR_FILE}.`),
  'settle-time': optional('How long to retry a failed check.', '60s'),
  drills: optional(
    'Failures to cause and measure once the checks have passed, either none or names such as lose-leader.',
    'none',
  ),
  victim: optional(
    'The node that drills power off, such as server-2, or a pod on it, such as shop/db-0. By default each drill chooses.',
  ),
}

/** For the workflows that run the six actions. */
const start = {
  'rke2-version': optional(
    `Version of RKE2 (${VERSIONS}). The default is ${asConfigured(`the latest patch of ${DEFAULT_MINOR}`)}`,
  ),
  config: optional(`More settings, ${YAML_OR_FILE}. The other inputs override them.`),
  ...verification,
  run: optional(`Bash command to run after the verification and before the teardown. ${IN_CHECKOUT}`),
}

const traffic = {
  probe: optional(
    'URL of your application to request continuously during a drill, upgrade or scale, such as http://shop.default/health.',
  ),
  'longest-probe-gap': optional('How long probe may go unanswered. The default is 20s.'),
  'max-failed-probes': optional(
    'How many requests to probe may fail. By default any number may, but not for more than 120s on end.',
  ),
  'max-probe-latency': optional('Limit for the p99 latency of probe, such as 500ms.'),
  'longest-write-gap': optional(`${WRITE_GAP}.`),
  'max-write-latency': optional('Limit for the p99 latency of writes to the API, such as 500ms.'),
}

/** For the workflows that change a running cluster. */
const change = {
  'dry-run': optional('Only show the plan.', false),
  ...traffic,
  'max-failed-writes': optional(
    'Share of writes to the API that may fail, such as 0.5%. The default is 1%, but at least 100 writes. With a single server or without a load balancer there is no default limit.',
  ),
  'longest-server-outage': optional(
    `How long the API or etcd of one server may be down. The default is ${RESTART_SECONDS}s. With a single server, longest-write-gap applies instead.`,
  ),
}

/** By the name of the workflow's file. */
export const workflowInputs: Readonly<Record<string, WorkflowInputs>> = {
  'cluster-up': {
    ...onAws,
    servers: optional(`${SERVERS} -1 means ${asConfigured('3')}`, NOT_SET),
    agents: optional(`${AGENTS} -1 means ${asConfigured('3')}`, NOT_SET),
    ...lifetime(
      'the machines and their disks are deleted',
      'is refused unless config sets protect. With teardown always or a name that starts with pr-, it gets 4h',
    ),
    ...start,
    teardown: teardown('on-failure'),
    ...job,
  },
  'cluster-local': {
    cloud: optional(
      'local runs a real RKE2 on the runner, and simulated a simulation that runs no containers. The default is local.',
    ),
    'cluster-name': optional(CLUSTER_NAME, 'local'),
    servers: optional(`${SERVERS} -1 means the value in config, or else 1 (3 in a simulation).`, NOT_SET),
    agents: optional(`${AGENTS} -1 means the value in config, or else 0 (3 in a simulation).`, NOT_SET),
    ...start,
    speed: optional('How many times faster than AWS a simulation runs (1 to 100).', 20),
    // The nodes use the runner's programs, and ubuntu-latest is 26.04, with other coreutils and another sudo.
    'runs-on': optional(RUNNER, 'ubuntu-24.04'),
  },
  'cluster-own-machines': {
    ...onAws,
    topology: required(
      'datacenter puts the cluster behind two machines with nginx and keepalived. edge connects its machines through Tailscale.',
    ),
    'balancer-address': optional(
      "Address of the API in a datacenter. Use a free IPv4 address in the two load balancers' network.",
    ),
    'tailscale-key': optional(
      'For the edge, the name of the parameter in Parameter Store that has the auth key of your tailnet.',
    ),
    servers: optional(`${SERVERS} The default is ${asConfigured('3 (1 at the edge)')}`),
    agents: optional(`${AGENTS} The default is ${asConfigured('3 (2 at the edge)')}`),
    ...lifetime('a sweep erases RKE2 and all its data from your machines', 'never expires'),
    ...start,
    teardown: teardown('never, because deleting erases RKE2 and its data, and the machines must join again'),
    ...job,
  },
  'cluster-verify': {
    ...onAws,
    config: optional(`The settings that the cluster was created with, ${YAML_OR_FILE}.`),
    ...verification,
    ...traffic,
    ...job,
  },
  'cluster-upgrade': {
    ...onAws,
    'rke2-version': optional(
      `Version to upgrade to (${VERSIONS}). The default is the newest version on any server, which resumes an interrupted upgrade.`,
    ),
    run: optional(`Bash command to run during the upgrade, such as npm test. ${IN_CHECKOUT}`),
    restart: optional('Restart RKE2 on every node, even if there is nothing to upgrade.', false),
    'drain-timeout': optional('How long draining an agent may take. The default is 10m.'),
    checks,
    ...change,
    'longest-write-gap': optional(`${WRITE_GAP}, or ${RESTART_SECONDS}s if the only server restarts.`),
    ...job,
  },
  'cluster-scale': {
    ...onAws,
    servers: optional(`${SERVERS} By default it doesn't change.`),
    agents: optional(`${AGENTS} By default it doesn't change.`),
    'drain-timeout': optional('How long draining a node may take.', '5m'),
    confirm: optional(
      "Repeat the cluster's name to remove nodes even if their local volumes are lost, or their pods fit nowhere else.",
    ),
    ...change,
    ...job,
  },
  'cluster-recover': {
    ...onAws,
    confirm: optional(
      "Repeat the cluster's name to give up its lost servers. Without it, the job only shows what would be lost.",
    ),
    checks,
    ...job,
  },
  'cluster-down': {
    ...onAws,
    'keep-existing': optional(
      "Don't delete a cluster that worked before this run. Set it in a cleanup job.",
      false,
    ),
    'only-own': optional(
      "Don't delete a cluster that another run created, unless this run has taken it over.",
      false,
    ),
    ...job,
  },
}
