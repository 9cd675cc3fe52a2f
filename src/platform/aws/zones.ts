import { DescribeAvailabilityZonesCommand, type EC2Client } from '@aws-sdk/client-ec2'

/** The Availability Zones of the region, without Local Zones and zones that need an opt-in. */
export async function findZones(ec2: EC2Client): Promise<string[]> {
  const Filters = [
    { Name: 'state', Values: ['available'] },
    { Name: 'zone-type', Values: ['availability-zone'] },
    { Name: 'opt-in-status', Values: ['opt-in-not-required'] },
  ]
  const { AvailabilityZones = [] } = await ec2.send(new DescribeAvailabilityZonesCommand({ Filters }))
  return AvailabilityZones.flatMap(({ ZoneName }) => ZoneName ?? [])
}
