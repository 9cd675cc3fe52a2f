import { expect, test } from '@jest/globals'
import { linkPython } from '../../../../src/platform/nodes/lib/link.ts'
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
  const program = linkPython(`from lib import netns\nprint(netns.find_pod('x', ['${address}']).network.name)`)
  const { stdout, stderr } = createMachine().enter(['sh', '-c', NETWORKS, program])
  return `${stdout}${stderr}`.trim()
}

test.each([
  ['10.42.0.3', 'a'],
  ['10.42.0.4', 'b'],
  ['10.42.0.5', 'the test pod is not here'],
])('the network with the address %s is found beside one without addresses', (address, found) => {
  expect(networkOf(address)).toBe(found)
})
