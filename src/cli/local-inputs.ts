import * as z from 'zod'
import { localCloud } from '../actions/local-cloud.ts'
import { inputs, inputsFor } from '../cluster/settings/inputs.ts'
import { count, flag } from '../cluster/values/values.ts'
import { verifyInputs } from '../verify/verify-inputs.ts'

/** Cluster settings that have the same meaning on the local cloud as on AWS. */
export const localClusterInputs = {
  ...inputsFor('local'),
  ...verifyInputs,
  checks: verifyInputs.checks
    .optional()
    .describe(
      'Checks to run: all, or names; !name excludes one. Default: all; with the real RKE2 all except conformance, which would first download an image of 900 MB.',
    ),
  drills: verifyInputs.drills
    .optional()
    .describe(
      'Failures to cause on purpose, to measure how the cluster recovers; none to skip. Default: lose-one-server, or none with one server; lose-balancer with topology: datacenter; lose-link with edge.',
    ),
}

/** Options of the command `local`: those of the local cloud and of the cluster. */
export const localInputs = {
  name: inputs['cluster-name'].prefault('demo').describe('Name of the cluster.'),
  keep: flag
    .prefault('false')
    .describe(
      'Keep the cluster until Ctrl-C after the checks, also one that failed, and print how to use it. Without --rke2 it runs no containers. With --rke2 the defaults are one server, no agents and --profile quick, unless there are --drills.',
    ),
  internet: flag
    .optional()
    .describe(
      'Give machines and pods DNS and the internet, by firewall rules on this machine that are removed at the end. Needs sudo. Default: true with --keep and --rke2.',
    ),
  ...localClusterInputs,
  ...localCloud.inputs.shape,
  rke2: localCloud.inputs.shape.rke2.meta({
    bare: 'stable',
    description:
      'Run the real RKE2, so that kubectl create, helm install, Services and volumes work. Without a value: today’s stable release, downloaded once (1 GB). Or a channel (v1.35), a version (v1.35.4+rke2r1), a directory with <version>/ and its tarball, images and checksums, or the URL of a release. Needs sudo, and 1.1 GiB of memory per server and 0.3 GiB per agent.',
  }),
  topology: localCloud.inputs.shape.topology.describe(
    'cloud: EC2 instances behind a network load balancer. datacenter: machines outside EC2 that join with the command from invite-machines, behind two more with the real nginx and keepalived. edge: the same with one server and two agents, connected by Tailscale.',
  ),
  kubernetes: z
    .string()
    .optional()
    .describe('Directory of kube-apiserver, kube-controller-manager and kube-scheduler.'),
  'fault-seed': count(0, Number.MAX_SAFE_INTEGER, 'faults')
    .optional()
    .describe(
      'Inject random AWS failures with this seed: throttling, errors after the work was done, lost responses, stale reads.',
    ),
}
