import { join } from 'node:path'
import * as z from 'zod'
import { assertLinux, DISK_BASE, readHostSettings, startFlags } from '../../../local-cloud/client.ts'
import { runPhase } from '../../context/phase.ts'
import { DEFAULT_MINOR } from '../../decisions/rke2/default-minor.ts'
import type { SelectedCluster } from '../../entry/actions/job-cluster.ts'
import { useAccount } from '../../platform/aws/account.ts'
import { enterJobCloud, writeJobCloud } from '../../platform/github/job-cloud.ts'
import { type JobCloud, jobFiles, states } from '../../platform/github/job-files.ts'
import { readJobClusters, updateJobCluster } from '../../platform/github/job-records.ts'
import { normalText } from '../../runtime/decode-text.ts'
import type { ActionDefinition, ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { DETAIL } from '../../runtime/events.ts'
import { inputValue, NOT_GIVEN, type Parsed, parseInputs } from '../../runtime/inputs.ts'
import { readRequest } from '../../settings/read-request.ts'
import { cloudInput } from '../../settings/table/cloud-input.ts'
import { accountOf, programOfCloud, startDetachedCloud } from './detached-cloud.ts'
import { localDefaults, localFaults, unreachableMirrors } from './local-settings.ts'

/** Shortens the local cloud's simulated AWS delays, which only matter when testing programs against it. */
const SPEED = 100
/** The start includes the download of RKE2, about 1.2 GB. */
const START_SECONDS = 2_400

/**
 * Decides where a step's calls to AWS go, before anything can fail: after a step with `cloud: local`, even one with invalid inputs,
 * they never reach AWS.
 * @returns `start` if this step has to start the local cloud
 * @throws UserError if the job would use both, if its local cloud has ended, or if it has none and this action can't start one
 */
export function chooseCloud(
  { inputs, withoutName }: Pick<ActionDefinition, 'inputs' | 'withoutName'>,
  io: ActionIo<string>,
): 'aws' | 'local' | 'start' {
  // Such an action calls no cloud.
  if (!('aws-region' in inputs.shape)) return 'aws'
  // Also where it is not declared: GitHub would only warn, and the step would change the job's AWS account.
  const asked = normalText(inputValue('cloud', io.env)).trim()
  if (!('cloud' in inputs.shape)) parseInputs(z.object(cloudInput), { cloud: asked })
  if (asked === 'local' && !jobFiles.localCloud.read(io.env)) {
    if (withoutName !== 'create')
      throw new UserError(
        'cloud: local is set, but no earlier step of this job has started a cluster with it',
        {
          code: 'local-cloud-missing',
          hint: 'Nothing was changed, and AWS was not called. Set cloud: local on provision-nodes or the root action, in this job. Later steps follow it.',
        },
      )
    const [other] = readJobClusters(io.env)
    if (other) throw bothClouds(`has the cluster ${other.name} on AWS`)
    writeJobCloud(io.env)
    return 'start'
  }
  const cloud = enterJobCloud(io.env)
  if (!cloud) return 'aws'
  if (asked === 'aws') throw bothClouds('has a local cloud')
  states.usedCloud.save(io, cloud)
  io.log.info('this job has a local cloud, so this step does not use AWS')
  return 'local'
}

const bothClouds = (what: string) =>
  new UserError(`cloud: this job ${what}, and later steps could confuse the two clouds`, {
    code: 'two-clouds',
    hint: 'Nothing was created. Use a separate job for each cloud.',
  })

/**
 * Parses the inputs of an action that creates a cluster, with the local cloud's defaults.
 * @param isFirst whether the local cloud is still empty. Later steps can create what a setting names, such as a bucket
 * @throws UserError with all faults
 */
export function parseLocalInputs(
  schema: z.ZodObject,
  { values, config }: SelectedCluster,
  { env, isFirst }: { env: ActionIo['env']; isFirst: boolean },
) {
  const typed = Object.entries(values).map(([input, value]) => [input, value.trim()])
  const given = { ...config, ...Object.fromEntries(typed.filter(([, value]) => value)) }
  const exists = readJobClusters(env).some(({ name }) => name === given['cluster-name'])
  const { profile, ...ofNewCluster } = localDefaults((input) => input in given)
  const refusing = schema.superRefine(
    (_, context) => {
      for (const { input, message } of localFaults(given, { isEmpty: isFirst }))
        context.addIssue({ code: 'custom', path: [input], message })
    },
    { when: () => true },
  )
  return parseInputs(refusing, { ...values, ...(profile && { profile }), ...(!exists && ofNewCluster) })
}

/** Starts the local cloud for the rest of the job, with the release and the room that the inputs ask for. */
export async function startJobCloud<Inputs extends Parsed>(
  inputs: Inputs,
  io: ActionIo<string>,
): Promise<Inputs> {
  assertLinux()
  const { spec, requested } = readRequest(inputs.given)
  for (const warning of unreachableMirrors(spec)) io.log.warning(warning)
  const chosen = (input: 'channel-url' | 'artifact-url') => requested.chosen[input] as string | undefined
  const sources = { 'channel-url': chosen('channel-url'), 'artifact-url': chosen('artifact-url') }
  const { awsRegion: region, rke2Version: rke2 = DEFAULT_MINOR } = spec
  const planned = await (await import('./plan-local-cloud.ts')).planLocalCloud(spec, io.signal)
  io.log.scoped('local-cloud').info(`preparing RKE2 ${rke2} on this runner`)
  const before = { startedAt: io.clock.now(), host: readHostSettings() }
  const { ready, process: started } = await runPhase('local-cloud', io, (own) =>
    startDetachedCloud(
      {
        program: programOfCloud(),
        flags: startFlags({
          rke2,
          ...sources,
          ...planned,
          region,
          speed: SPEED,
          state: DISK_BASE,
          internet: true,
          'temporary-cache': !io.env['XDG_CACHE_HOME'],
        }),
        // The runner deletes this directory after the job.
        env: { XDG_CACHE_HOME: join(io.tempDirectory, 'cache'), ...io.env },
        withinSeconds: START_SECONDS,
        onSpawn: (launcher) => states.startedCloud.save(io, { launcher, ...before }),
      },
      own,
    ),
  )
  const cloud: JobCloud = { process: started, account: accountOf(ready, { sources, endsWithJob: true }) }
  states.usedCloud.save(io, cloud)
  writeJobCloud(io.env, cloud)
  updateJobCluster(io.env, spec.clusterName, { region: ready.region })
  useAccount(cloud.account)
  io.log
    .scoped('local-cloud')
    .info(ready.parts, ready.rke2 === 'real' && ready.hasHubble ? DETAIL : undefined)
  // A simulated Cilium has no Hubble, whose pods would crash for ever.
  const hubble =
    ready.hasHubble || 'hubble' in requested.chosen ? (inputs.given['hubble'] ?? NOT_GIVEN) : false
  return { ...inputs, given: { ...inputs.given, hubble } }
}
