import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { toNodeConfig } from '../../../src/simulated-rke2/config/node-config.ts'
import {
  checkControlPlaneKind,
  checkJoinedControlPlane,
} from '../../../src/simulated-rke2/control-plane/check-control-plane.ts'
import {
  chooseControlPlane,
  readControlPlane,
} from '../../../src/simulated-rke2/control-plane/choose-control-plane.ts'
import { initialization } from '../../../src/simulated-rke2/control-plane/cloud-controller.ts'
import { policyFlags } from '../../../src/simulated-rke2/control-plane/server-policies.ts'
import {
  apiServerFlags,
  controllerManagerFlags,
  schedulerFlags,
  toArguments,
} from '../../../src/simulated-rke2/control-plane/upstream-flags.ts'

const directory = mkdtempSync(join(tmpdir(), 'rke2-action-control-plane-'))
afterAll(() => rmSync(directory, { recursive: true }))
const VERSION = 'v1.35.7+rke2r1'

test.each([
  ['light', '/programs', { kind: 'light' }],
  ['auto', undefined, { kind: 'light' }],
  ['auto', '/programs', { kind: 'upstream', programs: '/programs' }],
  ['upstream', '/programs', { kind: 'upstream', programs: '/programs' }],
] as const)('%s with programs %s', (choice, programs, chosen) => {
  expect(chooseControlPlane(choice, VERSION, programs)).toEqual(chosen)
})

test('the error for missing upstream programs has a hint', () => {
  expect(() => chooseControlPlane('upstream', VERSION, undefined)).toThrow(
    'build-kubernetes --version v1.35.7',
  )
})

test("a machine's settings and the programs of its own minor decide", () => {
  expect(readControlPlane(VERSION, undefined, directory)).toEqual({ kind: 'light' })
  writeFileSync(join(directory, 'settings.json'), '{"speed":20,"controlPlane":"auto"}')
  mkdirSync(join(directory, 'kubernetes/v1.34'), { recursive: true })
  expect(readControlPlane(VERSION, undefined, directory)).toEqual({ kind: 'light' })
  mkdirSync(join(directory, 'kubernetes/v1.35'))
  const programs = join(directory, 'kubernetes/v1.35')
  expect(readControlPlane(VERSION, undefined, directory)).toEqual({ kind: 'upstream', programs })
  // An upgrade doesn't change what the cluster has.
  expect(readControlPlane('v1.36.6+rke2r1', 'upstream', directory)).toEqual({ kind: 'upstream', programs })
  expect(readControlPlane(VERSION, 'light', directory)).toEqual({ kind: 'light' })
})

test('a server can’t use a database or join a cluster of the other control plane', () => {
  const file = join(directory, 'control-plane')
  checkControlPlaneKind('upstream', false, file)
  checkControlPlaneKind('upstream', true, file)
  const other = () => checkControlPlaneKind('light', true, file)
  expect(other).toThrow('started with the upstream control plane, but this server starts with light')
  expect(other).toThrow('--control-plane upstream')
  expect(readFileSync(file, 'utf8')).toBe('upstream\n')
  // Without data there is nothing to lose.
  checkControlPlaneKind('light', false, file)
  expect(() => checkJoinedControlPlane('light', 'upstream')).toThrow('the cluster runs with the upstream')
  expect(() => checkJoinedControlPlane('light', undefined)).not.toThrow()
})

/** The static pods of a real server: `name` is the component. */
interface Recorded {
  items: { metadata: { name: string }; spec: { containers: [{ args: string[] }] } }[]
}
const recorded = JSON.parse(
  readFileSync(new URL('../../../../test/fixtures/rke2/static-pods.json', import.meta.url), 'utf8'),
) as Recorded
const real = (component: string) =>
  recorded.items.find(({ metadata }) => metadata.name.startsWith(component))?.spec.containers[0].args ?? []

const { critical } = toNodeConfig(
  'server',
  new Map([
    ['node-name', ['n1']],
    ['node-ip', ['172.31.0.11']],
  ]),
)

test.each([
  ['kube-apiserver', apiServerFlags(critical), ['egress-selector-config-file']],
  ['kube-controller-manager', controllerManagerFlags(critical, 1), ['flex-volume-plugin-dir']],
  ['kube-scheduler', schedulerFlags(1), []],
])('%s gets the flags of a real server, except the listed ones', (component, flags, without) => {
  const expected = real(component).filter((flag) => !without.some((name) => flag.startsWith(`--${name}=`)))
  expect(expected.length).toBeGreaterThan(8)
  expect(new Set(toArguments(flags))).toEqual(new Set(expected))
})

test('the API server gets the policies of the settings', () => {
  const own = { profile: undefined, auditPolicyFile: '/a.yaml', podSecurityFile: '/p.yaml' }
  expect(policyFlags(own)).toMatchObject({
    'admission-control-config-file': '/p.yaml',
    'audit-policy-file': '/a.yaml',
    'audit-log-path': '/var/lib/rancher/rke2/server/logs/audit.log',
  })
  const none = { profile: undefined, auditPolicyFile: undefined, podSecurityFile: undefined }
  expect(policyFlags(none)).toEqual({ 'admission-control-config-file': '/etc/rancher/rke2/rke2-pss.yaml' })
  expect(policyFlags({ ...none, profile: 'cis' })).toMatchObject({
    'audit-policy-file': '/etc/rancher/rke2/audit-policy.yaml',
    'service-account-extend-token-expiration': 'false',
  })
})

test('timeouts are divided by the speed, down to a minimum for busy machines', () => {
  expect(controllerManagerFlags(critical, 20)).toMatchObject({
    'leader-elect-lease-duration': '6s',
    'node-monitor-grace-period': '6s',
  })
  expect(schedulerFlags(2)).toMatchObject({ 'leader-elect-lease-duration': '7.5s' })
})

test('the cloud controller initializes a node once', () => {
  const node = {
    metadata: { name: 'n1', resourceVersion: '7' },
    spec: {
      taints: [
        { key: 'node.cloudprovider.kubernetes.io/uninitialized', effect: 'NoSchedule' },
        { key: 'CriticalAddonsOnly', effect: 'NoExecute' },
      ],
    },
  }
  expect(initialization(node)).toMatchObject({
    metadata: { resourceVersion: '7', labels: { 'node.kubernetes.io/instance-type': 'rke2' } },
    spec: { providerID: 'rke2://n1', taints: [{ key: 'CriticalAddonsOnly' }] },
  })
  expect(initialization({ ...node, spec: { providerID: 'rke2://n1', taints: [] } })).toBeUndefined()
})
