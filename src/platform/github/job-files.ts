import * as z from 'zod'
import { userSetting } from '../../decisions/failures/user-settings.ts'
import { backgroundProcess } from '../../runtime/background-process.ts'
import { account } from '../aws/account.ts'
import { jobFile, jobFlag, stepState } from './job-store.ts'

// All that a job remembers between its steps.

const chain = z.object({
  /** `provisioned` after provision-nodes, `started` after install-cilium. */
  stage: z.enum(['provisioned', 'started']),
  region: z.string(),
  /** Parsed settings that the cluster doesn't store. */
  settings: z.record(z.string(), z.unknown()),
  /** Milliseconds since the epoch. */
  startedAt: z.number(),
  readyAt: z.number().optional(),
  /** Whether the cluster was not running before provision-nodes. */
  isNew: z.boolean(),
  isRestored: z.boolean(),
  /** Whether a failure leaves a new cluster that no post step deletes. */
  isLeftOnFailure: z.boolean(),
  /** Whether this job has not run provision-nodes. */
  isContinued: z.boolean().optional(),
  /** Where verify-ha creates its test pods, unless install-cilium has already done so. */
  testNamespace: z.string().optional(),
  /** Those of `settings` whose step has not run yet. */
  waiting: z.array(z.string()).optional(),
})
/** What the six actions tell the job's next steps, up to verify-ha. */
export type Chain = z.output<typeof chain>

const call = z.object({
  /** When the workflow's work must end, in milliseconds since the epoch. */
  deadline: z.number(),
  teardown: z.enum(['never', 'on-failure', 'always']),
  /** The pods that install-cilium creates for verify-ha, if any. */
  testPods: z.object({ startsPods: z.boolean(), testsPolicy: z.boolean() }).optional(),
})

const jobCluster = z.object({
  name: z.string(),
  /** False if the step made the name up. Only such a cluster may be changed or deleted without its name. */
  named: z.boolean(),
  region: z.string().optional(),
  chain: chain.optional(),
  /** Hashes of the settings that its steps were given. */
  seen: z.array(z.string()).optional(),
})
/** A cluster that a step of this GitHub job has brought up. */
export type JobCluster = z.output<typeof jobCluster>

/** What the servers of a cluster record for one job. */
export const recordingSchema = z.object({
  id: z.uuid(),
  clusterName: z.string(),
  awsRegion: z.string(),
  logsOf: z.array(z.string()),
  /** When the last server began, by its clock, in seconds since the epoch. Missing if none has. */
  since: z.number().optional(),
  /** The process that keeps the recorders alive. */
  heartbeat: z.object({ pid: z.number(), mark: z.string() }).optional(),
})
export type Recording = z.output<typeof recordingSchema>

/** Passes a recording to a child process: the heartbeat, or the user's command. It contains no secret. */
export const RECORDING = 'RKE2_ACTION_RECORDING'

/** What a step needs of a cluster until its job ends, the least first. With `deletes`, its post step may delete the cluster. */
export const USES = ['shares', 'holds', 'deletes'] as const
export type ClusterUse = (typeof USES)[number]

const jobCloud = z.object({ process: backgroundProcess, account })
/** The local cloud that a step with `cloud: local` has started. */
export type JobCloud = z.output<typeof jobCloud>

/**
 * What a step saves for its post step. The post step can't read the inputs again: by then another step may have deleted the `config` file,
 * or switched to another region or account.
 */
const jobRecord = z.object({
  clusterName: z.string(),
  awsRegion: z.string(),
  ttl: z.number(),
  timeout: z.number(),
  teardown: z.enum(['never', 'on-failure', 'always']),
  hold: z.number().optional(),
  /** Set if the post step explains a failed job: the namespaces whose logs it prints. */
  logsOf: z.array(z.string()).optional(),
  /** The AWS account of the cluster, when the post step may delete it. */
  account: z.string().optional(),
  /** The source of the machines, which decides whether a leftover cluster costs money. */
  machines: z.enum(['ec2', 'own']).optional(),
  /** Assumed again when the job's credentials have expired. */
  role: z.object({ roleArn: z.string(), sessionName: z.string(), audience: z.string() }).optional(),
  /** The job's id in leases. */
  job: z.string().optional(),
  /** The hosts from which AWS has answered the step, in case a later one empties the job's directory. */
  reached: z.array(z.string()).optional(),
  /** Whether the step got the lease, whatever became of its work. */
  gotLease: z.boolean().optional(),
  /** Until when no other run can take the lease, in milliseconds since the epoch. Missing for a command, whose cleanup follows at once. */
  leasedUntil: z.number().optional(),
  /** Whether the post step of an earlier step releases the lease. */
  leavesLease: z.boolean().optional(),
  /** Whether the step may have opened the cluster to the runner's address. */
  allowsRunner: z.boolean().optional(),
  /** The process of the step, which a cancellation may not reach. */
  process: z.object({ pid: z.number(), mark: z.string() }),
  /** See EndedJob for these three. */
  heldLease: z.boolean(),
  failed: z.boolean(),
  existedBefore: z.boolean(),
  /** Whether `existedBefore` is only assumed, because a server didn't answer. */
  isAgeUnknown: z.boolean().optional(),
})
export type JobRecord = z.output<typeof jobRecord>

/** `proven` has the ids of what Kubernetes has created for the cluster, which only its machines could prove. */
const postponedDeletion = z.object({ record: jobRecord, proven: z.array(z.string()) })
/** A deletion that has terminated the machines, and leaves the rest to a later post step. */
export type PostponedDeletion = z.output<typeof postponedDeletion>

/** Files, for the job's later steps and commands. */
export const jobFiles = {
  clusters: jobFile('clusters.json', z.object({ clusters: z.array(jobCluster) })),
  leases: jobFile('leases.json', z.object({ id: z.string(), uses: z.record(z.string(), z.enum(USES)) })),
  /** Once it exists, the job never reaches AWS. Use `read`: unknown must not mean AWS. `cloud` is missing if that did not start. */
  localCloud: jobFile('local-cloud.json', z.object({ cloud: jobCloud.optional() })),
  recording: (cluster: string) => jobFile(`recording.${cluster}.json`, recordingSchema),
  /** What the last verification failed with, such as `lose-one-server: Deployment shop/db, …`, and whether any had a drill. */
  verdict: (cluster: string) =>
    jobFile(
      `verdict-${encodeURIComponent(cluster)}.json`,
      z.object({ verdict: z.string().optional(), hadDrill: z.boolean() }),
    ),
  /** The keys that the job's steps were given, with their lines, by input. */
  settings: (cluster: string) =>
    jobFile(`settings.${cluster}.json`, z.object({ byInput: z.record(z.string(), z.array(userSetting)) })),
  /** The `cluster-owner` that a step was given. */
  owner: (cluster: string) => jobFile(`owner.${cluster}.json`, z.object({ owner: z.string() })),
  /** The paths of a `config` that check-inputs has rewritten. */
  configCopy: jobFile('config-copy.json', z.object({ copy: z.string(), original: z.string() })),
  /** Exists in a reusable workflow, which runs all six actions with the settings of the first. */
  call: jobFile('call.json', call),
  /** The values of `run-env`, for the steps that publish what a cluster says. */
  secrets: jobFile('secrets.json', z.object({ values: z.array(z.string()) })),
  /** The hosts from which AWS has answered. */
  reached: jobFile('reached.json', z.object({ hosts: z.array(z.string()) })),
  /** When the cleanup of a cancelled job stops waiting, in milliseconds since the epoch by the runner's clock. */
  cancelled: jobFile('cancelled.json', z.object({ deadline: z.number() })),
  /** The clusters that post steps may delete: whose credentials each has, and whose post steps have begun. */
  deletions: jobFile(
    'deletions.json',
    z.object({
      callers: z.record(z.string(), z.string()),
      ended: z.array(z.string()),
      postponed: z.array(postponedDeletion),
    }),
  ),
  /** A cluster itself has failed, and not only what runs on it. */
  clusterFailed: jobFlag('cluster-failed'),
}

/** States, for a step's own post step. runtime/main.ts adds whether the step has ended by itself. */
export const states = {
  /** Missing if the step ended before it used AWS. */
  record: stepState('cluster', jobRecord),
  /** For a post step that has no credentials to read it. */
  expiry: stepState('expiry', z.string()),
  session: stepState('api-access', backgroundProcess),
  /** Only the step whose post step ends the recording has it. */
  recording: stepState('recording', recordingSchema),
  /** The directory of a verification in the background. */
  verification: stepState('verification', z.string()),
  usedCloud: stepState('local-cloud', jobCloud),
  /** The local cloud that the step has started: when, in milliseconds since the epoch, and the runner's settings before. */
  startedCloud: stepState(
    'local-cloud-process',
    z.object({ launcher: backgroundProcess, startedAt: z.number(), host: z.unknown() }),
  ),
  hasClusterStarted: stepState('local-cloud-succeeded', z.boolean()),
  /** The process of the action local-cloud. */
  simulation: stepState('pid', z.number()),
}
