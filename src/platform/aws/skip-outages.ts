import type { Log } from '../../runtime/log.ts'
import { shareCalls } from '../../runtime/share-calls.ts'
import { withCallOptions } from './call-options.ts'
import type { AwsClients } from './clients.ts'
import { findInstances } from './instances.ts'
import { isSkipped } from './outages.ts'

export type Service = 'elb' | 'iam' | 's3' | 'ssm' | 'sts'

/**
 * Clients whose calls fail once one of these services has been down for half a minute while EC2 works. Unlike an optional call, they wait
 * out throttling, and an outage of all of AWS or of the network.
 * @param probe asks EC2, and says whether the run may go on
 */
export function skipOutages(
  aws: AwsClients,
  services: readonly Service[],
  probe: (aws: AwsClients) => Promise<boolean> = ({ ec2 }) => findInstances(ec2, {}).then(() => true),
): AwsClients {
  const ask = shareCalls(probe)
  const maySkip = () => ask(aws).catch(() => false)
  const skipping = <Client extends object>(service: Service, client: Client) =>
    services.includes(service) ? withCallOptions(client, { maySkip }) : client
  return {
    ...aws,
    elb: skipping('elb', aws.elb),
    classicElb: skipping('elb', aws.classicElb),
    iam: skipping('iam', aws.iam),
    ssm: skipping('ssm', aws.ssm),
    sts: skipping('sts', aws.sts),
    ...(services.includes('s3') && { maySkipS3: maySkip }),
  }
}

/** For `catch`. The run has already warned that the service is down. Throws any other error. */
export function ignoreSkipped(error: unknown): undefined {
  if (!isSkipped(error)) throw error
}

/** As `ignoreSkipped`, with a warning about what the run does without. */
export const warnIfSkipped =
  (log: Pick<Log, 'warning'>, consequence: string) =>
  (error: unknown): undefined => {
    ignoreSkipped(error)
    log.warning(consequence)
  }
