import { expect, test } from '@jest/globals'
import podNetworks from '../../../../src/verify/checks/scripts/pod-networks.py'
import { createMachine } from './machine.ts'

// `new` is the network of a pod that is just starting: it has no address yet.
const NETWORKS = `set -e
mount -t tmpfs tmpfs /run
for name in new a b; do ip netns add $name; done
for pod in 'a 10.42.0.3' 'b 10.42.0.4'; do
  nsenter --net=/run/netns/\${pod% *} sh -c "ip link set lo up; ip address add \${pod#* }/32 dev lo"
done
exec /usr/bin/python3 -ISc "$0"`

function networkOf(address: string) {
  const program = `${podNetworks}\nprint(network_of('${address}')[0])`
  const { stdout, stderr } = createMachine().enter(['sh', '-c', NETWORKS, program])
  return `${stdout}${stderr}`.trim()
}

test.each([
  ['10.42.0.3', 'a'],
  ['10.42.0.4', 'b'],
  ['10.42.0.5', 'no network on this machine has the address 10.42.0.5'],
])('the network with the address %s is found beside one without addresses', (address, found) => {
  expect(networkOf(address)).toBe(found)
})
