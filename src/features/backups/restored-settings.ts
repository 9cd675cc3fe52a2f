import { entries, type InputName } from '../../decisions/settings/inputs.ts'
import { type KnownSettings, parseSettings } from '../../decisions/settings/kept-settings.ts'
import type { Settings } from '../../decisions/settings/settings.ts'
import { defaults } from '../../decisions/settings/spec.ts'
import { chosenMachines } from '../../decisions/settings/topology.ts'
import { withoutBucket } from '../../decisions/settings/without-bucket.ts'
import { BACKSTOP_SECONDS } from '../../decisions/state/expiry.ts'
import type { BackupSecrets } from './backup-secrets.ts'
import type { BackupSnapshot } from './restore-faults.ts'

const OF_CONTROL_PLANE: readonly InputName[] = [
  'servers',
  'artifact-url',
  'server-instance-type',
  'volume-size',
  'node-setup',
  'rke2-config',
  'rke2-server-config',
  'audit-policy',
  'pod-security',
  'hubble',
  'wireguard',
  'cilium-values',
]
const OF_WORKLOADS: readonly InputName[] = [
  'agents',
  'node-groups',
  'agent-instance-type',
  'rke2-agent-config',
  'server-labels',
  'server-taints',
  'agent-labels',
  'agent-taints',
  'storage',
  'cloud-provider',
  'ports-between-nodes',
  'registries',
]

/**
 * The settings of a restored cluster: the user's, then those of the original. The original's location, access rules and backup destination are not inherited.
 * @param target the name of the new cluster, the stored settings of a lost one that it replaces, and whether that one has run
 */
export function restoredSettings(
  { place, content, record }: Pick<BackupSnapshot, 'place' | 'content' | 'record'>,
  { settings, registries, isProtected }: Omit<BackupSecrets, 'token'>,
  chosen: Partial<Settings>,
  target: { name: string; lost: KnownSettings; hasRun: boolean },
): KnownSettings {
  const isolate = chosen.isolate ?? true
  const original = withoutBucket({ ...parseSettings(settings), registries })
  const { machines } = chosenMachines(chosen)
  const replaced = 'agents' in chosen || 'node-groups' in chosen ? ['agents', 'node-groups'] : []
  const inherited = [...OF_CONTROL_PLANE, ...(isolate ? [] : OF_WORKLOADS)].filter(
    (name) =>
      original[name] !== undefined &&
      !replaced.includes(name) &&
      (entries[name].only?.machines ?? machines) === machines,
  )
  const isReplacement = !isolate && record?.cluster === target.name
  // The tags of a lost cluster's remaining resources are more recent than its snapshot.
  const inheritsProtection = isReplacement && isProtected && !target.hasRun && chosen.teardown !== 'always'
  // Settings that delete. A lower number is not inherited, as the user may have raised it since the snapshot.
  const lowest = {
    ...(!isolate && { 'backup-keep': target.lost['backup-keep'] ?? defaults()['backup-keep'] }),
    ...(isReplacement && !isProtected && !('ttl' in target.lost) && { ttl: BACKSTOP_SECONDS }),
  }
  const raised = Object.entries(lowest).flatMap(([name, value]) =>
    Number(original[name]) > Number(value) ? name : [],
  )
  return {
    ...Object.fromEntries([...inherited, ...raised].map((name) => [name, original[name]])),
    ...(inheritsProtection && { protect: true }),
    ...(isolate && { agents: 0, 'create-vpc': true }),
    ...chosen,
    ...content.ranges,
    'rke2-version': content.rke2Version,
    // A lost cluster of this name may have been a copy.
    from: undefined,
    'restore-from': place,
    isolate,
  }
}
