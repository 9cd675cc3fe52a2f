import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import {
  DISK_BASE,
  describeCleanup,
  hostResidue,
  hostSettings,
  readHostSettings,
} from '../../../local-cloud/client.ts'
import { useAccount } from '../../platform/aws/account.ts'
import { jobFiles, states } from '../../platform/github/job-files.ts'
import { type BackgroundProcess, isRunning, lastLinesOf } from '../../runtime/background-process.ts'
import type { ActionDefinition, ActionIo, EndedStep } from '../../runtime/define-action.ts'
import { JobFailure } from '../../runtime/errors.ts'
import { EXCERPT } from '../../runtime/events.ts'
import { waitFor } from '../../runtime/wait-for.ts'
import { describeDenials } from './apparmor-denials.ts'
import { programOfCloud } from './detached-cloud.ts'

const run = promisify(execFile)

/** A cancelled job has five minutes for all of its post steps. */
const STOP_SECONDS = 90

/**
 * Runs a post step on the cloud that its main step has used, whatever later steps did. Then stops the local cloud, if that step started it.
 * @throws JobFailure if the local cloud has ended by itself
 */
export async function endOnCloud(
  post: NonNullable<ActionDefinition['post']>,
  io: ActionIo<string>,
  step: EndedStep,
): Promise<void> {
  const [cloud, started] = [states.usedCloud.get(io), states.startedCloud.get(io)]
  if (!cloud && !started) return post(io, step)
  let hasFailed = true
  try {
    if (!cloud) return
    if (!isRunning(cloud.process))
      throw new JobFailure('the local cloud ended before the job did, and the cluster with it', {
        code: 'local-cloud-ended',
      })
    useAccount(cloud.account)
    await post(io, step)
    // After a failed test on a healthy cluster, facts about the runner would only bury the cause.
    hasFailed = !states.hasClusterStarted.get(io) || jobFiles.clusterFailed.isSet(io.env)
  } finally {
    if (started) {
      const { launcher, startedAt, host } = started
      if (hasFailed) await describeHost(launcher, io)
      else if (io.env['INPUT_JOB-STATUS'] === 'failure') await reportDenials(startedAt, io)
      await stopCloud(launcher, host, io)
    }
  }
}

const KERNEL_LOG = '{ dmesg 2>/dev/null || sudo -n dmesg; }'

/** Empty if the command fails. */
const outputOf = (command: string): Promise<string> =>
  run('sh', ['-c', `exec 2>&1; ${command}`], { timeout: 10_000 }).then(
    ({ stdout }) => stdout.trimEnd(),
    () => '',
  )

/** Commands that show the runner's resources, and the kernel's reasons for killing a process. */
const HOST_FACTS = {
  'free disk': `df -h ${DISK_BASE}`,
  'free memory': 'free -m',
  'cgroup controllers': 'cat /sys/fs/cgroup/cgroup.controllers 2>/dev/null || cat /proc/cgroups',
  'the end of the kernel log': `${KERNEL_LOG} | tail -n 40`,
}

/** One collapsed group, because these facts are rarely the cause, and would bury the error. */
async function describeHost(launcher: BackgroundProcess, { log }: ActionIo): Promise<void> {
  const lines = [
    'The runner’s disk, memory and logs, in case the error names no cause',
    `the end of the local cloud’s log:\n${lastLinesOf(launcher.log)}`,
  ]
  for (const [what, command] of Object.entries(HOST_FACTS))
    lines.push(`${what}:\n${(await outputOf(command)) || '(can’t be read)'}`)
  log.scoped('local-cloud').info(lines.join('\n'), EXCERPT)
}

async function reportDenials(since: number, { log }: ActionIo<string>): Promise<void> {
  const denials = await outputOf(`${KERNEL_LOG} | grep 'apparmor="DENIED"' | tail -n 1000`)
  for (const line of describeDenials(denials, since)) log.warning(line)
}

/** The local cloud restores the host by itself, also after a kill. `clean` does so if its helper processes were killed too. */
async function stopCloud(
  launcher: BackgroundProcess,
  host: unknown,
  { clock, log }: ActionIo,
): Promise<void> {
  if (isRunning(launcher)) process.kill(launcher.pid, 'SIGTERM')
  try {
    await waitFor({
      clock,
      log,
      signal: new AbortController().signal,
      what: 'the local cloud to stop',
      withinSeconds: STOP_SECONDS,
      next: 'The next start of a local cloud deletes what it can, and a reboot deletes the rest.',
      probe: () => {
        const left = hostResidue(launcher.pid, DISK_BASE).filter((item) => item.startsWith('process'))
        return Promise.resolve(
          isRunning(launcher) || left.length ? { notYet: 'its processes are ending' } : { done: undefined },
        )
      },
    })
  } finally {
    await run(process.execPath, [programOfCloud(), 'clean', '--state', DISK_BASE])
  }
  const left = hostResidue(launcher.pid, DISK_BASE, { hasUplink: true })
  if (left.length) return log.warning(`the local cloud left these on this runner: ${left.join(', ')}`)
  const before = hostSettings.parse(host)
  log.info(describeCleanup('this runner', { before, after: readHostSettings(), hasUplink: true }))
}
