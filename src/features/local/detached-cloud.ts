import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { parseReady, type Ready } from '../../../local-cloud/client.ts'
import type { Account } from '../../platform/aws/account.ts'
import type { BackgroundProcess } from '../../runtime/background-process.ts'
import { steadyNow } from '../../runtime/clock.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { programInDist, startInBackground } from '../../runtime/start-in-background.ts'

/** The log is polled often, because the step waits for nothing else, and reading a file costs nothing. */
const POLL_MS = 50

export const programOfCloud = () => programInDist('local-cloud')

const ROOT_HINT = `Let the runner’s user use sudo without a password, as on GitHub’s runners. As that user:
  echo "$USER ALL=(ALL) NOPASSWD: ALL" | sudo tee /etc/sudoers.d/runner`

export interface DetachedStart {
  program: string
  flags: readonly string[]
  env?: NodeJS.ProcessEnv
  withinSeconds: number
  /** Called before the wait, so that a post step can stop a cloud that is still starting. */
  onSpawn(started: BackgroundProcess): void
}

/**
 * Starts the local cloud in a process that keeps running after this step, and logs its output until it is ready.
 * @throws UserError with its last lines if it ends, or is not ready in time
 */
export async function startDetachedCloud(
  { program, flags, env = process.env, withinSeconds, onSpawn }: DetachedStart,
  { clock, log, signal, tempDirectory }: ActionIo,
): Promise<{ ready: Ready; process: BackgroundProcess }> {
  const file = join(tempDirectory, 'local-cloud.log')
  const args = ['start', '--root-hint', ROOT_HINT, ...flags]
  const { child, started } = await startInBackground({ program, args, env, log: file })
  onSpawn(started)
  for (const deadline = steadyNow(clock) + withinSeconds * 1000; ; await clock.sleep(POLL_MS, signal)) {
    const hasEnded = (child.exitCode ?? child.signalCode) !== null
    const lines = (await readFile(file, 'utf8')).trimEnd().split('\n')
    const ready = lines.map(parseReady).find((line) => line !== undefined)
    if (ready) {
      reportWarnings(lines, log)
      return { ready, process: started }
    }
    if (hasEnded || steadyNow(clock) > deadline)
      throw new UserError(
        `the local cloud did not start${hasEnded ? '' : ` within ${withinSeconds} s`}:\n${lines.slice(-12).join('\n')}`,
        { code: 'local-cloud-not-started', hint: `The full log is in ${file}.` },
      )
    log.waiting('the local cloud', lines.at(-1) || 'starting')
  }
}

function reportWarnings(lines: readonly string[], log: ActionIo['log']): void {
  for (const line of lines) if (line.startsWith('warning: ')) log.warning(line.slice('warning: '.length))
}

type Local = NonNullable<Account['local']>

/** The account of a local cloud with a real RKE2. */
export const accountOf = (ready: Ready, more: Pick<Local, 'sources' | 'endsWithJob'>): Account => ({
  endpoint: ready.endpoint,
  credentials: { accessKeyId: ready.accessKeyId, secretAccessKey: ready.secretAccessKey },
  local: {
    region: ready.region,
    mirror: { 'channel-url': ready.channelUrl, 'artifact-url': ready.artifactUrl },
    isPreinstalled: ready.isPreinstalled,
    ...more,
  },
})
