import type { KnownSettings, StoredSettings } from '../decisions/settings/kept-settings.ts'
import { findSetup } from '../platform/aws/find-setup.ts'
import type { Context } from './context.ts'

/**
 * Adds the defaults from the stack of `setup`, if the run uses one of its roles: the KMS key, which only a new cluster gets and then keeps, and the
 * permissions boundary. The boundary is not stored, because it belongs to the role of the run.
 * @param isNew whether the cluster has no secrets that machines read
 */
export async function withSetupDefaults(
  { aws, log }: Pick<Context, 'aws' | 'log'>,
  { stored, chosen, isNew }: { stored: StoredSettings; chosen: KnownSettings; isNew: boolean },
): Promise<{ stored: StoredSettings; boundary?: string | undefined }> {
  const settings = { ...stored.settings, ...chosen }
  // Nodes with a profile or a boundary of the user's own might not be allowed to use the key.
  if (settings['instance-profile']) return { stored }
  const { boundary, kmsKey } = await findSetup(aws)
  const hasOwn = settings['kms-key'] || (settings['permissions-boundary'] ?? boundary) !== boundary
  if (!kmsKey || !isNew || hasOwn) return { stored, boundary }
  const region = kmsKey.split(':')[3]
  if (region === aws.region)
    return { stored: { ...stored, settings: { ...stored.settings, 'kms-key': kmsKey } }, boundary }
  log.warning(
    `the KMS key of this role is in ${region}, so anyone who can read parameters in ${aws.region} can read the secrets of this cluster. Set kms-key to a key in ${aws.region}`,
  )
  return { stored, boundary }
}
