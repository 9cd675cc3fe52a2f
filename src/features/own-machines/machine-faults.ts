import { diskTooSlowForEtcd, slowDisks, smallMachines, unsupportedProcessor } from './hardware-checks.ts'
import type { CheckedMachine, Site, SiteCheck } from './machine-facts.ts'
import {
  addressOnBridge,
  ciliumNamesInUse,
  closedFirewalls,
  hiddenMachines,
  noAddress,
  portsInUse,
  ruleDivertsPods,
  ruleMayDivertPods,
  sameAddress,
} from './network-checks.ts'
import { changedAddress } from './node-checks.ts'
import { routerIdInUse, routerIdOfRunningPair, unusableFloatingAddress } from './pair-checks.ts'
import { otherKubernetes, unusablePaths } from './path-checks.ts'
import {
  networkInTailnetRange,
  rangesInUse,
  rangesOfRunningCluster,
  resolverInTailnetRange,
} from './range-checks.ts'
import { invalidHostname, oldSystem, sameHostname, wrongClock } from './system-checks.ts'

/** A node whose disk has filled up since it has joined must not keep a run from repairing or upgrading the cluster. */
const refusesSize = ({ facts }: CheckedMachine, { spec }: Site) =>
  spec.smallMachines === 'refuse' && !facts.node

export const smallMachinesRefused: SiteCheck = (site) =>
  smallMachines({ ...site, machines: site.machines.filter((machine) => refusesSize(machine, site)) })

const smallMachinesAccepted: SiteCheck = (site) =>
  smallMachines({ ...site, machines: site.machines.filter((machine) => !refusesSize(machine, site)) })

/** We install nothing on machines with any of these. */
const FAULTS: readonly SiteCheck[] = [
  unsupportedProcessor,
  smallMachinesRefused,
  diskTooSlowForEtcd,

  oldSystem,
  wrongClock,
  invalidHostname,
  sameHostname,

  otherKubernetes,
  unusablePaths,

  noAddress,
  changedAddress,
  sameAddress,
  hiddenMachines,
  rangesInUse,
  resolverInTailnetRange,
  portsInUse,
  ciliumNamesInUse,
  ruleDivertsPods,

  unusableFloatingAddress,
  routerIdInUse,
]

/** A cluster may work in spite of these. */
const WARNINGS: readonly SiteCheck[] = [
  smallMachinesAccepted,
  slowDisks,
  closedFirewalls,
  addressOnBridge,
  rangesOfRunningCluster,
  networkInTailnetRange,
  ruleMayDivertPods,
  routerIdOfRunningPair,
]

export const machineFaults = (site: Site): string[] => FAULTS.flatMap((check) => check(site))

export const machineWarnings = (site: Site): string[] => WARNINGS.flatMap((check) => check(site))
