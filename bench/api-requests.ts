import { readFileSync } from 'node:fs'
import { Agent, request } from 'node:https'
import { buffer } from 'node:stream/consumers'
import { parse } from 'yaml'
import * as z from 'zod'

const kubeconfig = z.object({
  clusters: z.tuple([
    z.object({ cluster: z.object({ server: z.string(), 'certificate-authority-data': z.base64() }) }),
  ]),
  users: z.tuple([
    z.object({
      user: z.object({ 'client-certificate-data': z.base64(), 'client-key-data': z.base64() }),
    }),
  ]),
})

/** Sends requests to the API of a kubeconfig. Thousands of kubectl processes would be limited by this machine. */
export function openApi(file: string, server?: string) {
  const { clusters, users } = kubeconfig.parse(parse(readFileSync(file, 'utf8')))
  const [{ cluster }] = clusters
  const [{ user }] = users
  const secrets = {
    ca: Buffer.from(cluster['certificate-authority-data'], 'base64'),
    cert: Buffer.from(user['client-certificate-data'], 'base64'),
    key: Buffer.from(user['client-key-data'], 'base64'),
  }
  /** @param agent reuses connections; without one each request opens its own */
  const send = (method: string, path: string, { body = '', agent = new Agent(), timeoutMs = 60_000 } = {}) =>
    new Promise<Buffer>((resolve, reject) => {
      const url = new URL(path, server ?? cluster.server)
      const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) }
      const call = request(url, { method, agent, headers, ...secrets }, (response) => {
        const failed = (response.statusCode ?? 0) >= 300
        buffer(response).then(
          (data) => (failed ? reject(new Error(`${response.statusCode} ${data}`)) : resolve(data)),
          reject,
        )
      })
      call.setTimeout(timeoutMs, () => call.destroy(new Error(`no answer within ${timeoutMs} ms`)))
      call.on('error', reject).end(body)
    })
  return send
}
export type SendRequest = ReturnType<typeof openApi>
