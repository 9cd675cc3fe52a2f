/** An error of AWS. */
export interface Refusal {
  readonly code: string
  readonly message: string
}

/** What AWS answers to accounts that are new, on the free plan, or held for verification, and what buckets refuse, word for word: by operation and code. */
export const REFUSALS = {
  'CreateLoadBalancer/OperationNotPermitted':
    'This AWS account currently does not support creating load balancers. For more information, please contact AWS Support.',
  'RunInstances/InvalidParameterCombination':
    "The specified instance type is not eligible for Free Tier. For a list of Free Tier instance types, run 'describe-instance-types' with the filter 'free-tier-eligible=true'.",
  'RunInstances/PendingVerification':
    'Your request for accessing resources in this region is being validated, and you will not be able to launch additional resources in this region until the validation is complete. We will notify you by email once your request has been validated. While normally resolved within minutes, please allow up to 4 hours for this process to complete. If the issue still persists, please let us know by writing to aws-verification@amazon.com for further assistance.',
  'RunInstances/Blocked':
    'This account is currently blocked and not recognized as a valid account. Please contact aws-verification@amazon.com if you have questions.',
  'RunInstances/OptInRequired':
    'You are not subscribed to this service. Please go to http://aws.amazon.com to subscribe.',
  'GetObject/InvalidObjectState': "The operation is not valid for the object's storage class",
  'PutObject/AccessDenied': 'Access Denied',
} as const satisfies Readonly<Record<string, string>>

type Known = keyof typeof REFUSALS

export const isKnownRefusal = (name: string): name is Known => Object.hasOwn(REFUSALS, name)

/** Whether a dry run shows an error. It checks the request and permissions, but knows nothing of a hold on the account. */
export const isSeenByDryRun = (code: string): boolean =>
  /^(Invalid|Missing|Unauthorized|Unsupported)/.test(code)
