import { cutPower, restorePower } from '../aws/instance-power.ts'
import { consoleOutput, findInstances } from '../aws/instances.ts'
import type { MachineSource } from './machine-source.ts'

/** Machines that the action launches. */
export const ec2Machines: MachineSource = {
  find: async ({ ec2 }, cluster) => (await findInstances(ec2, { cluster })).flatMap(({ node }) => node ?? []),
  power: {
    cut: ({ ec2 }, id) => cutPower(ec2, id),
    restore: ({ ec2 }, id) => restorePower(ec2, id),
  },
  console: ({ ec2 }, id) => consoleOutput(ec2, id),
  hasSessions: true,
  // It needs the Session Manager plugin of the AWS CLI, and no open port.
  shellCommand: ({ instanceId }, region) => `aws ssm start-session --target ${instanceId} --region ${region}`,
}
