import { settingOf, thisStep } from '../../runtime/next-step.ts'
import { QUOTAS, type QuotaName } from '../machines/quota.ts'

/** AWS validates an account at its first launch in a region: only waiting helps (EC2 API, common client errors). */
export const isBeingVerified = (code: string): boolean => code === 'PendingVerification'

/**
 * What to do when AWS refuses something to an account because it is new, on the free plan, or held for verification; undefined for any other
 * error. AWS documents none of these messages: they are those that people report.
 */
export function accountHint(code: string, message: string): string | undefined {
  if (code === 'OperationNotPermitted' && /support creating load balancers/i.test(message))
    return `AWS blocks load balancers in many new accounts, on every plan. Open a case with AWS Support to have this lifted. Until then, set ${settingOf('balancer', 'none')}. The cluster works without a load balancer, and its API uses the address of the first server.`
  if (/^InvalidParameter/.test(code) && /not eligible for free tier/i.test(message))
    return freePlanHint(message)
  if (isBeingVerified(code)) return verificationHint()
  if (code === 'Blocked')
    return `AWS has blocked this account until its owner is verified. Open a case with AWS Support (Account, Verification), and run ${thisStep()} again when the case is closed. No permission or quota changes this.`
  return undefined
}

export const verificationHint = (): string =>
  `AWS validates new accounts, and each region that they use for the first time. Wait for the confirmation email, which usually takes minutes but can take up to 4 hours, then run ${thisStep()} again. If no email arrives, open a case with AWS Support.`

/** The only type of the free plan with the memory that a server needs. */
const LARGEST_FREE = 'm7i-flex.large'

const freePlanHint = (message: string): string =>
  /\bimage\b/i.test(message)
    ? 'The account is on AWS’s free plan, which excludes this image. Use another image, or upgrade to the paid plan (Billing and Cost Management).'
    : `The account is on AWS’s free plan, which has few instance types. Set ${settingOf('server-instance-type', LARGEST_FREE)} and ${settingOf('agent-instance-type', LARGEST_FREE)}, the only type that is large enough, or upgrade to the paid plan (Billing and Cost Management).`

/** AWS's error codes for a quota that was reached. */
const BY_CODE: Readonly<Record<string, QuotaName>> = {
  VpcLimitExceeded: QUOTAS.vpcs,
  InternetGatewayLimitExceeded: QUOTAS.gateways,
  SubnetLimitExceeded: {
    serviceCode: 'vpc',
    code: 'L-407747CB',
    name: 'subnets per VPC',
    instead: 'delete unused ones',
  },
  RouteTableLimitExceeded: {
    serviceCode: 'vpc',
    code: 'L-589F43AA',
    name: 'route tables per VPC',
    instead: 'delete unused ones',
  },
  VpcEndpointLimitExceeded: QUOTAS.interfaceEndpoints,
  SecurityGroupLimitExceeded: QUOTAS.securityGroups,
  RulesPerSecurityGroupLimitExceeded: QUOTAS.rules,
  TooManyLoadBalancers: QUOTAS.balancers,
  TooManyTargetGroups: QUOTAS.targetGroups,
}

/** IAM has one code for all of its quotas, and names the quota in the message: "Cannot exceed quota for RolesPerAccount: 1000". */
const BY_MESSAGE: readonly (readonly [RegExp, QuotaName])[] = [
  [/\bRolesPerAccount\b/, QUOTAS.roles],
  [/\bInstanceProfilesPerAccount\b/, QUOTAS.profiles],
]

/** Which quota an error is about, and what to do; undefined if it is about none of these. */
export function quotaHint(code: string, message: string): string | undefined {
  const quota =
    code === 'LimitExceeded' ? BY_MESSAGE.find(([words]) => words.test(message))?.[1] : BY_CODE[code]
  return quota && quotaReached(quota)
}

export const quotaReached = ({ name, serviceCode, code, instead }: QuotaName): string =>
  `The account has reached its quota for ${name}: request an increase in Service Quotas (${serviceCode}, ${code}), or ${instead}.`
