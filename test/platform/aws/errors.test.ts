import { expect, test } from '@jest/globals'
import { awsCode, isDeleted, isNotFound, isRetryable } from '../../../src/platform/aws/errors.ts'
import { errorHint, explainError } from '../../../src/platform/aws/explain-error.ts'
import { UserError } from '../../../src/runtime/errors.ts'

const awsError = (name: string, message = 'no', more: object = {}) =>
  Object.assign(new Error(message), { name, ...more })

test.each([
  ['VpcLimitExceeded', /its quota for VPCs.*vpc, L-F678F1CE.*vpc-id/],
  ['TooManyLoadBalancersException', /network load balancers: .*L-69A177A2/],
  ['SecurityGroupLimitExceeded', /security groups: .*L-E79EC296/],
  ['OptInRequired', /aws-region: this region is not enabled for the account/],
  ['AuthFailure', /credentials are not valid.*aws-region/],
])('%s: the hint says what to change', (name, words) => {
  expect(errorHint(awsError(name))).toMatch(words)
})

test('a Marketplace image without subscription: the hint has its URL, and does not mention the region', () => {
  const address = 'https://aws.amazon.com/marketplace/pp?sku=a1b2c3'
  const message = `In order to use this AWS Marketplace product you need to accept terms and subscribe. To do so please visit ${address}`
  const hint = errorHint(awsError('OptInRequired', message))
  expect(hint).toBe(
    `image: this AWS Marketplace image requires a subscription. Subscribe at ${address}, or use another image.`,
  )
})

test('an unknown region: the hint names the input, and the error is retryable', () => {
  const error = awsError('Error', 'getaddrinfo ENOTFOUND ec2.eu-wset-1.amazonaws.com', { code: 'ENOTFOUND' })
  const explained = explainError(error, 'DescribeVpcs')
  expect(explained).toBeInstanceOf(UserError)
  expect((explained as UserError).hint).toMatch(/^aws-region: there is no such region/)
  expect(isRetryable(explained)).toBe(true)
})

test.each([
  [
    'Cannot exceed quota for RolesPerAccount: 1000',
    /its quota for IAM roles: .*\(iam, L-FE177D64\), or .*instance-profile/,
  ],
  ['Cannot exceed quota for InstanceProfilesPerAccount: 1000', /instance profiles: .*\(iam, L-6E65F664\)/],
  ['Cannot exceed quota for PoliciesPerRole: 10', undefined],
])('IAM has one code for all quotas: %s', (message, words) => {
  const hint = errorHint(awsError('LimitExceededException', message))
  if (words) expect(hint).toMatch(words)
  else expect(hint).toBeUndefined()
})

test('an outage: the message names the call, and the error is retryable', () => {
  const explained = explainError(awsError('RequestLimitExceeded', 'slow down'), 'RunInstances')
  expect(explained).toMatchObject({
    name: 'UserError',
    code: 'aws-outage',
    message: expect.stringContaining('RunInstances: slow down'),
  })
  expect(isRetryable(explained)).toBe(true)
})

test('a full subnet: the hint names the input, and the error is not retryable', () => {
  const message =
    'Not enough IP space available in subnet-1. ELB requires at least 8 free IP addresses in each subnet.'
  expect(errorHint(awsError('InvalidSubnetException', message))).toMatch(/^subnet-ids: use larger subnets/)
  expect(isNotFound(awsError('InvalidSubnetException', message))).toBe(false)
  const unknown = awsError('InvalidSubnetException', 'The subnet subnet-1 is not valid')
  expect({ unknown: isNotFound(unknown), hint: errorHint(unknown) }).toEqual({
    unknown: true,
    hint: undefined,
  })
})

test('any other error is returned unchanged', () => {
  const error = awsError('InvalidGroup.NotFound', 'there is none')
  expect(explainError(error, 'RunInstances')).toBe(error)
  expect(awsCode(explainError(awsError('VpcLimitExceeded'), 'CreateVpc'))).toBe('VpcLimitExceeded')
})

test.each([
  // ELB, with the names of the SDK and of the API.
  ['InvalidSecurityGroupException', true],
  ['InvalidSecurityGroup', true],
  ['SubnetNotFoundException', true],
  ['InvalidSubnetException', true],
  ['InvalidTargetException', true],
  ['TargetGroupNotFoundException', true],
  ['LoadBalancerNotFound', true],
  ['InvalidGroup.NotFound', true],
  ['InvalidSecurityGroupID.NotFound', true],
  ['InvalidSubnetID.NotFound', true],
  ['InvalidSubnetId.NotFound', true],
  ['NoSuchEntityException', true],
  ['InvalidParameterValue', false],
  ['InvalidSubnetID.Malformed', false],
  ['InvalidSubnet.Range', false],
  ['InvalidAMIID.NotFound', false],
  ['DuplicateTargetGroupNameException', false],
])('%s may be visible a moment later: %s', (name, known) => {
  expect(isNotFound(awsError(name))).toBe(known)
})

test('a deletion returns whether the resource is deleted', async () => {
  const codes = { notFound: 'InvalidVolume.NotFound', inUse: ['VolumeInUse', 'IncorrectState'] }
  expect(await isDeleted(Promise.resolve({}), codes)).toBe(true)
  expect(await isDeleted(Promise.reject(awsError('InvalidVolume.NotFound')), codes)).toBe(true)
  expect(await isDeleted(Promise.reject(awsError('IncorrectState')), codes)).toBe(false)
  await expect(isDeleted(Promise.reject(awsError('UnauthorizedOperation')), codes)).rejects.toThrow('no')
})

test.each([
  ['EHOSTUNREACH', 'connect EHOSTUNREACH 52.95.1.1:443'],
  ['ENETUNREACH', 'connect ENETUNREACH 52.95.1.1:443'],
  ['EAI_AGAIN', 'getaddrinfo EAI_AGAIN ec2.eu-west-1.amazonaws.com'],
])('a runner that can’t reach AWS: %s', (code, message) => {
  const explained = explainError(awsError('Error', message, { code }), 'GetCallerIdentity') as UserError
  expect(explained).toMatchObject({ code: 'aws-unreachable', message: expect.stringContaining(message) })
  expect(explained.hint).toMatch(/network.*HTTPS_PROXY.*NAT gateway or VPC endpoints/)
  expect(isRetryable(explained)).toBe(true)
})

test('if a host has several addresses, the message has the error of each', () => {
  const each = ['connect ENETUNREACH ::1', 'connect ENETUNREACH 127.0.0.1'].map((one) => new Error(one))
  const error = Object.assign(new AggregateError(each), { code: 'ENETUNREACH' })
  expect((explainError(error, 'DescribeVpcs') as Error).message).toContain(
    each.map(({ message }) => message).join(', '),
  )
})

test.each([
  'TooManyUpdates',
  'ThrottlingException',
  'RequestLimitExceeded',
  'EC2ThrottledException',
  'SlowDown',
  'PriorRequestNotComplete',
  'BandwidthLimitExceeded',
  'RequestThrottled',
])('%s may pass', (name) => {
  expect(isRetryable(awsError(name))).toBe(true)
})

test.each([
  ['ExpiredTokenException', /have expired/],
  ['RequestExpired', /have expired/],
  ['InvalidClientTokenId', /are not valid/],
  ['SignatureDoesNotMatch', /are not valid/],
])('credentials that AWS rejects: %s', (name, words) => {
  expect(errorHint(awsError(name))).toMatch(words)
})
