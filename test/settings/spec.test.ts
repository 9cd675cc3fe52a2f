import { expect, test } from '@jest/globals'
import { inputsOf } from '../../src/entry/inputs-of.ts'
import { readInputs } from '../../src/runtime/inputs.ts'
import { readRequest } from '../../src/settings/read-request.ts'
import { inputs } from '../../src/settings/table/inputs.ts'
import { clusterSpec } from '../../src/settings/table/spec.ts'
import { agentGroups } from '../../src/settings/values/agent-groups.ts'

const everyInput = inputsOf(inputs)

const environment = (given: Record<string, string>) =>
  Object.fromEntries(Object.entries(given).map(([name, value]) => [`INPUT_${name.toUpperCase()}`, value]))

/** The error message for these inputs; empty if they are valid. */
function faultsOf(given: Record<string, string>): string {
  try {
    readInputs(everyInput, environment({ 'cluster-name': 'pr-42', ...given }))
    return ''
  } catch (error) {
    return (error as Error).message
  }
}

test('only cluster-name is required', () => {
  const given = readInputs(everyInput, environment({ 'cluster-name': 'pr-42' }))
  const read = clusterSpec(given)
  expect(read).toMatchObject({
    spec: {
      clusterName: 'pr-42',
      servers: 3,
      agents: 3,
      clusterCidr: '10.42.0.0/16',
      serverTaints: ['CriticalAddonsOnly=true:NoExecute'],
      timeout: 1200,
      hubble: true,
      ciliumValues: {},
    },
  })
})

test.each([
  ['servers', '4', /Use 3 or 5/],
  ['servers', 'three', /1, 3, 5 or 7/],
  ['agents', '-1', /from 0 to 1000/],
  ['cluster-name', 'Has-Upper', /lower-case/],
  ['cluster-name', 'a-name-that-is-much-too-long', /1 to 27/],
  ['cluster-name', 'internal-lb', /internal-/],
  ['cluster-name', 'feature/ABC-12_new.login', /: use feature-abc-12-new-login$/m],
  ['cluster-name', '42_sg-x', /: use x$/m],
  ['cluster-cidr', '10.42.0.1/16', /did you mean 10\.42\.0\.0\/16/],
  ['cluster-cidr', '10.42.0.0', /use CIDR notation/],
  ['server-instance-type', 'big', /t3\.large/],
  ['rke2-version', '1.35.x', /v1\.35/],
  ['rke2-version', 'v1.35.4+k3s1', /v1\.35\.4\+rke2r1/],
  ['rke2-version', 'newest', /stable, latest/],
  ['agent-labels', 'node-role.kubernetes.io/worker=true', /Role labels are set automatically/],
  ['agent-labels', 'kubernetes.io/team=a', /example\.com\/team/],
  ['agent-labels', 'team', /key=value/],
  ['server-taints', 'dedicated=x:Never', /NoSchedule/],
  ['server-taints', 'dedicated=x:NoSchedule', /prevents the installation of Cilium.*CriticalAddonsOnly=true/],
  ['server-taints', 'node-role.kubernetes.io/control-plane:NoExecute', /prevents the installation of Cilium/],
  ['ttl', '4 hours', /90s, 15m, 2h/],
  ['hubble', 'maybe', /true or false/],
  ['image', 'windows', /ubuntu-24\.04/],
  ['cilium-values', 'cilium: {debug: true}', /at the top level/],
  ['cilium-values', 'hostServices: {enabled: true}', /socketLB\.enabled/],
  ['cilium-values', 'tunnel: vxlan', /tunnelProtocol/],
  ['cilium-values', 'kubeProxyReplacement: strict', /must be true/],
  ['cilium-values', '{', /not YAML/],
  ['service-cidr', '10.42.128.0/17', /overlaps cluster-cidr/],
  ['load-balancer', 'internet-facing', /needs the ranges/],
  ['subnet-ids', 'subnet-1', /"subnet-1" is not a subnet id/],
  ['allowed-cidrs', 'runner, home', /"home" is not a range/],
  ['min-zones', '0', /from 1 to 6/],
  ['vpc-cidr', '10.0.0.0/8', /between \/16 and \/24/],
  ['vpc-cidr', '10.0.0.0/28', /between \/16 and \/24/],
  ['create-vpc', 'perhaps', /true or false/],
  ['permissions-boundary', 'limit', /must be the ARN of a policy/],
  ['iam-path', 'team-a/nodes/', /must begin and end with a slash/],
  ['iam-path', '/team-a', /must begin and end with a slash/],
  ['iam-path', `/${'x'.repeat(511)}/`, /at most 512 characters/],
  ['server-instance-type', 't3.large, big', /"big" is not an EC2 instance type/],
  ['agent-instance-type', 'none', /at least one/],
  ['agent-capacity-type', 'reserved', /on-demand/],
  ['node-groups', 'name: a', /must be a list of groups/],
  ['node-groups', '- *a', /node-groups: not YAML: Unresolved alias/],
  ['node-groups', '- { name: a }', /group 1: count: is required/],
  [
    'node-groups',
    '- { name: a, count: 1, size: 2 }',
    /group 1: unknown key "size"; valid keys are name, count/,
  ],
  ['node-groups', '[{ name: a, count: 1 }, { name: a, count: 1 }]', /two groups are called a/],
  ['node-groups', '[{ name: a, count: 600 }, { name: b, count: 600 }]', /1200 agents, and at most 1000/],
  [
    'node-groups',
    '- { name: a, count: 1, labels: "kubernetes.io/team=x" }',
    /group 1: labels: the kubelet rejects/,
  ],
  ['node-groups', '- { name: a, count: 1, taints: "x=y:Never" }', /group 1: taints: .*NoSchedule/],
  ['node-groups', '- { name: a, count: 1, architecture: riscv }', /x86_64 or arm64/],
])('%s: %s is rejected', (name, value, words) => {
  expect(faultsOf({ [name]: value })).toMatch(words)
})

test.each([
  [{ 'create-vpc': 'true', 'vpc-id': 'vpc-0123456789abcdef0' }, /create-vpc: .*combined with vpc-id/],
  [
    { 'create-vpc': 'true', 'subnet-ids': 'subnet-0123456789abcdef0' },
    /create-vpc: .*combined with subnet-ids/,
  ],
  [{ 'create-vpc': 'true', 'create-endpoints': 'true' }, /create-endpoints: .*need no endpoints/],
  [
    { 'create-vpc': 'true', 'vpc-cidr': '10.42.0.0/16' },
    /vpc-cidr: .*overlaps cluster-cidr 10\.42\.0\.0\/16/,
  ],
  [
    { 'instance-profile': 'own', 'permissions-boundary': 'arn:aws-cn:iam::123456789012:policy/x/limit' },
    /permissions-boundary: only applies to the role that rke2-action creates/,
  ],
  [
    { 'instance-profile': 'own', 'iam-path': '/team-a/' },
    /iam-path: only applies to the role that rke2-action creates/,
  ],
  [
    { hubble: 'false', 'cilium-values': 'hubble: {relay: {enabled: true}}' },
    /cilium-values: .*set hubble.enabled: true/,
  ],
  [{ 'rke2-version': 'v1.35.7+rke2r1', 'cilium-values': 'preferIpv6: true' }, /this RKE2 version has 1\.19/],
])('%j can’t be combined', (given, words) => {
  expect(faultsOf(given)).toMatch(words)
})

test.each<[Record<string, string>, string]>([
  [
    { 'cluster-cidr': '10.42.0.0/30' },
    'cluster-cidr: 10.42.0.0/30 has room for 0 nodes, since each gets a /24, but the cluster has 3 servers and 3 agents. Use a /21 or larger, such as 10.42.0.0/16',
  ],
  [
    { 'cluster-cidr': '10.42.0.0/22' },
    'cluster-cidr: 10.42.0.0/22 has room for 4 nodes, since each gets a /24, but the cluster has 3 servers and 3 agents. Use a /21 or larger, such as 10.42.0.0/16',
  ],
  [
    { agents: '1000' },
    'cluster-cidr: 10.42.0.0/16 has room for 256 nodes, since each gets a /24, but the cluster has 3 servers and 1000 agents. Use a /14 or larger, such as 10.32.0.0/14',
  ],
  [
    { 'node-groups': '[{ name: a, count: 200 }, { name: b, count: 54 }]' },
    'cluster-cidr: 10.42.0.0/16 has room for 256 nodes, since each gets a /24, but the cluster has 3 servers and 254 agents. Use a /15 or larger, such as 10.32.0.0/15',
  ],
  [
    { 'service-cidr': '10.43.0.0/30' },
    'service-cidr: 10.43.0.0/30 has 4 addresses, and RKE2 needs the tenth for DNS. Use a /28 or larger, such as 10.43.0.0/16',
  ],
  [
    { 'service-cidr': '11.0.0.0/8', 'rke2-version': 'v1.33' },
    'service-cidr: 11.0.0.0/8 is larger than the /12 that Kubernetes allows before 1.34. Use a /12 or smaller, such as 10.43.0.0/16',
  ],
])('%j: a range of the wrong size is rejected', (given, words) => {
  expect(faultsOf(given)).toBe(`1 input is invalid:\n  ${words}`)
})

test.each<Record<string, string>>([
  { agents: '253' },
  { agents: '1000', 'cluster-cidr': '10.32.0.0/14' },
  { 'cluster-cidr': '10.42.0.0/24', servers: '1', agents: '0' },
  { 'service-cidr': '10.43.0.0/28' },
  { 'service-cidr': '11.0.0.0/8', 'rke2-version': 'v1.34.1+rke2r1' },
  { 'service-cidr': '10.48.0.0/12', 'rke2-version': 'v1.33' },
])('%j: a range that is just large enough is valid', (given) => {
  expect(faultsOf(given)).toBe('')
})

test('vpc-cidr is ignored without create-vpc', () => {
  expect(faultsOf({ 'vpc-cidr': '10.42.0.0/16' })).toBe('')
})

test('all errors are reported at once, including those about combinations', () => {
  const error = faultsOf({ servers: '2', ttl: 'long', 'service-cidr': '10.42.0.0/16', image: 'x' })
  expect(error.split('\n')).toHaveLength(5)
  for (const name of ['servers', 'ttl', 'service-cidr', 'image']) expect(error).toContain(`  ${name}: `)
})

test('agents is the total of the groups', () => {
  const groups =
    '[{ name: arm, count: 2, instance-type: m7g.large }, { name: gpu, count: 5, labels: [gpu=yes] }]'
  const given = readInputs(everyInput, environment({ 'cluster-name': 'a', 'node-groups': groups }))
  expect(clusterSpec(given)).toMatchObject({
    spec: { agents: 7, nodeGroups: [{ name: 'arm' }, { name: 'gpu' }] },
  })
})

test('agents in config is refused beside the input node-groups', () => {
  const given = { 'node-groups': '[{ name: gpu, count: 1 }]', config: 'agents: 1' }
  expect(faultsOf(given)).toMatch(/agents: can’t be combined with node-groups/)
})

test('a group inherits the inputs for all agents', () => {
  const read = clusterSpec(
    { 'cluster-name': 'a' },
    'agent-labels: a=1\nnode-groups: [{ name: x, count: 2, labels: b=2 }]',
  )
  if ('faults' in read) throw new Error(JSON.stringify(read.faults))
  expect(agentGroups(read.spec)).toEqual([
    {
      name: 'x',
      count: 2,
      instanceTypes: ['t3.large'],
      architecture: undefined,
      capacityType: 'on-demand',
      image: 'ubuntu-24.04',
      labels: ['a=1', 'b=2'],
      taints: [],
    },
  ])
})

test('a list is separated by commas or lines, and none is an empty list', () => {
  const given = readInputs(
    everyInput,
    environment({ 'cluster-name': 'a', 'agent-labels': 'a=1, b=2\nc=3', 'server-taints': 'none' }),
  )
  expect(given['agent-labels']).toEqual(['a=1', 'b=2', 'c=3'])
  expect(given['server-taints']).toEqual([])
})

test('an input wins over the config file, a default does not', () => {
  const config = 'servers: 5\nagents: 10\ncilium-values: { debug: { enabled: true } }'
  const { given } = readInputs(everyInput, environment({ 'cluster-name': 'a', agents: '5', config }))
  expect(readRequest(given).spec).toMatchObject({
    servers: 5,
    agents: 5,
    ciliumValues: { debug: { enabled: true } },
  })
})

test('combinations are validated with the value that wins', () => {
  const config = 'cluster-cidr: 10.43.0.0/16'
  expect(faultsOf({ config })).toMatch(/overlaps/)
  expect(faultsOf({ config, 'cluster-cidr': '10.42.0.0/16' })).toBe('')
})

test('rke2-config does not replace a typed default', () => {
  const given = { 'rke2-config': 'cluster-cidr: 10.52.0.0/16' }
  expect(faultsOf(given)).toBe('')
  expect(faultsOf({ ...given, 'cluster-cidr': '10.42.0.0/16' })).toMatch(/Remove one of them/)
})

test('a config file is validated in the same way', () => {
  const error = faultsOf({ config: 'sevrers: 3\nservers: 4\ncluster-cidr: 10.43.0.0/16\n' })
  expect(error.split('\n').slice(1)).toEqual([
    '  config: unknown key "sevrers": did you mean "servers"?',
    expect.stringMatching(/^ {2}config: servers: .*Use 3 or 5/),
    expect.stringMatching(/^ {2}service-cidr: 10\.43\.0\.0\/16 overlaps cluster-cidr 10\.43/),
  ])
})

test('an expression that GitHub has not evaluated is refused, except in a comment', () => {
  const expression = ['$', '{{ steps.ecr.outputs.password }}'].join('')
  const registries = `{ configs: { a.test: { auth: { password: "${expression}" } } } }`
  expect(faultsOf({ config: `registries: ${registries}` })).toMatch(/config: registries: GitHub evaluates/)
  expect(faultsOf({ registries })).toMatch(/registries: GitHub evaluates/)
  expect(faultsOf({ config: `servers: 3 # ${expression}` })).toBe('')
})

test('errors of inputs, of the config and about combinations are reported together', () => {
  const error = faultsOf({
    servers: '2',
    'service-cidr': '10.44.0.0/16',
    config: 'foo: 1\ncluster-cidr: 10.44.0.0/16',
  })
  expect(error.split('\n').slice(1)).toEqual([
    expect.stringMatching(/^ {2}servers: /),
    '  config: unknown key "foo"',
    expect.stringMatching(/^ {2}service-cidr: 10\.44\.0\.0\/16 overlaps/),
  ])
})

test('a config that fixes a combination of inputs is valid', () => {
  expect(faultsOf({ agents: '1000', config: 'cluster-cidr: 10.32.0.0/13' })).toBe('')
})

test.each([
  ['{', /^ {2}config: not YAML/m],
  ['no/such.yaml', /^ {2}config: there is no file no\/such\.yaml\. The path is relative/m],
  ['test', /^ {2}config: test is a directory/m],
])('an unreadable config is reported together with the errors of inputs: %s', (config, words) => {
  const error = faultsOf({ servers: '2', config })
  expect(error).toMatch(words)
  expect(error).toMatch(/^2 inputs are invalid:\n {2}servers: /)
})

test.each([
  ['servers: [1]', 'config: servers: must be 1, 3, 5 or 7'],
  ['agents: {}', 'config: agents: must be a whole number of agents from 0 to 1000'],
  ['ttl: 4', 'config: ttl: must be a number with s, m, h or d, such as 90s, 15m, 2h'],
  ['join: true', 'config: join: must be parallel or serial'],
  ['rke2-version: []', 'config: rke2-version: must be a version, such as v1.35'],
  ['cluster-cidr: 10', 'config: cluster-cidr: "10" is not a range'],
  ['artifact-url: []', 'config: artifact-url: must be a URL that starts with https://'],
  ['vpc-id: 1', 'config: vpc-id: must be a VPC id: vpc-…'],
])('a value of the wrong type is rejected, with what it must be: %s', (config, words) => {
  expect(faultsOf({ config })).toContain(`:\n  ${words}`)
})

test.each([
  ['load-balancer', 'must be internal or internet-facing'],
  ['health-check', 'must be fast or classic'],
  ['join', 'must be parallel or serial'],
  ['on-busy', 'must be fail or wait'],
  ['agent-capacity-type', 'must be on-demand or spot'],
])('%s: the error lists the valid values', (name, words) => {
  expect(faultsOf({ [name]: 'other' })).toBe(`1 input is invalid:\n  ${name}: ${words}`)
})

test('without agents, servers have no taints', () => {
  expect(clusterSpec({ 'cluster-name': 'a', agents: 0 })).toMatchObject({ spec: { serverTaints: [] } })
})

test.each([
  'CriticalAddonsOnly=true:NoSchedule',
  'node-role.kubernetes.io/control-plane:NoSchedule',
  'node-role.kubernetes.io/etcd=true:NoExecute',
  'dedicated=x:PreferNoSchedule',
])('servers can have the taint %s, which RKE2’s install jobs tolerate', (taint) => {
  expect(clusterSpec({ 'cluster-name': 'a', 'server-taints': [taint] })).toMatchObject({ spec: {} })
})
