export interface NetworkInterface {
  id: string
  subnetId: string
  zone: string
  privateIp: string
  mac: string
  description: string
  /** Empty for a load balancer without security groups, whose traffic is not filtered. */
  groupIds: readonly string[]
  /** Set for a machine's interface. */
  instanceId: string | undefined
  /** Set for a load balancer's interface, which only ELB can detach. */
  balancerArn: string | undefined
  /** Set for the interface of a VPC endpoint, likewise. */
  endpointId?: string
}

/** A locally administered MAC address, derived from the private IP address so that it is unique. */
export function macOf(privateIp: string): string {
  const bytes = privateIp.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))
  return ['02', '00', ...bytes].join(':')
}
