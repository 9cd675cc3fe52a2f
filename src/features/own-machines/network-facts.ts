import * as z from 'zod'
import { withoutControlCharacters } from '../../runtime/printable-text.ts'

const text = z.string().max(200).transform(withoutControlCharacters)

/** A network that a machine has an address in, has a route to, discards packets for, or has its DNS server in. */
const knownNetwork = z.object({
  kind: z.enum(['interface', 'route', 'discard', 'resolver']),
  cidr: z.cidrv4(),
  device: text,
  /** The machine's own address on an interface, or the gateway of a route. */
  address: text,
})
export type KnownNetwork = z.output<typeof knownNetwork>

/** What machine_pair.py reports. */
const pairFacts = z.object({
  /** Whether the machine reaches the floating address without a router, which it must to hold it. */
  isConnected: z.boolean(),
  /** The hardware address of another machine that answers for the floating address. */
  holder: text,
  hardwareAddresses: z.array(text),
  /** Whether our keepalived runs. */
  isRunning: z.boolean(),
  /** Whether the owner's keepalived has the floating address in its configuration. */
  isConfiguredByOwner: z.boolean(),
  /** The VRRP router ids of others. */
  routerIds: z.array(z.number()),
})

/** What machine_network.py reports. A machine that is installed leaves out what we would find of our own. */
export const networkFacts = z.object({
  /** Whether it has our RKE2 or our nginx. */
  isInstalled: z.boolean().default(false),
  /** Empty when the machine has no route, or no address in the network that was asked for. It gets into the configuration of other machines. */
  address: z.ipv4().or(z.literal('')),
  /** The interface with that address, if it is a bridge. */
  bridge: z.string().max(15).default(''),
  networks: z.array(knownNetwork).default([]),
  /** Ports that we need and something else has. `holder` is empty if it is not known. */
  taken: z.array(z.object({ protocol: z.enum(['TCP', 'UDP']), port: z.number(), holder: text })).default([]),
  /** Interfaces and routing tables that Cilium would take for its own. */
  ciliumDevices: z.array(text).default([]),
  ciliumTables: z.array(text).default([]),
  /** A routing rule that takes packets for pods away from Cilium's routes. */
  diversion: text.default(''),
  /** Only from a machine of the load balancer. */
  pair: pairFacts.optional(),
})
