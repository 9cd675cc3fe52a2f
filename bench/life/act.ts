import { setTimeout as sleep } from 'node:timers/promises'
import * as z from 'zod'
import { ensureKubernetesClients } from '../../local-cloud/src/host/tools/kubernetes-clients.ts'
import { jobFiles } from '../../src/platform/github/job-files.ts'
import type { Job } from '../../test/e2e/job.ts'

export const CLUSTER = 'life'

const machines = z.array(z.object({ on: z.boolean() }))
const OFF_WITHIN_MS = 60_000
/** The warnings with which a step goes on in a slower way. */
const FALLBACK = /^::warning.*(slower|takes longer|\. Cause, in ).*/m

export type Act = ReturnType<typeof actIn>

/** What the steps do in a job with `cloud: local`. All of it throws if it fails. */
export function actIn(job: Job, { showsLog = true } = {}) {
  const { kubectl } = ensureKubernetesClients(() => undefined)
  /** The longest time without a line, in seconds, by action. */
  const silences: Record<string, number> = {}

  async function uses(action: string, inputs: Record<string, string> = {}) {
    let lastLineAt = performance.now()
    job.onLine = (line) => {
      silences[action] = Math.max(silences[action] ?? 0, (performance.now() - lastLineAt) / 1000)
      lastLineAt = performance.now()
      if (showsLog && !line.startsWith('::debug::')) console.error(line)
    }
    const step = await job.uses(action, { 'cluster-name': CLUSTER, ...inputs })
    if (step.exitCode !== 0) throw new Error(`${action} ended with ${step.exitCode}`)
    const fallback = FALLBACK.exec(step.log)
    if (fallback) throw new Error(`${action} took a slower way: ${fallback[0]}`)
    return step.outputs
  }

  function askCloud(path: string, ...flags: string[]) {
    const { endpoint, credentials, local } =
      jobFiles.localCloud.read({ ...job.env, RUNNER_TEMP: job.directory })?.cloud?.account ?? {}
    const login = `${credentials?.accessKeyId}:${credentials?.secretAccessKey}`
    const signature = ['--aws-sigv4', `aws:amz:${local?.region}:s3`, '--user', login]
    return job.run(
      'curl',
      '-sS',
      '--fail-with-body',
      '--noproxy',
      '*',
      ...signature,
      ...flags,
      endpoint + path,
    )
  }

  const countRunning = async () =>
    machines.parse(JSON.parse(await askCloud('/_local-cloud/machines'))).filter(({ on }) => on).length

  return {
    uses,
    silences,
    countRunning,
    kubectl: (...words: string[]) => job.run(kubectl, ...words),
    createBucket: (name: string) =>
      askCloud(`/${name}`, '-X', 'PUT', '-H', 'x-amz-content-sha256: UNSIGNED-PAYLOAD'),
    /** A machine that shuts itself down is terminated, as on AWS. */
    async loseNodes(...nodes: string[]) {
      const left = (await countRunning()) - nodes.length
      const on = nodes.join(',')
      await uses('exec', { on, run: 'systemd-run --on-active=5 poweroff' })
      for (const deadline = Date.now() + OFF_WITHIN_MS; (await countRunning()) > left; await sleep(500))
        if (Date.now() > deadline) throw new Error(`${on} did not shut down`)
    },
  }
}
