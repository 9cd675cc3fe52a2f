import { OWN_PATH } from '../../decisions/state/names.ts'
import { text } from '../../decisions/values/values.ts'
import { accountSettings } from '../../settings/table/account.ts'
import { machineSettings } from '../../settings/table/machines.ts'
import { LONGEST_PATH, PATH_PATTERN } from './company-rules.ts'
import { BRANCH_PATTERN, BUCKET_PATTERN, DEFAULT_BRANCH, DEFAULT_BUCKET } from './template.ts'

const whole = (pattern: string) => new RegExp(`^${pattern}$`)

/** Options of the command `setup`. */
export const setupInputs = {
  repository: text(
    /^(?!.*\.git$)\w[\w.-]*(\/[\w.-]+)+$/,
    'must be the owner and name of a repository, without .git: acme/shop',
    200,
  )
    .meta({ valueName: 'OWNER/NAME' })
    .describe('The repository that may use the roles, as OWNER/NAME. AWS is case-sensitive.'),
  'repository-id': text(
    /^\d{1,20}$/,
    'must be a number: gh api repos/OWNER/NAME --jq .id, or the project ID on gitlab.com',
  )
    .optional()
    .meta({ valueName: 'ID' })
    .describe('The repository’s id, which the roles require. Default: the deploy command asks gh, or glab.'),
  branch: text(
    whole(BRANCH_PATTERN),
    'must be the name of a branch, such as master. The roles trust no tag, environment or remote',
    200,
  )
    .transform((name) => name.replace(/^(refs\/)?heads\//, ''))
    .refine(
      (name) => !/^(HEAD$|refs\/|(remotes\/)?(origin|upstream)\/)|\.\.|\/\/|[./]$/.test(name),
      'must be the name of a branch, such as master. The roles trust no tag, environment or remote',
    )
    .optional()
    .describe(`The default branch. Default: ${DEFAULT_BRANCH}, or the stack’s current value.`),
  gitlab: text(/^[a-z0-9-]+(\.[a-z0-9-]+)+$/, 'must be a host name, such as gitlab.com', 100)
    .optional()
    .meta({ valueName: 'HOST' })
    .describe('GitLab host of the repository, such as gitlab.com. Default: the repository is on GitHub.'),
  'backup-bucket': text(
    whole(BUCKET_PATTERN),
    'must be the name of a bucket, without s3://. It may end with *',
    64,
  )
    .optional()
    .describe(
      `The S3 bucket that backups may use. It may end with *. Default: ${DEFAULT_BUCKET}, or the stack’s current value.`,
    ),
  'permissions-boundary': accountSettings['permissions-boundary'].schema
    .meta({ valueName: 'ARN' })
    .describe(
      'A permissions boundary that your company requires on every role. It takes the place of those that confine pull requests. Default: none, or the stack’s current value.',
    ),
  'iam-path': text(
    whole(`(${OWN_PATH}|${PATH_PATTERN})`),
    'must begin and end with a slash, such as /team-a/. Between slashes it may have letters, digits and _ + = . @ -, and no name that begins with rke2-',
    LONGEST_PATH,
  )
    .optional()
    .describe('The IAM path that your company requires for roles. An existing stack can’t change it.'),
  tags: accountSettings.tags.schema.describe(
    'Up to 35 tags, as key=value, for the stack and for everything that its roles create. Give them again in each update.',
  ),
  'aws-region': machineSettings['aws-region'].schema.describe(
    'AWS region of the stack and its KMS key. Default: AWS_REGION.',
  ),
}
