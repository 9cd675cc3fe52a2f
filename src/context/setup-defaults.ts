import type { KnownSettings, StoredSettings } from '../decisions/settings/kept-settings.ts'
import { findSetup, findSetupKey } from '../platform/aws/find-setup.ts'
import type { Context } from './context.ts'

/**
 * Adds the defaults from the stack of `setup`. Every new cluster in the stack's region gets its KMS key, and then keeps it. The permissions
 * boundary applies only if the run uses one of the stack's roles, and is not stored, because it belongs to the role of the run.
 * @param isNew whether the cluster has no secrets that machines read
 */
export async function withSetupDefaults(
  { aws, log }: Pick<Context, 'aws' | 'log'>,
  { stored, chosen, isNew }: { stored: StoredSettings; chosen: KnownSettings; isNew: boolean },
): Promise<{ stored: StoredSettings; boundary?: string | undefined }> {
  const settings = { ...stored.settings, ...chosen }
  const ofRole = await findSetup(aws)
  // A profile of the user's own brings its role.
  const boundary = settings['instance-profile'] ? undefined : ofRole.boundary
  if (!isNew || settings['kms-key']) return { stored, boundary }
  const kmsKey = await findSetupKey(aws, ofRole)
  if (kmsKey) return { stored: { ...stored, settings: { ...stored.settings, 'kms-key': kmsKey } }, boundary }
  if (ofRole.kmsKey)
    log.warning(
      `the KMS key of this role is in ${ofRole.kmsKey.split(':')[3]}, so anyone who can read parameters in ${aws.region} can read the secrets of this cluster. Set kms-key to a key in ${aws.region}`,
    )
  return { stored, boundary }
}
