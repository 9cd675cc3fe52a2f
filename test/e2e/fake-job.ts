import { type Job, startJob } from './job.ts'

/** A job that has logged in to the account of `startFakeCloud`. */
export const startFakeJob = ({ endpoint, accessKeyId, secretAccessKey }, env = {}, bundles?: string): Job =>
  startJob(
    {
      AWS_ENDPOINT_URL: endpoint,
      AWS_REGION: 'eu-west-1',
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: secretAccessKey,
      AWS_EC2_METADATA_DISABLED: 'true',
      ...env,
    },
    [],
    bundles,
  )
