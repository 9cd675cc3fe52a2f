import { type Scripts, withApi } from './script.ts'

/** The scripts with which an upgrade checks its settings. */
export const settingsScripts: Scripts = {
  'check-settings': () => ({ faults: [] }),
  'check-space': () => ({ release: 1e9, disks: [{ path: '/var/lib', free: 20e9, size: 30e9 }] }),
  'check-system': () => ({ kernel: '6.8.0-45-generic', cgroupV1: false }),
  'chart-settings': withApi(({ firstVersion = '' }, { machine }) => {
    const config = machine.rke2?.config ?? {}
    const byDefault = /^v1\.3[0-5]\./.test(firstVersion) ? 'ingress-nginx' : 'traefik'
    const [ingress] = [config['ingress-controller'] ?? byDefault].flat()
    return {
      ingress: ingress === 'none' ? '' : ingress,
      'cluster-domain': config['cluster-domain'] ?? 'cluster.local',
    }
  }),
}
