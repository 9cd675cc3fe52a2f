import type { ResolvedContext } from '../../context/context.ts'
import { findReadyServer } from '../../phases/nodes/ready-server.ts'
import { addonChecksums, updateManifest, withdrawManifests } from '../../platform/nodes/manifest-scripts.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { describeFailure } from '../../platform/nodes/outcome.ts'
import { UserError } from '../../runtime/errors.ts'
import { thisStep } from '../../runtime/next-step.ts'
import { addonOf, checksumOf } from '../../settings/values/manifests.ts'

/**
 * Applies the files of `manifests` that a running cluster doesn't have in this form. An unchanged file is not applied again, so what was
 * changed with kubectl stays. So do the objects that a file has lost.
 */
export async function updateManifests(context: ResolvedContext): Promise<void> {
  const { changes, log, runner, spec } = context
  if (changes.progress !== 'started' || !('manifests' in changes.chosen)) return
  const files = Object.entries(spec.manifests)
  const servers = (await context.nodes()).servers.filter(({ state }) => state === 'running')
  const server = await findReadyServer(context, servers)
  const wanted = Object.fromEntries(files.map(([file, text]) => [file, checksumOf(text)]))
  // A server that has not joined yet has neither files nor an API, and needs none.
  answersOf(await runner.run(withdrawManifests(wanted), servers))
  const [applied = {}] = answersOf(await runner.run(addonChecksums(), [server]))
  for (const [file, text] of files) {
    const checksum = applied[addonOf(file)]
    if (checksum === wanted[file]) continue
    log.info(`manifests: applying ${file}`)
    const [outcome] = await runner.run(updateManifest(file, text, Boolean(checksum)), [server])
    if (outcome && !outcome.ok)
      throw new UserError(`manifests: ${describeFailure(outcome)}`, {
        code: 'manifest-refused',
        hint: `Correct ${file}, and run ${thisStep()} again. If it changes a field that can’t be changed, delete that object with kubectl first.`,
      })
  }
}
