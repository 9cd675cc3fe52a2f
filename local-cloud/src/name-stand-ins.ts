import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Mode } from './host/releases/mode.ts'

type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/**
 * Adds a header to each response that names what is simulated, so that a client can tell a simulated result from a real one.
 * @param modes asked each time, because the mirror can get more releases
 */
export const nameStandIns =
  (handle: Handler, modes: () => { rke2: Mode; cilium: Mode }): Handler =>
  (request, response) => {
    const { rke2, cilium } = modes()
    const standIns = [
      'AWS',
      'machines',
      ...(rke2 === 'real' ? [] : ['RKE2']),
      ...(cilium === 'real' ? [] : ['Cilium']),
    ]
    response.setHeader('X-Local-Cloud-Stand-Ins', standIns.join(', '))
    return handle(request, response)
  }
