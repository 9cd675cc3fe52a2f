import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ApiClient, ApiError } from '../../kubernetes/api-client.ts'
import { collectionPath, find } from '../../kubernetes/resources.ts'
import { sleep } from '../../timing.ts'

/** Mount path of the ConfigMap cilium-config in the agent's and the operator's pods, with one file per key. */
const DIRECTORY = '/tmp/cilium/config-map'

const RETRY_MS = 1_000
const TRIES = 60

/**
 * `cilium-dbg build-config`: writes the ConfigMap to files for the agent.
 * @throws ApiError when the API doesn't respond for a minute; the container is then restarted.
 */
export async function buildConfig(api: ApiClient, namespace: string): Promise<void> {
  const path = `${collectionPath('v1', 'ConfigMap', namespace)}/cilium-config`
  const data = await withRetry(async () => (await find(api, path))?.['data'])
  mkdirSync(DIRECTORY, { recursive: true })
  for (const [key, value] of Object.entries((data ?? {}) as Record<string, string>))
    writeFileSync(join(DIRECTORY, key), value)
}

async function withRetry<Answer>(request: () => Promise<Answer>, left = TRIES): Promise<Answer> {
  try {
    return await request()
  } catch (error) {
    if (!(error instanceof ApiError) || left === 0) throw error
  }
  await sleep(RETRY_MS)
  return withRetry(request, left - 1)
}

export function readSettings(): Record<string, string> {
  // A mounted ConfigMap also contains internal directories, such as `..data`.
  const keys = readdirSync(DIRECTORY).filter((name) => !name.startsWith('..'))
  return Object.fromEntries(keys.map((key) => [key, readFileSync(join(DIRECTORY, key), 'utf8')]))
}
