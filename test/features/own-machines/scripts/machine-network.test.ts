import { expect, test } from '@jest/globals'
import { checkMachine } from '../../../../src/features/own-machines/machine-scripts.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { answerIn, createMachine } from '../../../platform/nodes/scripts/machine.ts'

const LAN = `set -e
for number in 0 1; do
  ip link add eth$number type veth peer name far$number
  ip link set eth$number up
  ip link set far$number up
done
ip address add 192.168.10.11/24 dev eth0
ip route add default via 192.168.10.1`

// Without it, the request for the time would wait for the gateway.
const NO_AWS = 'export AWS_ENDPOINT_URL=http://127.0.0.1:1'

/** What a machine reports after these commands, which run in its own network namespace. */
function factsAfter(commands: string, plan = {}, role = 'agent' as 'agent' | 'balancer') {
  const script = checkMachine(role, { ranges: ['10.42.0.0/16', '10.43.0.0/16'], ...plan })
  const machine = createMachine({ systemctl: 'echo inactive' })
  const { stdout, stderr } = machine.enter([
    'sh',
    '-c',
    [LAN, NO_AWS, commands, commandLine(script)].join('\n'),
  ])
  if (!answerIn(stdout)) throw new Error(stdout + stderr)
  return script.answer.parse(answerIn(stdout))
}

/** Runs Python in the background until the check has ended, and waits until it has run `before`. */
const inBackground = (before: string, repeated = '') => `mkfifo "$FAKE/started"
python3 -IS -c "
import os, socket, time
parent = os.getppid()
${before}
print(flush=True)
while os.getppid() == parent:
    time.sleep(0.1); ${repeated}
" >"$FAKE/started" 2>&1 &
read -r _ <"$FAKE/started"`

test('a machine reports its networks from all tables, and what Cilium would take over', () => {
  const facts = factsAfter(`ip address add 10.42.0.11/23 dev eth1
ip route add 10.43.7.0/24 via 192.168.10.2 table 2004
ip route add blackhole 10.42.9.0/26
ip link add cilium_host type veth peer name other
rm -f /etc/resolv.conf 2>/dev/null || umount /etc/resolv.conf
echo nameserver 10.43.0.53 >/etc/resolv.conf`)
  expect(facts.networks.slice(0, 4)).toEqual(
    expect.arrayContaining([
      { kind: 'interface', cidr: '10.42.0.0/23', device: 'eth1', address: '10.42.0.11' },
      { kind: 'route', cidr: '10.43.7.0/24', device: 'eth0', address: '192.168.10.2' },
      { kind: 'discard', cidr: '10.42.9.0/26', device: '', address: '' },
      { kind: 'resolver', cidr: '10.43.0.53/32', device: '', address: '' },
    ]),
  )
  expect(facts).toMatchObject({ ciliumDevices: ['cilium_host'], ciliumTables: ['2004'], diversion: '' })
})

test.each([
  ['by its number', 'ip route add default via 192.168.10.2 table 200'],
  [
    'by a name',
    `mount -t tmpfs none /etc/iproute2; echo 200 storage >/etc/iproute2/rt_tables
ip route add default via 192.168.10.2 table storage`,
  ],
])('a machine reports table 200, which Cilium empties, if it is known %s', (_, script) => {
  expect(factsAfter(script)).toMatchObject({ ciliumTables: ['200'] })
})

const VPN = `ip address add 10.8.0.2/24 dev eth1
ip route add default dev eth1 table 51820
ip rule add pref 200 not fwmark 0xca6c lookup 51820`

test.each([
  ['before the main table', '', '200: not from all fwmark 0xca6c lookup 51820'],
  ['as wg-quick sets it up', 'ip rule add pref 199 lookup main suppress_prefixlength 0', ''],
])('with a VPN %s, the node’s address is still the LAN’s', (_, rule, diversion) => {
  expect(factsAfter(`${VPN}\n${rule}`)).toMatchObject({ address: '192.168.10.11', diversion })
})

const OWNER_KEEPALIVED = `mkdir -p /etc/keepalived/conf.d
cd /etc/keepalived
printf '%s\\n' '$ID=52' 'include conf.d/*.conf' '! virtual_router_id 9' 'virtual_router_id \${ID}' >keepalived.conf
echo 'vrrp_instance a { virtual_router_id 51 virtual_ipaddress { 10.1.0.80/24 dev eth1 } }' >conf.d/web.conf`

test('among several addresses, a node gets one that stays on the machine', () => {
  const addresses = `ip address add 10.1.0.9/32 dev lo
ip address add 10.1.0.80/24 dev eth1
ip address add 10.1.0.2/24 dev eth1`
  expect(factsAfter(`${OWNER_KEEPALIVED}\n${addresses}`, { network: '10.1.0.0/24' }).address).toBe('10.1.0.2')
})

test('a port is taken if its future user could not bind it', () => {
  const listeners = inBackground(`sockets = [socket.socket() for _ in range(2)]
for listener, port in zip(sockets, (10250, 10248)):
    listener.bind(('192.168.10.11', port)); listener.listen()`)
  const tunnel = 'ip link add flannel.1 type vxlan id 1 dstport 8472 dev eth0; ip link set flannel.1 up'
  const ports = [
    { protocol: 'TCP', host: '::', port: 10250 },
    { protocol: 'TCP', host: '127.0.0.1', port: 10248 },
    { protocol: 'UDP', host: '::', port: 8472 },
    { protocol: 'UDP', host: '::', port: 10250 },
  ]
  expect(factsAfter(`${tunnel}\n${listeners}`, { ports }).taken).toEqual([
    { protocol: 'TCP', port: 10250, holder: 'python3' },
    { protocol: 'UDP', port: 8472, holder: 'the interface flannel.1' },
  ])
})

test('a load balancer reports the router ids in keepalived’s files and on the wire', () => {
  const router = inBackground(
    'router = socket.socket(socket.AF_INET, socket.SOCK_RAW, 112)',
    "router.sendto(bytes([0x21, 77, 100, 1, 0, 1, 0, 0, 192, 168, 10, 1]), ('192.168.10.11', 0))",
  )
  const { pair } = factsAfter(`${OWNER_KEEPALIVED}\n${router}`, { floating: '10.1.0.80' }, 'balancer')
  expect(pair).toMatchObject({ routerIds: [51, 52, 77], isConfiguredByOwner: true, isConnected: false })
})
