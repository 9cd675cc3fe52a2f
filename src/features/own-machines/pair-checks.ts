import { isNetworkOrBroadcast } from '../../decisions/values/cidr.ts'
import { compact } from '../../runtime/compact.ts'
import { type CheckedMachine, eachMachine, machineName, type SiteCheck } from './machine-facts.ts'

const sidesAmong = (machines: readonly CheckedMachine[]) =>
  machines.flatMap((machine) =>
    machine.facts.pair ? [{ ...machine.facts.pair, name: machineName(machine) }] : [],
  )

/** Why the floating address is not free; undefined if it is, or if the pair itself has it. */
function findUse(address: string, machines: readonly CheckedMachine[]): string | undefined {
  const sides = sidesAmong(machines)
  const owner = machines.find(
    ({ facts }) =>
      facts.address === address ||
      (!facts.pair?.isRunning &&
        facts.networks.some((network) => network.kind === 'interface' && network.address === address)),
  )
  if (owner) return `is already an address of ${machineName(owner)}`
  const configured = sides.find(({ isConfiguredByOwner }) => isConfiguredByOwner)
  if (configured) return `is in the configuration of another keepalived on ${configured.name}`
  const ofPair = sides.flatMap(({ hardwareAddresses }) => hardwareAddresses)
  const stranger = sides.find(({ holder }) => holder && !ofPair.includes(holder))
  return stranger && `is in use by the machine with the MAC address ${stranger.holder}`
}

export const unusableFloatingAddress: SiteCheck = ({ machines, pair }) => {
  if (!pair) return []
  const { address } = pair
  const reserving = machines
    .flatMap(({ facts }) => (facts.pair ? facts.networks : []))
    .find(({ kind, cidr }) => kind === 'interface' && isNetworkOrBroadcast(cidr, address))
  const use = reserving
    ? `is the network or broadcast address of ${reserving.cidr}`
    : findUse(address, machines)
  const outside = sidesAmong(machines).filter(({ isConnected }) => !isConnected)
  const isKept = sidesAmong(machines).some(({ isRunning }) => isRunning)
  return compact([
    use && `${use}. ${isKept ? 'The cluster keeps its address, so free it there' : 'Choose a free address'}`,
    !reserving &&
      outside.length &&
      `is not in the network of ${outside.map(({ name }) => name).join(' and ')}. The address moves between the two load balancer machines, so both machines and the address must be in the same network`,
  ]).map((fault) => `balancer-address: ${address} ${fault}`)
}

const ROUTER_IDS = 255

/**
 * VRRP routers in one network need different ids. The search starts at the address's last number, which also sets apart two pairs that
 * are created at the same time.
 */
export function chooseRouterId(address: string, machines: readonly CheckedMachine[]): number {
  const used = sidesAmong(machines).flatMap(({ routerIds }) => routerIds)
  const first = Number(address.split('.').at(-1)) || ROUTER_IDS
  const ids = Array.from({ length: ROUTER_IDS }, (_, offset) => ((first - 1 + offset) % ROUTER_IDS) + 1)
  return ids.find((id) => !used.includes(id)) ?? first
}

const routerIdClash = (isInstalled: boolean) =>
  eachMachine(
    ({ facts }, { pair }) =>
      pair &&
      facts.isInstalled === isInstalled &&
      facts.pair?.routerIds.includes(pair.routerId) &&
      `another VRRP router, such as a keepalived, has the router id ${pair.routerId} of the load balancer, and they may disturb each other. The cluster keeps its id: give the other one a new virtual_router_id`,
  )

export const routerIdInUse = routerIdClash(false)
export const routerIdOfRunningPair = routerIdClash(true)
