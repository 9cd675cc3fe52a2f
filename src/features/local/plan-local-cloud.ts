import { once } from 'node:events'
import { connect } from 'node:net'
import { settingsError } from '../../settings/table/settings.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { measureImages } from '../container-images/measure-images.ts'
import { preinstallFaults } from './local-settings.ts'

/**
 * The flags of a local cloud that is started for this cluster's workloads.
 * @throws UserError if a port that the user has chosen on this machine is in use
 */
export async function planLocalCloud(spec: ClusterSpec, signal: AbortSignal) {
  const faults = []
  for (const port of Object.values(spec.hostPorts))
    if (await isInUse(port))
      faults.push({ input: 'expose', message: `localhost:${port} is in use. Choose another port` })
  if (faults.length) throw settingsError(faults)
  const { servers, agents, images } = spec
  return {
    servers,
    agents,
    preinstall: !preinstallFaults(spec).length,
    'image-bytes': await measureImages(images, signal),
  }
}

/** Tests the port by connecting, because only root could listen on a port below 1024. */
function isInUse(port: number): Promise<boolean> {
  const socket = connect({ port, host: '127.0.0.1', signal: AbortSignal.timeout(2_000) })
  return once(socket, 'connect')
    .then(
      () => true,
      () => false,
    )
    .finally(() => socket.destroy())
}
