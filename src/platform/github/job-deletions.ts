import { jobFiles, type PostponedDeletion } from './job-files.ts'
import type { Env } from './job-store.ts'

// Post steps run one after another. One that waited for a service would keep the machines of the job's other clusters running, so it
// leaves what needs that service to the last one with the same credentials. These functions never throw.

const read = (env: Env) => jobFiles.deletions.tryRead(env) ?? { callers: {}, ended: [], postponed: [] }

/** Notes that a post step may delete this cluster. @param caller the ARN of the step's identity */
export function expectDeletion(env: Env, cluster: string, caller: string): void {
  const all = read(env)
  jobFiles.deletions.tryWrite(env, { ...all, callers: { ...all.callers, [cluster]: caller } })
}

/** Called at the start of the post step that may delete this cluster. @returns whether that of another cluster follows */
export function takeTurn(env: Env, cluster: string): boolean {
  const { callers, ...all } = read(env)
  const ended = [...all.ended, cluster]
  jobFiles.deletions.tryWrite(env, { ...all, callers, ended })
  return Object.keys(callers).some((other) => !ended.includes(other) && callers[other] === callers[cluster])
}

/** @returns whether a later post step will find it */
export function postponeDeletion(env: Env, deletion: PostponedDeletion): boolean {
  const { clusterName: cluster } = deletion.record
  const all = read(env)
  if (!isPostponed(env, cluster))
    jobFiles.deletions.tryWrite(env, { ...all, postponed: [...all.postponed, deletion] })
  return isPostponed(env, cluster)
}

export const isPostponed = (env: Env, cluster: string): boolean =>
  read(env).postponed.some(({ record }) => record.clusterName === cluster)

/** Removes and returns the deletions that were left to the post step of this cluster. */
export function takePostponed(env: Env, cluster: string): PostponedDeletion[] {
  const all = read(env)
  const own = all.postponed.filter(({ record }) => all.callers[record.clusterName] === all.callers[cluster])
  if (own.length)
    jobFiles.deletions.tryWrite(env, { ...all, postponed: all.postponed.filter((one) => !own.includes(one)) })
  return own
}
