const SETUP = [
  'cd /var/lib/rancher/rke2',
  'export CRI_CONFIG_FILE=$PWD/agent/etc/crictl.yaml',
  'etcdctl() { bin/crictl exec $(bin/crictl ps --label io.kubernetes.container.name=etcd -q) etcdctl --endpoints https://127.0.0.1:2379 --cacert $PWD/server/tls/etcd/server-ca.crt --cert $PWD/server/tls/etcd/server-client.crt --key $PWD/server/tls/etcd/server-client.key "$@"; }',
]

/** A shell command for a user who is root on a server. RKE2 installs no etcdctl, but the etcd pod has one, with the certificates. */
export const etcdctlLine = (...commands: readonly string[]): string => [...SETUP, ...commands].join('; ')

/** Defragments one member after another. Writes wait meanwhile. */
export const DEFRAGMENT = 'etcdctl defrag --cluster'

/** These commands free space, following etcd's maintenance guide. The API server can't compact by itself, since that begins with a write, which is refused. */
export const MAKE_ROOM = [
  `etcdctl compact $(etcdctl endpoint status -w json | grep -o '"revision":[0-9]*' | head -n 1 | cut -d : -f 2)`,
  DEFRAGMENT,
  'etcdctl alarm disarm',
]
