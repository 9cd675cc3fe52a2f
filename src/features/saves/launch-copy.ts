import type { Copy } from '../../context/copy.ts'
import { changeForCopy, changeText } from '../../decisions/node-config/config-change.ts'
import { userData } from '../../platform/nodes/boot.ts'
import adaptCopy from './scripts/adapt-copy.sh'

/** User data of a machine from a saved cluster: replaces the `keys` of RKE2's configuration by `config`, and starts it. */
export function copyBootScript(options: {
  keys: readonly string[]
  config: string
  expiresAt: number
}): string {
  const settings = { KEYS: options.keys.join(' '), CONFIG: options.config }
  return userData(adaptCopy, settings, options.expiresAt)
}

export const describeLaunch: Copy['describeLaunch'] = (
  spec,
  { role, image, privateIp },
  { balancer, expiresAt },
) => {
  const change = role === 'server' ? changeForCopy(spec, balancer) : { keys: [], values: {} }
  const script = copyBootScript({ keys: change.keys, config: changeText(change), expiresAt })
  return { imageId: image.id, disks: image.disks, privateIp, userData: script }
}
