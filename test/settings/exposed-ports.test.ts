import { expect, test } from '@jest/globals'
import { stringify } from 'yaml'
import { clusterSpec } from '../../src/settings/table/spec.ts'
import { describeExposed, exposedNodes } from '../../src/settings/values/exposed-ports.ts'
import { aCluster } from '../actions/verify-ha/checks/a-cluster.ts'

const read = (settings: object) => clusterSpec({}, stringify({ 'cluster-name': 'pr-42', ...settings }))

function specOf(settings: object) {
  const result = read(settings)
  if ('faults' in result) throw new Error(JSON.stringify(result.faults))
  return result.spec
}

const faultsOf = (settings: object) => {
  const result = read(settings)
  return 'faults' in result
    ? result.faults.map(({ input, message }) => `${input}: ${message}`).join('\n')
    : ''
}

test.each([
  ['443, 80\n80', [80, 443]],
  [
    [30_080, '80'],
    [80, 30_080],
  ],
  [80, [80]],
  ['none', []],
  ['', []],
])('ports as text, as a list or as a number: %j', (expose, ports) => {
  expect(specOf({ expose }).expose).toEqual(ports)
})

test.each([
  [{ expose: 'http' }, /expose: "http" is not a port/],
  [{ expose: '80, 70000' }, /expose: "70000" is not a port/],
  [{ expose: '10250' }, /10250 can’t be exposed, because nodes use it for kubelet/],
  [{ expose: '2222:22' }, /22 can’t be exposed/],
  [{ expose: '0.0.0.0:8080:80' }, /is not a port/],
  [{ expose: '80, 8080:80' }, /80 and 8080:80 use the same port/],
  [{ expose: '8080, 8080:80' }, /use the same port/],
  [{ expose: '22' }, /22 can’t be exposed/],
  [{ expose: '1,2,3,4,5,6,7,8,9' }, /at most 8 ports/],
  [{ 'expose-cidrs': '203.0.113.0/24' }, /expose-cidrs: has no effect without expose/],
  [{ expose: '80', balancer: 'none' }, /expose: there is no load balancer/],
  [
    { expose: '80', topology: 'datacenter', 'balancer-address': '192.168.10.5' },
    /nginx machines only forward 6443 and 9345/,
  ],
  [{ expose: '80, 30080', 'cluster-name': 'a'.repeat(27) }, /30080: .*at most 26 characters/],
])('refused: %j', (settings, message) => {
  expect(faultsOf(settings)).toMatch(message)
})

test.each([
  ['v1.35.8+rke2r1', {}, 80, 'the ingress controller ingress-nginx'],
  ['v1.36.0+rke2r1', {}, 443, 'the ingress controller traefik'],
  ['v1.36.0+rke2r1', { 'ingress-controller': 'ingress-nginx' }, 80, 'the ingress controller ingress-nginx'],
  ['v1.35.8+rke2r1', { 'ingress-controller': ['none'] }, 80, 'your own ingress controller'],
  ['v1.35.8+rke2r1', {}, 30_080, 'your NodePort or hostPort'],
  ['v1.35.8+rke2r1', {}, 8080, 'your hostPort'],
  ['v1.35.8+rke2r1', {}, 32_768, 'your hostPort'],
])('RKE2 %s with %j: port %s is for %s', (version, config, port, words) => {
  expect(describeExposed(specOf({ 'rke2-config': config }), port, version)).toBe(words)
})

const exposedIn = (settings: object, nodes = aCluster(1, 3)) =>
  exposedNodes(specOf({ servers: 1, ...settings }), nodes).map(({ name }) => name)

test('application traffic goes to agents without taints, or else to every node', () => {
  expect(exposedIn({ agents: 3 })).toEqual(['pr-42-agent-1', 'pr-42-agent-2', 'pr-42-agent-3'])
  expect(exposedIn({ agents: 0 }, aCluster(1, 0))).toEqual(['pr-42-server-1'])
  expect(exposedIn({ agents: 3, 'agent-taints': 'gpu=true:NoSchedule' })).toHaveLength(4)
  // The load balancer has room for a limited number of targets.
  expect(exposedIn({ agents: 200 }, aCluster(1, 200))).toHaveLength(50)
})

test('8080:80 exposes port 80, and chooses the port on this machine', () => {
  expect(specOf({ expose: '443, 8080:80' })).toMatchObject({ expose: [80, 443], hostPorts: { 80: 8080 } })
})
