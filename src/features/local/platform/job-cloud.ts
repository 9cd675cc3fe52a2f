import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { account, useAccount } from '../../../platform/aws/account.ts'
import { type Env, jobDirectory, jobOf } from '../../../platform/github/job-files.ts'
import { backgroundProcess, isRunning, lastLinesOf } from '../../../runtime/background-process.ts'
import { UserError } from '../../../runtime/errors.ts'
import { parseJson } from '../../../runtime/parse-json.ts'
import { writeFault } from '../../../runtime/write-fault.ts'

export const jobCloud = z.object({ process: backgroundProcess, account })
/** The local cloud that a step with `cloud: local` has started. */
export type JobCloud = z.output<typeof jobCloud>

const cloudFile = z.object({ job: z.string(), cloud: jobCloud.optional() })

const fileOf = (directory: string) => join(directory, 'local-cloud.json')

/**
 * Whether a step of this job has asked for the local cloud. `cloud` is missing if the local cloud did not start.
 * @throws Error if the file can't be read: unknown must not mean AWS
 */
export function readJobCloud(env: Env): { cloud?: JobCloud | undefined } | undefined {
  const directory = jobDirectory(env)
  if (!directory || !existsSync(fileOf(directory))) return undefined
  const found = cloudFile.parse(parseJson(readFileSync(fileOf(directory), 'utf8')))
  return found.job === jobOf(env) ? found : undefined
}

/**
 * From now on, no step or command of this job reaches AWS. The file is never deleted.
 * @throws UserError outside of a job, or if the file can't be written
 */
export function writeJobCloud(env: Env, cloud?: JobCloud): void {
  const directory = jobDirectory(env)
  if (!directory)
    throw new UserError('cloud: local only works in a GitHub job, which stops the local cloud when it ends', {
      code: 'local-cloud-outside-job',
      hint: 'Outside of GitHub, use rke2-action local --keep --rke2.',
    })
  const file = fileOf(directory)
  try {
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(`${file}.part`, JSON.stringify({ job: jobOf(env), cloud }), { mode: 0o600 })
    renameSync(`${file}.part`, file)
  } catch (error) {
    throw writeFault(file, error)
  }
}

/** Points this process at the job's local cloud, if there is one. @throws UserError if the local cloud did not start, or has ended */
export function enterJobCloud(env: Env): JobCloud | undefined {
  const found = readJobCloud(env)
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
