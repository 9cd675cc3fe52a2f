import type { ClusterSpec } from '../../settings/table/spec.ts'
import { mergeSettings } from '../rke2/rke2-settings.ts'

type HealthSettings = Pick<ClusterSpec, 'healthCheck' | 'rke2Config' | 'rke2ServerConfig'>

/**
 * How a network load balancer checks the API servers. HTTPS notices a server that accepts connections and answers nothing. `classic` stays
 * TCP, and so does an API server that AWS can't talk to: its checks don't support TLS 1.3 (Network Load Balancers guide, "Health checks").
 * @param settings every version of the settings that a server has now, or gets at its next restart
 */
export const healthProtocol = (settings: readonly HealthSettings[]): 'TCP' | 'HTTPS' =>
  settings.every((one) => one.healthCheck === 'fast' && acceptsChecks(one)) ? 'HTTPS' : 'TCP'

function acceptsChecks({ rke2Config, rke2ServerConfig }: HealthSettings): boolean {
  const flags = [mergeSettings(rke2Config, rke2ServerConfig)['kube-apiserver-arg'] ?? []].flat().map(String)
  const suites = flags.filter((flag) => flag.includes('tls-cipher-suites'))
  return (
    !flags.some((flag) => /tls-min-version.*TLS13/.test(flag)) &&
    // RKE2's certificates have ECDSA keys.
    suites.every((flag) => /ECDHE_ECDSA_WITH_AES_\d+_GCM/.test(flag))
  )
}
