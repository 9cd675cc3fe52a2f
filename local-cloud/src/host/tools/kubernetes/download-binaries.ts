import { join } from 'node:path'
import { UserError } from '../../../../../src/runtime/errors.ts'
import { download, downloadText } from '../download.ts'
import { ownCommand } from '../own-command.ts'
import { COMPONENTS, type KubernetesBinaries } from './binaries.ts'
import { goArch, writeCached } from './cached-binaries.ts'

/** Kubernetes' own release server. */
const RELEASE_SERVER = 'https://dl.k8s.io/release'

/**
 * Downloads `version` (`v1.35.7`) into the cache, and verifies the checksum of each program.
 * @throws UserError when the server is unreachable or a checksum doesn't match; then nothing is kept.
 */
export async function downloadBinaries(
  version: string,
  log: (line: string) => void,
  { server = RELEASE_SERVER, cache }: { server?: string; cache?: string } = {},
): Promise<KubernetesBinaries> {
  const fill = async (directory: string) => {
    for (const component of COMPONENTS) {
      const url = `${server}/${version}/bin/linux/${goArch()}/${component}`
      const sha256 = await checksumAt(`${url}.sha256`, log)
      await download({ url, file: join(directory, component), sha256, log })
    }
  }
  try {
    return await writeCached(version, fill, cache)
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    throw new UserError(error.message, {
      hint: `--control-plane light does not need these programs. To build them from source: ${ownCommand('build-kubernetes')}`,
      cause: error,
    })
  }
}

async function checksumAt(url: string, log: (line: string) => void): Promise<string> {
  const text = (await downloadText(url, log)).trim()
  if (!/^[0-9a-f]{64}$/.test(text)) throw new UserError(`${url} contains no checksum: "${text.slice(0, 80)}"`)
  return text
}
