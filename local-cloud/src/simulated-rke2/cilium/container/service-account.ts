import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type ApiClient, createApiClient } from '../../kubernetes/api-client.ts'

/** Mount path of a pod's service account credentials. */
const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount'

/** API client with the pod's service account. The chart or the kubelet sets the address in the environment. */
export function accountClient(environment: NodeJS.ProcessEnv = process.env, directory = ACCOUNT): ApiClient {
  const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port = '443' } = environment
  return createApiClient({
    server: `https://${host}:${port}`,
    ca: readFileSync(join(directory, 'ca.crt'), 'utf8'),
    token: readFileSync(join(directory, 'token'), 'utf8').trim(),
  })
}
