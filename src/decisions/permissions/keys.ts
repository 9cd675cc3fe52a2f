import { BACKUP_KEY, OWN_PATH } from '../state/names.ts'
import { EBS_KEY_USES } from './ebs-key.ts'
import { on, type Permission, type PolicyRole } from './permission.ts'

// An advanced parameter needs kms:GenerateDataKey in the place of kms:Encrypt.
const ACTIONS = ['kms:Decrypt', 'kms:Encrypt', 'kms:GenerateDataKey']

const forParameters = (name: string, why: string, role: PolicyRole = 'kms', actions = ACTIONS) =>
  on('kms:*:*:key/*', [role], why, actions, {
    StringLike: {
      'kms:ViaService': ['ssm.*.amazonaws.com', 'ssm.*.amazonaws.com.cn'],
      'kms:EncryptionContext:PARAMETER_ARN': `arn:*:ssm:*:*:parameter${name}`,
    },
  })

/** For disks, and for `kms-key`. That key works only through Parameter Store, so a role reaches no more parameters than its other policies allow. */
export const keys: readonly Permission[] = [
  ...forParameters(`${OWN_PATH}*`, 'encrypt the secrets of clusters and saves'),
  ...forParameters(BACKUP_KEY, 'encrypt the key of backups'),
  // The roles of `setup` give every cluster a key.
  ...forParameters(`${OWN_PATH}*/kubeconfig`, 'decrypt the kubeconfig', 'access', ['kms:Decrypt']),
  ...EBS_KEY_USES.flatMap(({ actions, condition }) =>
    on('kms:*:*:key/*', ['kms'], 'encrypt disks with the account’s own default key', actions, condition),
  ),
]
