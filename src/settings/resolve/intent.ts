/**
 * What a run is for. It decides what the run requires of the cluster.
 * - `apply`: creates or repairs it, and carries out every change of its settings, as `up` does.
 * - `create`: only creates or repairs it, as provision-nodes and invite-machines do.
 * - `continue`: one of the four actions that follow provision-nodes.
 * - `use`: works on it without changing its machines, as `backup` and `load` do. The jobs of one run may all do that.
 *
 * The others are the operations of those names.
 */
export type Intent =
  'apply' | 'create' | 'continue' | 'use' | 'bake' | 'save' | 'scale' | 'upgrade' | 'recover'

export const mayCreate = (intent: Intent): boolean => ['apply', 'create', 'continue', 'bake'].includes(intent)

/** An earlier `save` may have been interrupted while it deleted the cluster. */
export const needsCluster = (intent: Intent): boolean => !mayCreate(intent) && intent !== 'save'

/** The other runs can do without IAM. */
export const mayCreateRoles = (intent: Intent): boolean =>
  ['apply', 'create', 'bake', 'scale', 'recover'].includes(intent)

/** The other runs refuse a cluster whose machines have lost their role. */
export const repairsRoles = (intent: Intent): boolean => ['apply', 'create', 'recover'].includes(intent)

/** The other runs produce something else, such as a backup or an image, and their outputs describe that. */
export const changesCluster = (intent: Intent): boolean => !['use', 'bake', 'save'].includes(intent)

/** The other runs leave a setting pending if it needs a restart of RKE2. */
export const restartsNodes = (intent: Intent): boolean => ['apply', 'upgrade'].includes(intent)
