import type { IncomingMessage, ServerResponse } from 'node:http'

type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/**
 * Adds a header to each response that names the stand-ins, so that a client can tell a simulated result from a real one.
 * @param real asked each time, because the mirror can get more releases
 */
export const nameStandIns =
  (handle: Handler, genuine: () => { rke2: boolean; cilium: boolean }): Handler =>
  (request, response) => {
    const { rke2, cilium } = genuine()
    const standIns = ['AWS', 'machines', ...(rke2 ? [] : ['RKE2']), ...(rke2 && cilium ? [] : ['Cilium'])]
    response.setHeader('X-Local-Cloud-Stand-Ins', standIns.join(', '))
    return handle(request, response)
  }
