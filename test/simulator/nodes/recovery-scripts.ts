import { datastoreOf, isHealthy, votersOf } from './kubernetes.ts'
import { type Machine, nodeName, startRke2, stopRke2 } from './machine.ts'
import { type OnMachine, type Scripts, scriptFailure, wordsOf } from './script.ts'

const REVISION = 100

const clusterOf = (machine: Machine) => `${machine.vpc} ${nodeName(machine).replace(/-\w+-\d+$/, '')}`

function assertCopy({ machine, settings: { COPY = '' } }: OnMachine): void {
  if (!machine.disk.copies.includes(COPY)) throw scriptFailure(`there is no copy of the data in ${COPY}`)
}

/** The scripts that bring back a cluster without a quorum. */
export const recoveryScripts: Scripts = {
  'inspect-data'({ fleet, machine, settings }) {
    const { member, copies, givenUp } = machine.disk
    const healthy = isHealthy(fleet, machine)
    const listens = (address: string) =>
      Object.values(fleet.machines).some(
        (one) => one.address === address && one.vpc === machine.vpc && one.rke2 && one.disk.member,
      )
    const data = member && !healthy ? { revision: REVISION, objects: 3, writtenAt: null } : null
    return {
      ...{ healthy, empty: !member, data, fault: '', removed: false, resetting: false, givenUp },
      members: (member?.known ?? []).map((one) => ({
        ...one,
        learner: false,
        listens: listens(one.address),
      })),
      copied: Boolean(data) && copies.includes(`${settings['COPIES']}${REVISION}`),
    }
  },
  'copy-data'({ fleet, machine, settings: { COPY = '' } }) {
    if (isHealthy(fleet, machine))
      throw scriptFailure('etcd has a quorum again, so RKE2 was not stopped here')
    stopRke2(machine)
    machine.disk.copies.push(COPY)
    return {}
  },
  'reset-members'(on) {
    const { fleet, machine, settings } = on
    assertCopy(on)
    const datastore = datastoreOf(fleet, machine)
    if (machine.rke2 || !datastore) return {}
    machine.disk.givenUp.push(...wordsOf(settings['LOST']))
    datastore.members = datastore.members.filter(({ id }) => id === machine.disk.member?.id)
    startRke2(machine)
    return {}
  },
  'drop-data'(on) {
    assertCopy(on)
    if (isHealthy(on.fleet, on.machine)) return {}
    stopRke2(on.machine)
    Object.assign(on.machine.disk, { member: undefined, datastore: undefined })
    return {}
  },
  'forget-lost'({ machine }) {
    machine.disk.givenUp = []
    return {}
  },
  'redirect-server'({ machine: { address, disk }, settings }) {
    const living = wordsOf(settings['SERVERS'])
    const changed = Boolean(disk.member && disk.through && !living.includes(disk.through))
    if (changed) disk.through = living.find((one) => one !== address)
    return { changed }
  },
  'redirect-agent'({ fleet, machine, settings }) {
    const own = datastoreOf(fleet, machine)
    if (!own || votersOf(fleet, own).length || !settings['REPAIR']) return { restarted: false }
    machine.disk.through = wordsOf(settings['SERVERS'])[0]
    // Its certificates are good for a cluster that was restored from its own.
    const restored = Object.values(fleet.machines).findLast(
      (one) =>
        isHealthy(fleet, one) &&
        datastoreOf(fleet, one)?.ca === own.ca &&
        clusterOf(one) === clusterOf(machine),
    )
    machine.disk.datastore = restored?.disk.datastore ?? own.id
    startRke2(machine)
    return { restarted: true }
  },
}
