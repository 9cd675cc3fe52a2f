import type { KnownSettings, StoredSettings } from '../decisions/settings/kept-settings.ts'
import { findSetup, findSetupKey } from '../platform/aws/find-setup.ts'
import { ignoreSkipped, skipOutages } from '../platform/aws/skip-outages.ts'
import { sourceFor } from '../platform/machines/find-machines.ts'
import { UserError } from '../runtime/errors.ts'
import { settingOf } from '../runtime/next-step.ts'
import type { Context } from './context.ts'

interface Run {
  readonly stored: StoredSettings
  readonly chosen: KnownSettings
  /** Whether it creates a cluster, which has no secrets yet. */
  readonly isNew: boolean
  /** Whether the cluster is running. One in EC2 then has its roles, and `ensureProfiles` reads the boundary if it creates one after all. */
  readonly isRunning?: boolean
  /** Whether it creates no roles, and so can do without their boundary. */
  readonly keepsRoles?: boolean | undefined
}

/**
 * Adds the defaults from the stack of `setup`. Every new cluster in the stack's region gets its KMS key, and then keeps it. The permissions
 * boundary applies only if the run uses one of the stack's roles, and is not stored, because it belongs to the role of the run.
 * @throws UserError if a new cluster would go without the key although the account has, or may have, a stack
 */
export async function withSetupDefaults(
  { aws }: Pick<Context, 'aws'>,
  { stored, chosen, isNew, isRunning, keepsRoles }: Run,
): Promise<{ stored: StoredSettings; boundary?: string | undefined }> {
  const settings = { ...stored.settings, ...chosen }
  const hasRoles = keepsRoles || (isRunning && !sourceFor(stored.settings).isInvited)
  const ofRole = await (hasRoles && !isNew
    ? findSetup(skipOutages(aws, ['iam', 'sts'])).catch(ignoreSkipped)
    : findSetup(aws))
  if (!ofRole) return { stored }
  // A profile of the user's own brings its role.
  const boundary = settings['instance-profile'] ? undefined : ofRole.boundary
  if (!isNew || settings['kms-key']) return { stored, boundary }
  const { arn, otherRegion, isHidden } = await findSetupKey(aws, ofRole)
  if (arn) return { stored: { ...stored, settings: { ...stored.settings, 'kms-key': arn } }, boundary }
  if (otherRegion) throw keyInOtherRegion(otherRegion, aws.region)
  if (isHidden) throw hiddenSetupKey(`, or set ${settingOf('kms-key', 'ARN')}. Nothing was changed`)
  return { stored, boundary }
}

const keyInOtherRegion = (keyRegion: string, region: string) =>
  new UserError(
    `the KMS key from setup is in ${keyRegion}, so anyone who can read parameters in ${region} could read this cluster’s secrets`,
    {
      code: 'setup-key-elsewhere',
      hint: `Set ${settingOf('kms-key', 'ARN')} to a key in ${region}. To create one, run aws kms create-key --region ${region} --query KeyMetadata.Arn. Nothing was changed.`,
    },
  )

/** @param alternative ends the hint's sentence */
export const hiddenSetupKey = (alternative = ''): UserError =>
  new UserError(
    'these credentials may not read IAM roles, so they cannot find the KMS key from setup, which would protect the new secrets',
    {
      code: 'setup-key-unknown',
      hint: `Allow iam:ListRoles and iam:GetRole as in policies/deploy.json${alternative}.`,
    },
  )
