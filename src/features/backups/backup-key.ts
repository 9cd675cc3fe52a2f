import { randomBytes } from 'node:crypto'
import { posix } from 'node:path'
import type { Context, OpenedContext } from '../../context/context.ts'
import { NotListedError, retryUntilVisible } from '../../context/retry-until-visible.ts'
import { askServers } from '../../context/running-versions.ts'
import { withOptionalTags } from '../../context/with-optional-tags.ts'
import { BACKUP_KEY } from '../../decisions/state/names.ts'
import { inheritTags, userTags } from '../../decisions/state/user-tags.ts'
import { awsClients } from '../../platform/aws/clients.ts'
import { ignoreErrors } from '../../platform/aws/errors.ts'
import { findSetup, findSetupKey } from '../../platform/aws/find-setup.ts'
import { findUserTags } from '../../platform/aws/find-user-tags.ts'
import { ensureSecret, listParameters, readSecret } from '../../platform/aws/parameters.ts'
import { findRecords } from '../../platform/nodes/repair-scripts.ts'
import { hiddenSetupKey } from '../../settings/observe/setup-defaults.ts'
import type { BackupRecord } from './backup-record.ts'
import type { BackupSecrets } from './backup-secrets.ts'
import { unsealSecrets } from './seal-secrets.ts'

/** The parameter keeps its KMS key, because other clusters share it and their roles may lack this one. */
async function warnAboutDefaultKey({ aws, log }: Context): Promise<void> {
  const listed = await listParameters(aws.ssm, posix.dirname(BACKUP_KEY))
  if (listed.some(({ name, kmsKey }) => name === BACKUP_KEY && !kmsKey))
    log.warning(
      `kms-key: the parameter ${BACKUP_KEY}, which unlocks the backups, was created earlier and is still encrypted with aws/ssm. To change its key, see policies/nodes.md`,
    )
}

/** A cluster that is older than the stack has no KMS key, but all later ones share the parameter. */
async function findKeyOfStack({ aws }: Context): Promise<string | undefined> {
  const { arn, isHidden } = await findSetupKey(aws, await findSetup(aws))
  if (isHidden) throw hiddenSetupKey()
  return arn
}

/** Reads or creates the key of the backups. If two runs create it at once, both get the same key. */
export const ensureKey = (context: Context): Promise<string> =>
  retryUntilVisible(context, BACKUP_KEY, async () => {
    const { aws, log, spec } = context
    const key = await readSecret(aws.ssm, BACKUP_KEY)
    if (key && spec.kmsKey) await warnAboutDefaultKey(context)
    if (key) return key
    const description = 'Decrypts the tokens in backups of rke2-action. Without it they cannot be restored.'
    const value = randomBytes(32).toString('hex')
    const kmsKey = spec.kmsKey ?? (await findKeyOfStack(context))
    // Without our own tags, no deletion of a cluster finds it.
    const tags = inheritTags(await findUserTags(aws, spec.clusterName), userTags(spec.tags))
    const isCreated = await withOptionalTags(context, { what: BACKUP_KEY, tags }, (own) =>
      ensureSecret(aws.ssm, { name: BACKUP_KEY, value, description, tags: own, kmsKey }),
    )
    if (!isCreated) throw new NotListedError()
    log.notice(
      `created the parameter ${BACKUP_KEY}, which a restore needs. It is not deleted with the cluster. Keep a copy outside this account`,
    )
    return value
  })

/** Whether a server puts secrets into backups that the key no longer opens, as it was deleted or replaced. @throws if the role may not read the key */
export async function isKeyLost(context: Context): Promise<boolean> {
  const [key = '', records] = await Promise.all([
    readSecret(context.aws.ssm, BACKUP_KEY),
    context.nodes().then((nodes) => askServers(context, nodes, findRecords())),
  ])
  return records.some(({ sealed }) => sealed && !unsealSecrets(key, sealed))
}

/** A role that only verifies may not read the key, which opens every backup. It can still see whether the key exists. */
export async function checkKey(context: Context): Promise<'present' | 'lost' | 'unknown'> {
  const isLost = await ignoreErrors(DENIED, isKeyLost(context))
  if (isLost !== undefined) return isLost ? 'lost' : 'present'
  const listed = await ignoreErrors(DENIED, listParameters(context.aws.ssm, posix.dirname(BACKUP_KEY)))
  if (!listed) return 'unknown'
  return listed.some(({ name }) => name === BACKUP_KEY) ? 'present' : 'lost'
}

const DENIED = ['AccessDenied', 'AccessDeniedException']

/** The secrets of a backup; undefined without their key. A copy of the key in this region comes first: the original's region may be down. */
export async function unsealRecord(
  context: OpenedContext,
  { region, sealed }: BackupRecord,
): Promise<BackupSecrets | undefined> {
  const open = async ({ ssm }: Context['aws']) =>
    unsealSecrets((await readSecret(ssm, BACKUP_KEY)) ?? '', sealed)
  const here = await open(context.aws)
  return here || region === context.aws.region || context.spec.restoreTokenFile
    ? here
    : open(awsClients(region, { ...context, timeout: context.spec.timeout }))
}
