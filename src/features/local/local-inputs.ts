import * as z from 'zod'
import { verifyInputs } from '../../actions/verify-ha/verify-inputs.ts'
import { DEFAULT_MINOR } from '../../decisions/rke2/default-minor.ts'
import { count, flag } from '../../decisions/values/values.ts'
import { inputs, inputsFor } from '../../settings/table/inputs.ts'
import { localCloud } from './definition.ts'

/** Cluster settings that have the same meaning on the local cloud as on AWS. */
export const localClusterInputs = {
  ...inputsFor('local'),
  ...verifyInputs,
  checks: verifyInputs.checks
    .optional()
    .describe(
      'Checks to run: all, or a list; !name excludes a check. Default: all, but with --rke2 not conformance, which downloads a 900 MB image.',
    ),
  drills: verifyInputs.drills
    .optional()
    .describe(
      'Failures to cause, to measure how the cluster recovers; none skips them. Default: lose-one-server (none with one server), lose-balancer with --topology datacenter, lose-link with edge.',
    ),
}

/** Options of the command `local`: those of the local cloud and of the cluster. */
export const localInputs = {
  name: inputs['cluster-name'].prefault('demo').describe('Name of the cluster.'),
  keep: flag
    .prefault('false')
    .describe(
      'Keep the cluster until Ctrl-C, even if it failed, and print how to use it. Without --rke2 it runs no containers. With --rke2 and no --drills, the defaults are one server, no agents and --profile local.',
    ),
  internet: flag
    .optional()
    .describe(
      'Give machines and pods DNS and internet access, through temporary firewall rules on this machine. Requires sudo. Default: true with --keep and --rke2.',
    ),
  ...localClusterInputs,
  servers: localClusterInputs.servers.describe(
    'Number of servers: 1, 3, 5 or 7. Default: 3, or 1 with --topology edge, or with both --keep and --rke2.',
  ),
  agents: localClusterInputs.agents.describe(
    'Number of agents. Default: 3, or 2 with --topology edge, or 0 with both --keep and --rke2.',
  ),
  ...localCloud.inputs.shape,
  rke2: localCloud.inputs.shape.rke2.meta({
    bare: DEFAULT_MINOR,
    valueName: 'VERSION',
    description: `Run real RKE2, so that kubectl create, helm install, Services and volumes work. Without a value, the latest patch of ${DEFAULT_MINOR} is downloaded once (1.2 GB). Or set a channel (v1.35), a version (v1.35.4+rke2r1), a release URL, or a directory with the tarball, images and checksums in <version>/. Requires sudo, and 1.6 GiB of memory per server and 0.7 GiB per agent.`,
  }),
  topology: localCloud.inputs.shape.topology.describe(
    'The setup to simulate. cloud: EC2 instances behind a network load balancer. datacenter: machines outside EC2, behind real nginx and keepalived. edge: one server and two agents outside EC2, connected by Tailscale.',
  ),
  kubernetes: z
    .string()
    .optional()
    .meta({ valueName: 'DIRECTORY' })
    .describe('Directory with kube-apiserver, kube-controller-manager and kube-scheduler.'),
  'fault-seed': count(0, Number.MAX_SAFE_INTEGER, 'faults')
    .optional()
    .describe(
      'Inject random AWS failures with this seed: throttling, errors after the work was done, lost responses, stale reads.',
    ),
}
