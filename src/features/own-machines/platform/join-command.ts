import { exportLines } from '../../../platform/nodes/quote.ts'
import body from './scripts/join-machine.sh'

interface Join {
  readonly cluster: string
  readonly region: string
  readonly activation: { readonly id: string; readonly code: string }
}

/** The script that a user runs as root on a machine, to join it to a cluster. It contains the activation code, which is a secret. */
export const joinScript = ({ cluster, region, activation }: Join): string =>
  `${exportLines({
    CLUSTER: cluster,
    REGION: region,
    ACTIVATION_ID: activation.id,
    ACTIVATION_CODE: activation.code,
  })}${body}`

/** A command that prints the script. It needs the AWS CLI and permission to read the parameter. */
export const joinCommand = (parameter: string, region: string): string =>
  `aws ssm get-parameter --region ${region} --name ${parameter} --with-decryption --query Parameter.Value --output text`
