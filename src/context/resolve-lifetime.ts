import type { KnownSettings } from '../decisions/settings/kept-settings.ts'
import type { Settings } from '../decisions/settings/settings.ts'
import { isIsolated } from '../decisions/settings/spec.ts'
import type { ClusterView } from '../decisions/state/cluster-view.ts'
import { decideLifetime, type Lifetime } from '../decisions/state/lifetime.ts'
import type { ClusterNodes } from '../decisions/state/nodes.ts'
import { currentAccount } from '../platform/aws/account.ts'
import { sourceFor } from '../platform/machines/find-machines.ts'
import { UserError } from '../runtime/errors.ts'
import { settingOf } from '../runtime/next-step.ts'
import type { Context } from './context.ts'
import { readExpiry } from './ownership.ts'
import type { StartProgress } from './progress.ts'
import type { Requested } from './read-spec.ts'

interface FoundCluster {
  readonly nodes: ClusterNodes
  readonly view: ClusterView
  readonly progress: StartProgress
  readonly stored: KnownSettings
}

/** What a run does to the end of its cluster. Times are in milliseconds since the epoch. */
export interface LifetimeChange {
  readonly lifetime: Lifetime['outcome']
  /** The expiry that the run asks for; undefined if it stays. */
  readonly expiresAt: number | undefined
  /** The expiry before the run; undefined for a new cluster, and if the action has no input `ttl`. */
  readonly formerExpiry: number | undefined
}

/** Only an action with the input `ttl` changes the end of a cluster. */
export async function resolveLifetime(
  context: Context,
  { chosen, names, isConfirmed, isUnnamed = false }: Requested,
  { nodes, view, progress, stored }: FoundCluster,
): Promise<LifetimeChange> {
  if (!names.includes('ttl')) return { lifetime: 'unchanged', expiresAt: undefined, formerExpiry: undefined }
  const { clock, spec } = context
  const { ttl, protect }: Partial<Settings> = chosen
  const { local, endsWithCommand = false } = currentAccount()
  const { latest: formerExpiry } = await readExpiry(context, nodes, view)
  const decided = decideLifetime(
    { ttl, protect, isConfirmed },
    {
      name: spec.clusterName,
      expiresAt: formerExpiry,
      storedTtl: typeof stored['ttl'] === 'number' ? stored['ttl'] : undefined,
      hasServers: nodes.servers.length > 0,
      mayHaveData: view.hasNodes || progress !== 'new',
      isFree: !sourceFor(spec).isCharged || local !== undefined || endsWithCommand,
      isUnnamed,
      isDeletedWithJob: spec.teardown === 'always',
      isIsolated: isIsolated(spec),
    },
    clock.now(),
  )
  const expiresAt = decided.outcome === 'set' ? decided.expiresAt : undefined
  return { lifetime: decided.outcome, expiresAt, formerExpiry }
}

/** @throws UserError if the run would leave a cluster on EC2 whose end nobody has chosen */
export function assertLifetimeChosen({ changes, spec: { clusterName } }: Context): void {
  if (changes?.lifetime !== 'ttl-required') return
  if (changes.wasProtected)
    throw new UserError(`ttl is required to remove the protection of ${clusterName}`, {
      code: 'ttl-required',
      hint: `Nothing was changed. Add the time after which its machines and disks are deleted, such as ${settingOf('ttl', '30d')}.`,
    })
  throw new UserError(`ttl or protect is required, because ${clusterName} keeps running after this run`, {
    code: 'ttl-required',
    hint: `Nothing was created. Add the time after which its machines and disks are deleted, such as ${settingOf('ttl', '4h')} or ${settingOf('ttl', '30d')}. To keep it until you delete it, add ${settingOf('protect', true)}.`,
  })
}
