import type { Context } from '../../context/context.ts'
import { findSetup, findSetupKey } from '../../platform/aws/find-setup.ts'
import { ignoreSkipped, skipOutages } from '../../platform/aws/skip-outages.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { UserError } from '../../runtime/errors.ts'
import { settingOf } from '../../runtime/next-step.ts'
import { type Intent, mayCreateRoles } from '../resolve/intent.ts'
import type { Observed } from '../resolve/observed.ts'
import type { KnownSettings } from '../stored/kept-settings.ts'

interface Run {
  readonly stored: KnownSettings
  readonly chosen: KnownSettings
  readonly intent: Intent
  /** Whether it creates a cluster, which has no secrets yet. */
  readonly isNew: boolean
  /** Whether the cluster is running. One in EC2 then has its roles, and `ensureProfiles` reads the boundary if it creates one after all. */
  readonly isRunning: boolean
}

/**
 * Reads the defaults from the stack of `setup`. Every new cluster in the stack's region gets its KMS key, and then keeps it. The permissions
 * boundary and the path apply only if the run uses one of the stack's roles. The boundary is not stored, because it belongs to the role of the run.
 * @throws UserError if a new cluster would go without the key although the account has, or may have, a stack
 */
export async function readSetupDefaults(
  { aws }: Pick<Context, 'aws'>,
  { stored, chosen, intent, isNew, isRunning }: Run,
): Promise<Observed['setup']> {
  const settings = { ...stored, ...chosen }
  const hasRoles = !mayCreateRoles(intent) || (isRunning && !sourceFor(stored).isInvited)
  const ofRole = await (hasRoles && !isNew
    ? findSetup(skipOutages(aws, ['iam', 'sts'])).catch(ignoreSkipped)
    : findSetup(aws))
  if (!ofRole) return {}
  // A profile of the user's own brings its role.
  const boundary = settings['instance-profile'] ? undefined : ofRole.boundary
  if (!isNew) return { boundary }
  const ofRoles = { boundary, iamPath: settings['instance-profile'] ? undefined : ofRole.iamPath }
  if (settings['kms-key']) return ofRoles
  const { arn, otherRegion, isHidden } = await findSetupKey(aws, ofRole)
  if (arn) return { ...ofRoles, kmsKey: arn }
  if (otherRegion) throw keyInOtherRegion(otherRegion, aws.region)
  if (isHidden) throw hiddenSetupKey(`, or set ${settingOf('kms-key', 'ARN')}. Nothing was changed`)
  return ofRoles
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
