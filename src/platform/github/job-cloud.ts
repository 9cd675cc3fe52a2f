import { isRunning, lastLinesOf } from '../../runtime/background-process.ts'
import { UserError } from '../../runtime/errors.ts'
import { useAccount } from '../aws/account.ts'
import { type JobCloud, jobFiles } from './job-files.ts'
import { type Env, jobDirectory } from './job-store.ts'

/**
 * From now on, no step or command of this job reaches AWS. The file is never deleted.
 * @throws UserError outside of a job, or if the file can't be written
 */
export function writeJobCloud(env: Env, cloud?: JobCloud): void {
  if (!jobDirectory(env))
    throw new UserError('cloud: local only works in a GitHub job, which stops the local cloud when it ends', {
      code: 'local-cloud-outside-job',
      hint: 'Outside of GitHub, use rke2-action local --keep --rke2.',
    })
  jobFiles.localCloud.write(env, { cloud })
}

/** Points this process at the job's local cloud, if there is one. @throws UserError if the local cloud did not start, or has ended */
export function enterJobCloud(env: Env): JobCloud | undefined {
  const found = jobFiles.localCloud.read(env)
  if (!found) return undefined
  const { cloud } = found
  const hint = 'Nothing was changed. After a step with cloud: local, rke2-action never uses AWS in that job.'
  if (!cloud)
    throw new UserError('the local cloud of this job did not start', {
      code: 'local-cloud-not-started',
      hint,
    })
  if (!isRunning(cloud.process))
    throw new UserError(`the local cloud of this job has ended:\n${lastLinesOf(cloud.process.log)}`, {
      code: 'local-cloud-ended',
      hint,
    })
  useAccount(cloud.account)
  return cloud
}
