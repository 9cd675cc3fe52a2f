import { request } from 'node:https'
import type { ApiAddress } from '../../decisions/state/kubeconfig.ts'
import { messageOf } from '../../runtime/errors.ts'
import { proxyAgent } from '../../runtime/proxy-agent.ts'

/** Checks with administrator credentials whether an API server is ready. @returns why it is not, or undefined if it is */
export function findApiFault(
  { server, ca, cert, key }: ApiAddress,
  timeoutMs: number,
): Promise<string | undefined> {
  const url = `${server}/readyz`
  const settings = { ca, cert, key, agent: proxyAgent(url), signal: AbortSignal.timeout(timeoutMs) }
  // A key that does not fit its certificate throws at once.
  return new Promise<string | undefined>((resolve) => {
    request(url, settings, (response) => {
      response.resume()
      resolve(response.statusCode === 200 ? undefined : `/readyz returned status ${response.statusCode}`)
    })
      .on('error', (error) => resolve(messageOf(error)))
      .end()
  }).catch(messageOf)
}
