import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { planTestPods } from '../../actions/verify-ha/checks/test-pods/early-test-pods.ts'
import { BACKSTOP_SECONDS } from '../../decisions/state/expiry.ts'
import { timeTag } from '../../decisions/state/tags.ts'
import { isShortSecret } from '../../decisions/values/redact-values.ts'
import { writeYaml } from '../../decisions/values/write-yaml.ts'
import { jobFiles } from '../../platform/github/job-files.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { withPath } from '../../runtime/write-fault.ts'
import { durationText } from '../../settings/stored/kept-settings.ts'
import { assertNotLatest } from '../container-images/check-images.ts'
import { findImageSources } from '../container-images/image-sources.ts'
import { configForRunner } from '../local/config-for-runner.ts'
import { readCallConfig } from './call-faults.ts'
import type { CallInputs } from './call-inputs.ts'
import { masksOf, secretsOf } from './variable-masks.ts'
import { variableWarnings } from './variable-warnings.ts'

// The job and its credentials end after 60 minutes. A job that runs into its timeout is cancelled, and diagnoses nothing.
const COMMAND_ENDS_MS = 55 * 60_000

/** Sets what the later steps of a reusable workflow need, once its inputs are valid. */
export async function prepareJob(
  call: CallInputs,
  io: ActionIo<'config' | 'logs-of' | 'deadline' | 'ttl'>,
): Promise<void> {
  const { cloud, speed, config, teardown = 'on-failure' } = call
  const { clock, env, log, output, signal, tempDirectory } = io
  prepareSecrets(call, io)
  const { written, settings } = readCallConfig(config)
  // No step of these workflows builds an image before install-cilium.
  const images = await findImageSources(settings.images ?? [], { log, signal })
  assertNotLatest(images)
  for (const source of images) source.close()
  const deadline = clock.now() + COMMAND_ENDS_MS
  output('deadline', timeTag(deadline))
  const selection = { checks: call.checks, profile: call.profile, skipChecks: call['skip-checks'] }
  const testPods = cloud === 'local' ? await planTestPods(selection, clock.now()) : undefined
  // Only cluster-local has a speed, and its cluster ends with the job.
  jobFiles.call.write(env, { deadline, teardown: speed ? 'always' : teardown, testPods })
  // A later job deletes the cluster, so provision-nodes doesn't know that it is meant to be short.
  if (teardown === 'always' && (call.ttl ?? settings.ttl) === undefined)
    output('ttl', durationText(BACKSTOP_SECONDS))
  output('logs-of', (settings['logs-of'] ?? []).join(', '))
  const { kept, leftOut } = configForRunner(written)
  if (cloud !== 'local' || !leftOut.length) return
  const path = join(tempDirectory, 'config-for-runner.yaml')
  await withPath(path, () => writeFile(path, writeYaml(kept), { mode: 0o600 }))
  log.notice(`The runner leaves out these settings of config, which only apply on AWS: ${leftOut.join(', ')}`)
  if (config) jobFiles.configCopy.tryWrite(env, { copy: path, original: config })
  output('config', path)
}

function prepareSecrets({ cloud, run, 'run-env': variables }: CallInputs, { env, log }: ActionIo): void {
  jobFiles.secrets.write(env, { values: secretsOf(variables) })
  if (!run) return
  for (const warning of variableWarnings(variables, { env, usesAws: cloud !== 'local' })) log.warning(warning)
  // The runner reads stderr first, so a mask in the command's own step may come after a line of `set -x`.
  // Short values wait for that step: a mask for `true` would drop the output that stops the cleanup after a refused call.
  for (const mask of masksOf(variables)) if (!isShortSecret(mask)) log.secret(mask)
}
