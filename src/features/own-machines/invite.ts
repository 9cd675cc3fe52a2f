import type { Context, OpenedContext } from '../../context/context.ts'
import { readProgress } from '../../context/progress.ts'
import type { Operation, Plan } from '../../operations/operation.ts'
import { holdOnFailure } from '../../phases/lifetime/hold.ts'
import { readSettings } from '../../platform/aws/settings.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import type { Parsed } from '../../runtime/inputs.ts'
import { step } from '../../runtime/next-step.ts'
import type { Requested } from '../../settings/resolve/request.ts'
import { storeSettings } from '../../settings/store-settings.ts'
import { parseSettings } from '../../settings/stored/kept-settings.ts'
import { settingsError } from '../../settings/table/settings.ts'
import { type InvitationOptions, inviteWith } from './invite-machines.ts'

type InvitePlan = Plan & { readonly options: InvitationOptions }

/** In a cluster that has servers, or has lost them, these describe the invitation. Only `scale` and `up` change the size and the expiry. */
const OF_INVITATION = ['servers', 'agents', 'ttl', 'protect']

/** Lets the user's own machines join a cluster. */
export const invite: Operation<Parsed, InvitePlan> = {
  name: 'invite-machines',
  intent: 'create',
  finishes: ['creation'],
  tolerates: ['restore', 'removal', 'drill', 'settings'],
  isShort: () => true,
  prepare,
  async plan(_context, _inputs, { invitation = {} }) {
    return { steps: [], options: invitation }
  },
  work: ({ options }) => ({
    phases: [inviteWith(options), warnWithoutKey, storeSettings],
    onFailure: holdOnFailure,
  }),
}

async function prepare(context: OpenedContext, requested: Requested): Promise<Requested> {
  const { aws, spec, nodes, log } = context
  const { chosen } = requested
  if ('machines' in chosen && !sourceFor(chosen).isInvited)
    throw settingsError([
      { input: 'machines', message: 'an invitation is for your own machines. Set it to own, or remove it' },
    ])
  if (spec.teardown !== 'never')
    log.notice(
      `teardown: ${spec.teardown} does not apply to an invitation, only to the step that creates the cluster`,
    )
  if (!(await nodes()).servers.length && (await readProgress(context)) === 'new') {
    const stored = parseSettings((await readSettings(aws.ssm, spec.clusterName)) ?? '{}')
    const isOwn = sourceFor(chosen).isInvited || (sourceFor(stored).isInvited && !('topology' in chosen))
    // Otherwise `up` would launch machines in EC2.
    return isOwn ? requested : { ...requested, chosen: { ...chosen, machines: 'own' } }
  }
  const part = (isOfInvitation: boolean) =>
    Object.fromEntries(
      Object.entries(chosen).filter(([name]) => OF_INVITATION.includes(name) === isOfInvitation),
    )
  return { ...requested, chosen: part(false), invitation: part(true) }
}

/** Warns now, because the machines would notice the missing key only after they have joined. */
async function warnWithoutKey({ spec, log }: Context): Promise<void> {
  if (spec.mesh !== 'tailscale' || spec.tailscaleKey) return
  log.warning(
    `machines that are not in your tailnet yet need an auth key. Store the key in Parameter Store and run ${step('invite-machines', { 'tailscale-key': '/edge/tailscale-key' })}`,
  )
}
