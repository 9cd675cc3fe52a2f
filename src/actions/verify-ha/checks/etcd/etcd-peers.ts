import { shorten } from '../../../../runtime/name-ranges.ts'
import { fail, type Verdict } from '../verdict/check.ts'
import type { EtcdView, Member } from './etcd-view.ts'
import { etcdctlLine } from './etcdctl.ts'

/** Fails if etcd lists a member at a wrong address, even though open connections keep working. */
export function trueAddresses(views: readonly EtcdView[], members: readonly Member[]): Verdict | undefined {
  const wrong = members.length > 1 ? views.filter(({ etcd }) => etcd.wrongAddress) : []
  if (!wrong.length) return undefined
  const updates = wrong.map(
    ({ node, etcd }) =>
      `etcdctl member update ${BigInt(etcd.status?.memberId ?? 0).toString(16)} --peer-urls=https://${node.privateIp}:2380`,
  )
  // RKE2 does not start with such an address (k3s, pkg/etcd/etcd.go, membershipError).
  return fail(
    'wrong-peer-address',
    wrong
      .map(
        ({ node, etcd }) =>
          `etcd lists ${node.name} at ${etcd.wrongAddress}, but its address is ${node.privateIp}`,
      )
      .join('; '),
    `RKE2 won’t start there again until this is corrected. Run as root on a server: ${etcdctlLine(...updates)}`,
    { cause: 'etcd', breaks: wrong.map(({ node }) => node.name) },
  )
}

/** Fails if a member has a bad peer certificate. Open connections keep working, but new ones would not. */
export function trustedPeers(views: readonly EtcdView[]): Verdict | undefined {
  const nameAt = (address: string) =>
    views.find(({ node }) => node.privateIp === address)?.node.name ?? address
  const faults = views.flatMap(({ node, etcd }) =>
    Object.entries(etcd.untrusted ?? {}).map(([peer, why]) => ({ ends: [node.name, nameAt(peer)], why })),
  )
  if (!faults.length) return undefined
  return fail(
    'peer-certificate',
    `etcd’s members could not reconnect after a restart: ${shorten(faults.map(({ ends, why }) => `${ends.join(' → ')}: ${why}`))}`,
    'Check the addresses, dates and CA of /var/lib/rancher/rke2/server/tls/etcd/peer-server-client.crt on these servers, before you restart any.',
    { cause: 'etcd', breaks: faults.flatMap(({ ends }) => ends) },
  )
}
