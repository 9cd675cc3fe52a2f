import { clusterNodes } from '../decisions/state/nodes.ts'
import { optional } from '../platform/aws/call-options.ts'
import { type AwsClients, awsClients } from '../platform/aws/clients.ts'
import { currentCloud } from '../platform/aws/cloud.ts'
import { credentialHint, regionHint } from '../platform/aws/credential-hints.ts'
import { callerIdentity, instanceOf } from '../platform/aws/identity.ts'
import { outagesOfRun, TIMEOUT_SECONDS } from '../platform/aws/outages.ts'
import { ignoreSkipped, skipOutages } from '../platform/aws/skip-outages.ts'
import { findNlb } from '../platform/balancer/find-balancer.ts'
import { runIdentity } from '../platform/github/run-identity.ts'
import { ec2Machines } from '../platform/machines/ec2.ts'
import { findBalancer, findMachines } from '../platform/machines/find-machines.ts'
import { ssmRunner } from '../platform/nodes/ssm-runner.ts'
import type { Clock } from '../runtime/clock.ts'
import type { ActionIo } from '../runtime/define-action.ts'
import { UserError } from '../runtime/errors.ts'
import { DETAIL, OUTCOME } from '../runtime/events.ts'
import { shareCalls } from '../runtime/share-calls.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'
import type { ClusterRef, Context } from './context.ts'

export type ContextIo = Pick<ActionIo, 'log' | 'clock' | 'signal' | 'env'>

/** The region of the input `aws-region`, or of the job. @throws UserError when neither is set */
export function regionOf(input: string | undefined, env: ActionIo['env']): string {
  const localRegion = currentCloud().region
  if (localRegion && input && input !== localRegion)
    throw new UserError(`aws-region: the local cloud has only the region ${localRegion}`, {
      code: 'region-unavailable',
      hint: 'Remove aws-region.',
    })
  const region = input ?? localRegion ?? env['AWS_REGION'] ?? env['AWS_DEFAULT_REGION']
  if (region) return region
  throw new UserError('aws-region: no region is set', { code: 'region-missing', hint: regionHint(env) })
}

/** The context of an operation that needs no cluster's settings. @param region the input `aws-region` */
export function openAccount(
  region: string | undefined,
  io: ContextIo,
  { timeout = TIMEOUT_SECONDS, pacesAll = false }: { timeout?: number | undefined; pacesAll?: boolean } = {},
) {
  const { log, signal, env } = io
  const outages = outagesOfRun(io)
  const clock: Clock = {
    ...io.clock,
    outageMs: () => outages.waitedMs(),
    secondsLeft: () => outages.secondsLeft(),
  }
  const aws = awsClients(regionOf(region, env), { clock, log, signal, timeout, outages, pacesAll })
  return { aws, run: runIdentity(env), clock, log, signal }
}

type ContextSettings = ClusterRef & Partial<Pick<ClusterSpec, 'awsRegion' | 'timeout'>>

/** The context of a spec, with clients for AWS and the nodes. */
export function openContext<Spec extends ContextSettings>(spec: Spec, io: ContextIo): Context<Spec> {
  const account = openAccount(spec.awsRegion, io, { timeout: spec.timeout })
  const { aws, clock, signal } = account
  return {
    ...account,
    spec,
    runner: ssmRunner({ ssm: aws.ssm, clock, signal, timeout: spec.timeout }),
    env: io.env,
    ...lookUpCluster(aws, spec.clusterName),
  }
}

/**
 * Finds a cluster's machines and its load balancer. Phases and checks that ask at the same time share their calls.
 * @param isInEc2 spares the search for the user's own machines
 * @param lacksNlb whether the settings rule out a network load balancer, so that its service is not worth waiting for
 */
export function lookUpCluster(
  aws: AwsClients,
  cluster: string,
  { isInEc2 = false, lacksNlb = false } = {},
): Pick<Context, 'nodes' | 'balancer'> {
  const nodes = shareCalls(async () =>
    clusterNodes(await (isInEc2 ? ec2Machines.find : findMachines)(aws, cluster)),
  )
  const nlb = () =>
    lacksNlb ? findNlb(skipOutages(aws, ['elb']), cluster).catch(ignoreSkipped) : findNlb(aws, cluster)
  const balancer = shareCalls(() => (isInEc2 ? nlb() : findBalancer(aws, cluster, nlb)))
  return { nodes: () => nodes(aws), balancer: () => balancer(aws) }
}

/** Where a cluster is, for the ARNs in policies. */
export async function clusterPlace({ aws, spec }: Pick<Context, 'aws' | 'spec'>) {
  const { account, partition } = await callerIdentity(aws.sts)
  return { cluster: spec.clusterName, region: aws.region, account, partition }
}

/** Logs the AWS identity of the run, before it changes anything. @throws UserError when AWS rejects the credentials */
export async function reportCaller(
  { aws, log }: Pick<Context, 'aws' | 'log'>,
  event = DETAIL,
): Promise<void> {
  const identity = await callerIdentity(aws.sts)
  const instance = instanceOf(identity)
  log.info(`AWS account ${identity.account} in ${aws.region}, as ${identity.arn}`, event)
  if (instance !== undefined)
    log.warning(
      `no AWS credentials are set, so this run uses the role of this machine, ${instance}: ${identity.arn}. To use another role: ${credentialHint('missing', process.env)}`,
    )
}

/** Names the account and the region for a person who is about to delete something. Never throws, and waits for no outage. */
export const describeAccount = (aws: AwsClients): Promise<string> =>
  callerIdentity(optional(aws.sts)).then(
    ({ account }) => `AWS account ${account} in ${aws.region}`,
    () => `an unknown AWS account in ${aws.region}`,
  )

/** Logs what `describeAccount` says. */
export const reportAccount = async ({ aws, log }: Pick<Context, 'aws' | 'log'>): Promise<void> =>
  log.info(await describeAccount(aws), OUTCOME)
