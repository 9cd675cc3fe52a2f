import type { OpenedContext } from '../../context/context.ts'
import type { Copy } from '../../context/copy.ts'
import { readExpiry } from '../../context/ownership.ts'
import {
  askServers,
  type RunningVersions,
  readVersions,
  withVersions,
} from '../../context/running-versions.ts'
import { names } from '../../decisions/state/names.ts'
import { readSettingsBack } from '../../features/backups/read-settings-back.ts'
import { findCopySource } from '../../features/saves/copy-source.ts'
import { predatesStoredSettings, settingsInTags } from '../../migrations/hashed-settings.ts'
import { currentAccount } from '../../platform/aws/account.ts'
import { readSecret } from '../../platform/aws/parameters.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { findApplied } from '../../platform/nodes/find-applied.ts'
import { type Intent, mayCreate, mayCreateRoles } from '../resolve/intent.ts'
import type { Observed } from '../resolve/observed.ts'
import type { Requested } from '../resolve/request.ts'
import { type KnownSettings, parseStored, type StoredSettings } from '../stored/kept-settings.ts'
import { defaults } from '../table/spec.ts'
import { type ClusterState, findCluster } from './find-cluster.ts'
import { inferSettings } from './infer-settings.ts'
import { readSetupDefaults } from './setup-defaults.ts'

/** What was observed, and what the phases need of it besides the settings. */
export interface Observation extends Observed {
  readonly copy: Copy | undefined
  readonly versions: RunningVersions | undefined
  /** Whether the run creates the cluster in EC2. */
  readonly isNew: boolean
}

/**
 * Reads all that a cluster's settings depend on. Changes nothing.
 * @throws UserError if the save of `from`, or the key of `setup`, can't be used
 */
export async function observe(
  context: OpenedContext,
  request: Requested,
  intent: Intent,
): Promise<Observation> {
  const { chosen } = request
  const cluster = await findCluster(context, mayCreateRoles(intent))
  const { nodes, progress, stored, view } = cluster
  // Agents that have outlived all servers don't prevent a restore.
  const exists = nodes.servers.length > 0 || (nodes.agents.length > 0 && !chosen['restore-from'])
  const own = await readOwnSettings(context, cluster, { chosen, exists })
  const copy = await findCopySource(context, chosen, exists ? own.current.settings : undefined)
  const current = copy && !exists ? parseStored(copy.settings) : own.current
  const isNew = mayCreate(intent) && !exists && progress === 'new' && !sourceFor(current.settings).isInvited
  const isRunning = exists && progress === 'started'
  const [versions, applied, setup, expiry, registries] = await Promise.all([
    readVersions(context, nodes, { mayLackQuorum: intent === 'recover' }),
    progress === 'started' ? askServers(context, nodes, findApplied()) : [],
    readSetupDefaults(context, { stored: current.settings, chosen, intent, isNew, isRunning }),
    request.names.includes('ttl') ? readExpiry(context, nodes, view) : undefined,
    exists || copy || request.restore?.original.sharesToken ? readRegistries(context, copy) : undefined,
  ])
  const { local, endsWithCommand = false } = currentAccount()
  return {
    cluster: { stored, view, nodes, progress, mayHaveRun: cluster.mayHaveRun, applied },
    exists,
    current,
    storage: own.storage,
    registries: registries || own.registries || '',
    expiresAt: expiry?.latest,
    rke2Version: withVersions(nodes, versions).servers[0]?.rke2Version,
    setup,
    region: context.aws.region,
    isFreeCloud: local !== undefined || endsWithCommand,
    now: context.clock.now(),
    copy,
    versions,
    isNew,
  }
}

interface OwnSettings {
  readonly current: StoredSettings
  readonly storage: Observed['storage']
  /** Set if they were read back from a server. */
  readonly registries?: string
}

/** A cluster's stored settings. If it has machines but none are stored, they come from a server or from what AWS shows. */
async function readOwnSettings(
  context: OpenedContext,
  { stored, nodes, progress, token }: ClusterState,
  { chosen, exists }: { chosen: KnownSettings; exists: boolean },
): Promise<OwnSettings> {
  const parsed = parseStored(stored)
  const isStored = stored !== undefined
  const storage = isStored ? 'stored' : 'never-stored'
  if (!exists) {
    // After a run that failed before there were machines, the next one may leave out what made it fail. Invited machines may exist already.
    const startsOver = progress === 'new' && !sourceFor(parsed.settings).isInvited
    return { current: startsOver ? parseStored() : parsed, storage }
  }
  const wereDeleted = !isStored && !predatesStoredSettings(token)
  const readBack = wereDeleted ? await readSettingsBack(context, nodes) : undefined
  if (readBack) return { current: readBack.stored, registries: readBack.registries, storage: 'read-back' }
  const hints = settingsInTags(token ?? {}, [chosen, defaults()])
  const current = await inferSettings(context, parsed, { nodes, isStored, hints })
  return { current, storage: wereDeleted ? 'deleted' : storage }
}

const readRegistries = ({ aws, spec }: OpenedContext, copy: Copy | undefined) =>
  readSecret(aws.ssm, copy ? names.saved(copy.id, 'registries') : names.registries(spec.clusterName))
