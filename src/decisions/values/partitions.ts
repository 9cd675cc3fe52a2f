const DEFAULT = 'amazonaws.com'

// The domain of AWS's services, by how the names of a partition's regions begin (partitions.json in the SDK).
const DOMAINS = {
  'cn-': 'amazonaws.com.cn',
  'eusc-': 'amazonaws.eu',
  'us-iso-': 'c2s.ic.gov',
  'us-isob-': 'sc2s.sgov.gov',
  'us-isof-': 'csp.hci.ic.gov',
  'eu-isoe-': 'cloud.adc-e.uk',
}

/** The domain of AWS's services in a region: `eu-west-1` → `amazonaws.com`. */
export const awsDomain = (region: string): string =>
  Object.entries(DOMAINS).find(([prefix]) => region.startsWith(prefix))?.[1] ?? DEFAULT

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
  [DEFAULT, ...Object.values(DOMAINS)].some((domain) => hostname.endsWith(`.${domain}`))
