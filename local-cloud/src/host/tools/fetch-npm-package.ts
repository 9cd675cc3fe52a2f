import { spawnSync } from 'node:child_process'
import * as z from 'zod'
import { UserError } from '../../../../src/runtime/errors.ts'
import { parseJson } from '../../../../src/runtime/parse-json.ts'
import { PAUSES_SECONDS } from '../../../../src/runtime/retry-request.ts'

const npmFailure = z.object({ error: z.object({ code: z.string().optional(), summary: z.string() }) })

/** npm's codes for an unavailable registry, a failed connection, and a download that breaks off. */
const RETRYABLE =
  /^(E(408|429|5\d\d)|ECONN\w+|E\w*TIME\w*OUT|EAI_AGAIN|ENOTFOUND|E(NET|HOST)UNREACH|EPIPE|ERR_SOCKET_TIMEOUT)$/

/**
 * Downloads the archive of a package into `directory`, from the user's own registry. npm's own retries don't cover a download that breaks off.
 * @param name with its version
 * @throws UserError with npm's last error
 */
export function fetchNpmPackage(name: string, directory: string, log: (line: string) => void): void {
  const args = ['pack', '--json', '--fetch-retries=0', name, '--pack-destination', directory]
  for (let failures = 0; ; failures++) {
    const { status, stdout, stderr, error } = spawnSync('npm', args, {
      cwd: directory,
      env: process.env,
      encoding: 'utf8',
    })
    if (status === 0) return
    const { code = '', summary = error?.message ?? stderr.trim() } =
      npmFailure.safeParse(parseJson(stdout ?? '')).data?.error ?? {}
    const pause = RETRYABLE.test(code) ? PAUSES_SECONDS[failures] : undefined
    if (pause === undefined)
      throw new UserError(`set-up: npm can't download ${name}: ${summary}`, {
        hint: 'Check the connection to the registry that `npm config get registry` shows, then run again.',
      })
    log(`${name}: ${summary}; retrying in ${pause} s`)
    // The set-up is synchronous.
    spawnSync('sleep', [String(pause)], { env: process.env })
  }
}
