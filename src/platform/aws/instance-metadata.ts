import { type EC2Client, ModifyInstanceMetadataOptionsCommand } from '@aws-sdk/client-ec2'

/** Works on a running or a stopped instance, and leaves its other metadata options as they are. */
export async function setHopLimit(ec2: EC2Client, InstanceId: string, hops: number): Promise<void> {
  await ec2.send(new ModifyInstanceMetadataOptionsCommand({ InstanceId, HttpPutResponseHopLimit: hops }))
}
