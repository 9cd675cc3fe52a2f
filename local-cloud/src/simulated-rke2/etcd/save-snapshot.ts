import { mkdirSync } from 'node:fs'
import { open, rename, rm } from 'node:fs/promises'
import { type IncomingMessage, request } from 'node:http'
import { request as requestTls } from 'node:https'
import { dirname } from 'node:path'
import { createInterface } from 'node:readline'
import * as z from 'zod'
import { paths } from '../paths.ts'
import { EtcdError, etcdCredentials } from './gateway.ts'

const part = z.union([
  z.object({ result: z.object({ blob: z.base64().default('') }) }),
  z.object({ error: z.object({ message: z.string() }) }),
])

/**
 * Saves the database of this server's etcd member, followed by its checksum, as `etcdctl snapshot save` does. The file
 * appears only when it is complete. Like RKE2, it creates no directory except the default one (k3s-io/k3s, pkg/etcd/snapshot.go).
 * @throws EtcdError when etcd ends the stream early.
 */
export async function saveSnapshot(file: string, endpoint = 'https://127.0.0.1:2379'): Promise<void> {
  if (dirname(file) === paths.snapshots) mkdirSync(paths.snapshots, { recursive: true, mode: 0o700 })
  const half = `${file}.part`
  const handle = await open(half, 'w', 0o600)
  try {
    for await (const line of createInterface({ input: await requestSnapshot(endpoint) })) {
      const response = part.parse(JSON.parse(line))
      if ('error' in response) throw new EtcdError(response.error.message)
      await handle.write(Buffer.from(response.result.blob, 'base64'))
    }
    await handle.sync()
    await rename(half, file)
  } catch (error) {
    await rm(half, { force: true })
    throw error
  } finally {
    await handle.close()
  }
}

function requestSnapshot(endpoint: string): Promise<IncomingMessage> {
  const url = `${endpoint}/v3/maintenance/snapshot`
  return new Promise((resolve, reject) => {
    const call = url.startsWith('https:')
      ? requestTls(url, { method: 'POST', ...etcdCredentials() }, resolve)
      : request(url, { method: 'POST' }, resolve)
    call.once('error', (error) => reject(new EtcdError(error.message)))
    call.end('{}')
  })
}
