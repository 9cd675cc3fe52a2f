// The domains of AWS's services in its partitions (partitions.json in the SDK).
const DOMAINS = [
  'amazonaws.com',
  'amazonaws.com.cn',
  'amazonaws.eu',
  'c2s.ic.gov',
  'sc2s.sgov.gov',
  'csp.hci.ic.gov',
  'cloud.adc-e.uk',
]

// IAM has one region in each partition (IAM user guide, "aws:RequestedRegion").
const GLOBAL_REGIONS = {
  'cn-': 'cn-north-1',
  'eusc-': 'eusc-de-east-1',
  'us-gov-': 'us-gov-west-1',
  'us-iso-': 'us-iso-east-1',
  'us-isob-': 'us-isob-east-1',
  'us-isof-': 'us-isof-south-1',
  'eu-isoe-': 'eu-isoe-west-1',
}

/** The region that calls of IAM go to, from a client for `region`. */
export const iamRegion = (region: string): string =>
  Object.entries(GLOBAL_REGIONS).find(([prefix]) => region.startsWith(prefix))?.[1] ?? 'us-east-1'

/** Whether a host name is one of AWS's services. */
export const isAwsHost = (hostname: string): boolean =>
  DOMAINS.some((domain) => hostname.endsWith(`.${domain}`))
