import type { ChosenControlPlane } from './choose-control-plane.ts'
import type { ControlPlane, ControlPlaneContext, ServerApi } from './control-plane.ts'
import { lightControlPlane } from './light.ts'
import { upstreamControlPlane } from './upstream.ts'

export function createControlPlane(
  chosen: ChosenControlPlane,
  context: ControlPlaneContext,
  api: ServerApi,
): ControlPlane {
  return chosen.kind === 'upstream'
    ? upstreamControlPlane(chosen.programs, context, api)
    : lightControlPlane(context)
}
