import { diskTooSlowForEtcd, slowDisks, smallMachines, unsupportedProcessor } from './hardware-checks.ts'
import type { Site, SiteCheck } from './machine-facts.ts'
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
import { invalidHostname, oldControlGroups, oldKernel, sameHostname, wrongClock } from './system-checks.ts'

const smallMachinesIf =
  (choice: Site['spec']['smallMachines']): SiteCheck =>
  (site) =>
    site.spec.smallMachines === choice ? smallMachines(site) : []

/** We install nothing on machines with any of these. */
const FAULTS: readonly SiteCheck[] = [
  unsupportedProcessor,
  smallMachinesIf('refuse'),
  diskTooSlowForEtcd,

  oldKernel,
  oldControlGroups,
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
  smallMachinesIf('warn'),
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
