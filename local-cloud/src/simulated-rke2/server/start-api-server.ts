import type { ControlPlane } from '../control-plane/control-plane.ts'
import { type ApiClient, ApiError } from '../kubernetes/api-client.ts'
import { apply } from '../kubernetes/resources.ts'
import { log } from '../log.ts'
import { sleep, stretch } from '../timing.ts'
import { writeManifest } from './static-manifests.ts'

const POLL_MS = 150

/** Writes the static pods of the control plane and waits, like RKE2, until /readyz succeeds. */
export async function startApiServer(plane: ControlPlane, version: string, api: ApiClient): Promise<void> {
  const { 'kube-apiserver': apiServer, ...others } = plane.commands
  await plane.prepare()
  await writeManifest('kube-apiserver', version, apiServer)
  log.info('Waiting for API server to become available')
  await waitUntilServed(() => api.request('GET', '/readyz'))
  // Started earlier, they would only exit and restart.
  for (const [component, command] of Object.entries(others) as [keyof typeof others, readonly string[]][])
    await writeManifest(component, version, command)
  for (const object of plane.prerequisites) await waitUntilServed(() => apply(api, object))
  // A resource is available shortly after its CRD was created.
  for (const path of plane.kinds) await waitUntilServed(() => api.request('GET', path))
}

async function waitUntilServed(request: () => Promise<unknown>): Promise<void> {
  for (;;) {
    try {
      await request()
      return
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
    }
    await sleep(stretch(POLL_MS))
  }
}
