import { aMachine } from '../../cluster/a-machine.ts'
import { emptyDisk, stopRke2 } from './machine.ts'
import type { Scripts } from './script.ts'

/** The scripts for the user's own machines. */
export const siteScripts: Scripts = {
  'check-machine': ({ machine: { hostname, address, disk }, settings }) => ({
    ...{ ...aMachine, hostname, address },
    others: disk.software?.includes('rke2') && settings['ROLE'] !== 'balancer' ? ['rke2'] : [],
  }),
  'check-address': () => ({ connected: true, holder: '' }),
  'install-balancer': () => ({ fresh: true }),
  'publish-identity': () => ({ published: true }),
  'configure-balancer': () => ({ changed: true }),
  'await-balancer': () => ({ error: '' }),
  'restore-machine'({ machine }) {
    stopRke2(machine)
    const software = machine.disk.software?.filter((one) => one !== 'rke2')
    Object.assign(machine, { disk: { ...emptyDisk(), software } })
    return { left: [] }
  },
}
