import { CHANNELS } from '../../../local-cloud/src/host/releases/choose-release.ts'
import { resolveVersion } from '../../../src/context/resolve-version.ts'
import { DEFAULT_MINOR } from '../../../src/decisions/rke2/default-minor.ts'
import { numbersOf } from '../../../src/decisions/rke2/rke2-releases.ts'
import { RELEASES } from '../../../src/decisions/values/version.ts'
import { createLog } from '../../../src/runtime/log.ts'

/** Compares RKE2's stable channel with the default minor. @throws UserError if the channel can't be looked up */
export async function checkStable(channelUrl = CHANNELS): Promise<{ differs: boolean; report: string }> {
  const log = createLog({ write: ({ message }) => console.error(message), mask: () => undefined }, () => 0)
  const stable = await resolveVersion({ rke2Version: 'stable', channelUrl, artifactUrl: RELEASES }, log)
  const differs = (numbersOf(stable).minor ?? 0) > (numbersOf(DEFAULT_MINOR).minor ?? 0)
  const report = differs
    ? `RKE2's stable channel is at ${stable}, and new clusters still get ${DEFAULT_MINOR}. See "Raise the default minor version" in CONTRIBUTING.md.`
    : `RKE2's stable channel is at ${stable}, and new clusters get ${DEFAULT_MINOR}.`
  return { differs, report }
}
