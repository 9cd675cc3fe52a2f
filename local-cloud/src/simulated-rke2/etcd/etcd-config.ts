import { stringify } from 'yaml'
import { paths } from '../paths.ts'

export interface EtcdMember {
  name: string
  ip: string
}

/** Milliseconds. RKE2's own are 500 and 5000 (recorded on etcd and RKE2). */
export interface EtcdTiming {
  heartbeat: number
  election: number
}

/** The contents of server/db/etcd/config. `peers` are the members known so far, this one included. */
export function etcdConfig(
  self: EtcdMember,
  peers: readonly { name: string; peerUrl: string }[],
  state: 'new' | 'existing',
  timing: EtcdTiming,
): string {
  const tls = paths.etcdTls
  return stringify({
    name: self.name,
    'data-dir': paths.etcd,
    'advertise-client-urls': `https://${self.ip}:2379`,
    'initial-advertise-peer-urls': `https://${self.ip}:2380`,
    'initial-cluster': peers.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(','),
    'initial-cluster-state': state,
    // RKE2 also has listen-client-http-urls on 2382. Here gateway-front.py serves that port.
    'listen-client-urls': `https://127.0.0.1:2379,https://${self.ip}:2379`,
    'listen-peer-urls': `https://127.0.0.1:2380,https://${self.ip}:2380`,
    'listen-metrics-urls': 'http://127.0.0.1:2381',
    'heartbeat-interval': timing.heartbeat,
    'election-timeout': timing.election,
    'snapshot-count': 10000,
    // etcd 3.4 disables it when it uses a configuration file.
    'enable-grpc-gateway': true,
    'experimental-initial-corrupt-check': true,
    // etcd's default from 3.5 on, and so RKE2's.
    'pre-vote': true,
    logger: 'zap',
    'log-outputs': ['stderr'],
    'client-transport-security': {
      'client-cert-auth': true,
      'trusted-ca-file': `${tls}/server-ca.crt`,
      'cert-file': `${tls}/server-client.crt`,
      'key-file': `${tls}/server-client.key`,
    },
    'peer-transport-security': {
      'client-cert-auth': true,
      'trusted-ca-file': `${tls}/peer-ca.crt`,
      'cert-file': `${tls}/peer-server-client.crt`,
      'key-file': `${tls}/peer-server-client.key`,
    },
  })
}

/** Scaled by the speed, but a busy 2-core machine needs a heartbeat interval of at least 100 ms. */
export const etcdTiming = (speed: number): EtcdTiming => ({
  heartbeat: Math.max(500 / speed, 100),
  election: Math.max(5000 / speed, 1000),
})
