import type { Context } from '../../context/context.ts'
import { reportCaller } from '../../context/open-context.ts'
import { ownership } from '../../context/ownership.ts'
import type { Phase } from '../../context/phase.ts'
import { proxySettings } from '../../decisions/network/proxy-settings.ts'
import { names } from '../../decisions/state/names.ts'
import { MACHINE_ROLES, type MachineRole } from '../../decisions/state/nodes.ts'
import { clusterTags, type Tags, tagKeys, timeTag } from '../../decisions/state/tags.ts'
import { awsCode } from '../../platform/aws/errors.ts'
import { createActivation, deleteActivation, findActivations } from '../../platform/aws/hybrid-nodes.ts'
import { deleteParameters, ensureSecret, findParameters, writeSecret } from '../../platform/aws/parameters.ts'
import { retry } from '../../platform/aws/retry.ts'
import { ec2Machines } from '../../platform/machines/ec2.ts'
import { UserError } from '../../runtime/errors.ts'
import { step, thisStep } from '../../runtime/next-step.ts'
import { pluralize } from '../../runtime/pluralize.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { ensureHybridRoles } from './ensure-hybrid-roles.ts'
import { joinCommand, joinScript, proxyScriptParts } from './machine-scripts.ts'
import { registeredMachines, wantedMachines } from './registered-machines.ts'

/** For a running cluster: the size to invite for, and the seconds that the invitation lasts. By default those of the cluster. */
export type InvitationOptions = Partial<Pick<ClusterSpec, 'servers' | 'agents' | 'ttl'>>

/**
 * Lets the user's own machines join a cluster: for each role it stores a script that registers a machine with Systems Manager.
 * The script contains the activation code, which is as good as a password, and logs of a workflow are often public. So the
 * log only has a command that reads the script from Parameter Store, where IAM controls the access.
 */
export const inviteWith = (options: InvitationOptions): Phase => ({
  name: 'invite-machines',
  async run(context) {
    const { aws, spec } = context
    assertShortRole(withPath(context, names.role(spec.clusterName, aws.region)), spec.iamPath)
    const [instances] = await Promise.all([ec2Machines.find(aws, spec.clusterName), reportCaller(context)])
    if (instances.length)
      throw new UserError(`${spec.clusterName} has EC2 instances, so your own machines can’t join it`, {
        code: 'cluster-on-ec2',
        hint: 'Choose another cluster-name.',
      })
    const owner = await ownership(context)
    const tags = clusterTags(owner)
    const registered = await registeredMachines(context)
    const roles = await ensureHybridRoles(context, { tags, hasMachines: registered.length > 0 })
    const size = { ...spec, ...options }
    const expiresAt = Math.min(owner.expiresAt, context.clock.now() + (options.ttl ?? Infinity) * 1000)
    const proxyParameters = await storeProxyScript(context, tags)
    let hasInvited = false
    for (const role of MACHINE_ROLES) {
      const wanted = wantedMachines(size)[role]
      // A machine that is offline may have been reinstalled, and has to join again.
      const joined = registered.filter((machine) => machine.role === role && machine.online)
      const missing = wanted - joined.length
      // The activation sets the IAM role and the tag of a machine, so a machine can't choose either.
      const iamRole = withPath(context, role === 'server' ? roles.server : roles.agent)
      if (missing > 0) await invite(context, { role, iamRole, missing, expiresAt, tags, proxyParameters })
      else if (wanted) context.log.info(`${pluralize(wanted, role)} already joined`)
      hasInvited ||= missing > 0
    }
    reportNextStep(context, size, hasInvited)
  },
})

/** @returns the names of its parameters; none without a proxy and a CA */
async function storeProxyScript({ aws, spec }: Context, tags: Tags): Promise<string[]> {
  const parts = spec.nodeProxy || spec.nodeCa ? proxyScriptParts(proxySettings(spec)) : []
  const description = `Script that sets up the proxy on a machine of the RKE2 cluster ${spec.clusterName}`
  const secrets = parts.map((value, at) => ({ name: names.proxyScript(spec.clusterName, at + 1), value }))
  for (const secret of secrets)
    await writeSecret(aws.ssm, { ...secret, description, tags, kmsKey: spec.kmsKey })
  return secrets.map(({ name }) => name)
}

function reportNextStep({ log, spec }: Context, size: ClusterSpec, hasInvited: boolean): void {
  const larger = (['servers', 'agents'] as const).filter((role) => size[role] > spec[role])
  if (larger.length)
    log.notice(
      `an invitation does not change the size of ${spec.clusterName}. When the machines have joined, run ${step('scale', Object.fromEntries(larger.map((role) => [role, size[role]])))}`,
    )
  else if (!hasInvited)
    log.notice(
      `no machine is missing. To add one, give the new size, as in ${step('invite-machines', { agents: spec.agents + 1 })}`,
    )
}

/** The name of the role as CreateActivation takes it: with its path, without the first slash. */
const withPath = ({ spec }: Context, role: string) => `${spec.iamPath}${role}`.slice(1)

// CreateActivation, API reference.
const LONGEST_ROLE = 64

function assertShortRole(role: string, path: string): void {
  const excess = role.length - LONGEST_ROLE
  if (excess <= 0) return
  const message = `iam-path: Systems Manager allows at most ${LONGEST_ROLE} characters for the role of your own machines, and ${role} has ${role.length}`
  throw new UserError(message, {
    code: 'role-name-too-long',
    hint: `Choose a path shorter than ${path} by ${excess}, or a shorter cluster-name. Nothing was created.`,
  })
}

interface Invitation {
  readonly role: MachineRole
  readonly iamRole: string
  readonly missing: number
  /** When the invitation ends at the latest, in milliseconds since the epoch. */
  readonly expiresAt: number
  readonly tags: Tags
  readonly proxyParameters: readonly string[]
}

/** Keeps a script that still admits enough machines, so that a second run doesn't make the first one's commands invalid. */
async function invite(context: Context, invitation: Invitation): Promise<void> {
  const { role, iamRole, missing } = invitation
  const { aws, spec, log } = context
  const { clusterName: cluster } = spec
  const parameter = names.joinScript(cluster, role)
  const activations = (await findActivations(aws.ssm, { cluster })).filter(
    (activation) => activation.tags[tagKeys.role] === role,
  )
  const stored = (await findParameters(aws.ssm, names.parameters(cluster))).includes(parameter)
  const valid = activations.find(
    (one) =>
      one.admits >= missing &&
      one.expiresAt <= invitation.expiresAt &&
      nameOf(one.iamRole) === nameOf(iamRole),
  )
  const until =
    stored && valid
      ? valid.expiresAt
      : await replaceScript(context, { ...invitation, parameter }, activations)
  log.notice(
    `${pluralize(missing, role)} can join until ${timeTag(until)}. The following command prints a script. Run that script as root on each machine:\n  ${joinCommand([...invitation.proxyParameters, parameter], aws.region)}\nOn a machine with the AWS CLI and your credentials, add: | sudo sh`,
  )
}

const nameOf = (role: string) => role.split('/').at(-1)

// An activation lasts 30 days at most (API reference, CreateActivation). An hour less, as clocks differ.
const LONGEST_MS = (30 * 24 - 1) * 3600_000

async function replaceScript(
  context: Context,
  { parameter, role, iamRole, missing, expiresAt, tags }: Invitation & { parameter: string },
  old: readonly { id: string }[],
): Promise<number> {
  const { aws, spec, log, clock } = context
  const { clusterName: cluster } = spec
  for (const { id } of old) await deleteActivation(aws.ssm, id)
  await deleteParameters(aws.ssm, [parameter])
  const until = Math.min(expiresAt, clock.now() + LONGEST_MS)
  const activation = await retry(
    {
      ...context,
      what: 'Systems Manager to recognize the role',
      withinSeconds: 60,
      next: `Run ${thisStep()} again.`,
    },
    isUnknownRole,
    () =>
      createActivation(aws.ssm, {
        role: iamRole,
        description: `${role}s of the RKE2 cluster ${cluster}`,
        limit: missing,
        expiresAt: until,
        tags: { ...tags, [tagKeys.role]: role, [tagKeys.ttlChecked]: 'true' },
      }),
  )
  log.secret(activation.code)
  await ensureSecret(aws.ssm, {
    name: parameter,
    value: joinScript({ cluster, region: aws.region, activation }),
    description: `Script that joins a ${role} of the RKE2 cluster ${cluster}`,
    tags,
    kmsKey: spec.kmsKey,
  })
  return until
}

/** IAM needs some seconds until other services know a new role (hashicorp/terraform-provider-aws#27952). */
const isUnknownRole = (error: unknown) =>
  awsCode(error) === 'Validation' && /role/i.test((error as Error).message)
