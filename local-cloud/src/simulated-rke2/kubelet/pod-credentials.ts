import * as z from 'zod'
import type { ApiClient, Identity } from '../kubernetes/api-client.ts'
import { collectionPath } from '../kubernetes/resources.ts'
import type { Pod } from './pod.ts'

/** Credentials of a pod for the API, and the CA to trust. */
export type PodCredentials = Identity & { ca: string }
export type IssueCredentials = (pod: Pod) => Promise<PodCredentials>

const tokenRequest = z.object({ status: z.object({ token: z.string() }) })

// The lifetime requested for projected tokens. The API server extends it to a year for old clients that don't reload tokens.
const EXPIRATION_SECONDS = 3607

/** Requests a token for the pod's service account, bound to the pod, with the node's own credentials, like a kubelet. */
export function requestTokens(kubelet: ApiClient, ca: string): IssueCredentials {
  return async ({ metadata: { name, namespace, uid }, spec }) => {
    const account = `${collectionPath('v1', 'ServiceAccount', namespace)}/${spec.serviceAccountName}`
    const answer = await kubelet.request('POST', `${account}/token`, {
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenRequest',
      spec: {
        audiences: [],
        expirationSeconds: EXPIRATION_SECONDS,
        boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
      },
    })
    return { ca, token: tokenRequest.parse(answer).status.token }
  }
}
