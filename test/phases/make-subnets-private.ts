import type { World } from '../../local-cloud/src/simulated-aws/world/world.ts'

/** Makes the subnets of the account's VPC private: no public addresses, and a default route through `gateway`, or none. */
export function makeSubnetsPrivate({ network }: World, gateway?: string): void {
  for (const subnet of network.subnets.values())
    network.subnets.set(subnet.id, { ...subnet, publicAddresses: false })
  for (const table of network.routeTables.values()) {
    const local = table.routes.filter(({ gatewayId }) => gatewayId === 'local')
    const routes = gateway ? [...local, { destination: '0.0.0.0/0', gatewayId: gateway }] : local
    network.routeTables.set(table.id, { ...table, routes })
  }
}
