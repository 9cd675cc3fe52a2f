import { accountHint, quotaHint } from '../../decisions/failures/account-refusals.ts'
import { denialHint, denialKind } from '../../decisions/failures/denials.ts'
import { permissions } from '../../decisions/permissions/all-permissions.ts'
import { budgetHint } from '../../decisions/permissions/budget.ts'
import { PULL_REQUEST_PREFIX, setupRoleIn } from '../../decisions/permissions/repository.ts'
import { policyFilesWith } from '../../decisions/permissions/role-policy.ts'
import { messageOf, UserError } from '../../runtime/errors.ts'
import { explainTlsError } from '../../runtime/explain-tls-error.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { credentialHint } from './credential-hints.ts'
import { awsCode, credentialFault, isFullSubnet, isRetryable } from './errors.ts'
import { FOREIGN_ANSWER } from './refuse-foreign-answers.ts'

/** What to do about a failed AWS call; undefined if it is not about permissions, credentials, quotas or the region. */
export function errorHint(error: unknown, env: NodeJS.ProcessEnv = process.env): string | undefined {
  const code = awsCode(error)
  const fault = credentialFault(error)
  if (fault) return credentialHint(fault, env)
  if (code === 'OptInRequired') return optInHint((error as Error).message)
  if (proxyIn(error)) return proxyHint(error)
  if ((error as { code?: unknown }).code === 'ENOTFOUND')
    return 'aws-region: there is no such region, or this machine can’t resolve its host names. Check the spelling, and DNS or HTTPS_PROXY.'
  const ofAccount = accountHint(code, messageOf(error)) ?? quotaHint(code, messageOf(error))
  if (ofAccount) return ofAccount
  if (code === 'InvalidSubnet' && isFullSubnet(error as Error))
    return `subnet-ids: use larger subnets, or free addresses in this one (with create-vpc, use a larger vpc-cidr), and run ${thisStep()} again.`
  if (!['UnauthorizedOperation', 'AccessDenied'].includes(code)) return undefined
  return explainDenial(messageOf(error))
}

function explainDenial(message: string): string {
  const [, action] = /is not authorized to perform: ([\w-]+:\w+)/.exec(message) ?? []
  const kind = denialKind(message)
  if (kind !== 'missing' && kind !== 'explicit') return denialHint(kind, action)
  const ofSetup = budgetHint(message) ?? setupHint(action, message)
  if (ofSetup) return ofSetup
  if (kind === 'explicit') return denialHint(kind, action)
  if (!action) return 'This run’s role lacks a permission. policies/README.md lists what each action needs.'
  const files = policyFilesWith(permissions, action)
  if (!files.length) return `This run’s role lacks ${action}, which is not part of rke2-action’s policies.`
  const forReaders =
    action === 'ssm:StartSession'
      ? ' Those make it an administrator of the cluster. For somebody who may only read, see docs/team-access.md.'
      : ''
  return `This run’s role lacks ${action} for this resource. Add rke2-action’s policy to it (${files.join(', ')}).${forReaders}`
}

const proxyIn = (error: unknown) => (error as { proxy?: string } | undefined)?.proxy

function proxyHint(error: unknown): string {
  const status = (error as { $metadata?: { httpStatusCode?: number } }).$metadata?.httpStatusCode
  if (status === undefined) return 'Check the proxy’s address in HTTPS_PROXY, and that it is running.'
  if (status === 407)
    return 'The proxy requires a login. Set HTTPS_PROXY to http://USER:PASSWORD@HOST:PORT, with special characters percent-encoded.'
  return status < 500
    ? 'Allow amazonaws.com in the proxy. If this machine can reach AWS without it, add amazonaws.com to NO_PROXY.'
    : 'The proxy can’t reach AWS. Check the proxy, and the spelling of aws-region.'
}

/** The roles of `setup` have all our policies, so the advice to add one would be wrong. */
function setupHint(action: string | undefined, message: string): string | undefined {
  const role = setupRoleIn(message)
  if (!role) return undefined
  if (role === 'pull-request')
    return `The role for pull requests only works on clusters and saves whose name starts with ${PULL_REQUEST_PREFIX}, and in the regions of the stack’s parameter PullRequestRegions, by default the stack’s own. Use such a name and region. If the stack is from an earlier release, run setup and deploy it again. docs/aws-account.md lists what else needs the role for the default branch.`
  if (action === 'iam:PutRolePolicy' || action === 'iam:CreateRole')
    return 'This run’s role only creates and changes roles that have the permissions boundary and the path of its stack. Remove the inputs permissions-boundary and iam-path. For a cluster that was created without the stack, see "Clusters from before the stack" in docs/aws-account.md.'
  return 'The stack from rke2-action setup does not allow this. After an update of rke2-action, run setup and deploy the stack again. docs/aws-account.md lists what needs more.'
}

/** EC2 has the same code for a region that is not enabled, and for a Marketplace image without a subscription. */
function optInHint(message: string): string {
  if (!/marketplace/i.test(message))
    return 'aws-region: this region is not enabled for the account. Enable it (aws account enable-region --region-name REGION), or use another region. If no region works, the account is not active yet. AWS first verifies the payment method, which may take a day.'
  const [address = 'the address in the message'] = /https:\/\/\S*[^\s.,)]/.exec(message) ?? []
  return `image: this AWS Marketplace image requires a subscription. Subscribe at ${address}, or use another image.`
}

/** Explains a failed AWS call: certificate, credentials, permissions, network or outage. Returns any other error unchanged. */
export function explainError(error: unknown, operation: string): unknown {
  const explained = explainTlsError(error)
  if (explained instanceof UserError) return explained
  const reason = messageOf(error)
  const proxy = proxyIn(error)
  if (awsCode(error) === FOREIGN_ANSWER)
    return new UserError(reason, {
      code: 'aws-blocked',
      hint: proxy
        ? proxyHint(error)
        : 'A proxy or firewall blocks amazonaws.com, or this network requires a login. Check HTTPS_PROXY, HTTP_PROXY and NO_PROXY.',
      cause: error,
    })
  if (proxy)
    return new UserError(`can’t connect to AWS through the proxy ${proxy}: ${reason}`, {
      code: 'aws-unreachable',
      hint: proxyHint(error),
      cause: error,
    })
  return explainRefusal(error, operation, reason)
}

function explainRefusal(error: unknown, operation: string, reason: string): unknown {
  const hint = errorHint(error)
  if (hint) {
    const missing = credentialFault(error) === 'missing'
    return new UserError(missing ? `there are no AWS credentials: ${reason}` : reason, {
      code: missing ? 'credentials-missing' : 'aws-refused',
      hint,
      cause: error,
    })
  }
  if (!isRetryable(error)) return error
  if (isWithoutRoute(error, reason))
    return new UserError(`can’t connect to AWS: ${reason}`, {
      code: 'aws-unreachable',
      hint: 'Check this machine’s network, firewall and HTTPS_PROXY. In a private subnet it needs a NAT gateway or VPC endpoints.',
      cause: error,
    })
  return new UserError(`AWS failed to execute ${operation}: ${reason}`, {
    code: 'aws-outage',
    hint: `AWS is throttling this account, or has an outage. Run ${thisStep()} again to resume.`,
    cause: error,
  })
}

const NO_ROUTE = ['EHOSTUNREACH', 'ENETUNREACH', 'EAI_AGAIN']

const isWithoutRoute = (error: unknown, reason: string) =>
  NO_ROUTE.includes(String((error as { code?: unknown }).code)) ||
  /did not establish a connection/.test(reason)
