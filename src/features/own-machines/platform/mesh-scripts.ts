import * as z from 'zod'
import { defineScript, pythonFunction } from '../../../platform/nodes/define-script.ts'
import { PARAMETER_STORE } from '../../../platform/nodes/scripts.ts'
import joinMeshBody from './scripts/join-mesh.sh'
import state from './scripts/mesh-state.py'
import ownPackages from './scripts/own-packages.sh'

// Scripts for machines that reach one another through Tailscale.

const meshMember = z.object({
  address: z.ipv4(),
  /** Empty in a tailnet without DNS names. The name goes into the certificates of all servers. */
  dnsName: z.hostname().or(z.literal('')),
  /** The machine was in the tailnet before. */
  kept: z.boolean(),
  /** The login of an untagged machine expires. */
  tagged: z.boolean(),
})

/** Installs Tailscale and logs in. `keyParameter` is the name of the parameter with the auth key, or empty. */
export const joinMesh = (options: { keyParameter: string; server: string }) =>
  defineScript({
    name: 'join-mesh',
    body: `${PARAMETER_STORE}${pythonFunction('mesh_state', state)}${ownPackages}${joinMeshBody}`,
    settings: { KEY_PARAMETER: options.keyParameter, LOGIN_SERVER: options.server },
    answer: meshMember,
    timeoutSeconds: 900,
  })
