import { expect, test } from '@jest/globals'
import { parse, stringify } from 'yaml'
import { serverConfig } from '../../src/decisions/node-config/rke2-config.ts'
import { clusterSpec } from '../../src/settings/table/spec.ts'
import { auditPolicy, policyFiles } from '../../src/settings/values/server-policies.ts'

const POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # Logs of health checks would be long.
  - { level: None, nonResourceURLs: ["/healthz*", /version] }
  - level: Metadata
    resources: [{ group: "", resources: [secrets, configmaps] }]
`

const read = (settings: object) => clusterSpec({}, stringify({ 'cluster-name': 'pr-42', ...settings }))

function specOf(settings: object) {
  const result = read(settings)
  if ('faults' in result) throw new Error(JSON.stringify(result.faults))
  return result.spec
}

test('the configuration of servers names the files that they get', () => {
  const spec = specOf({ 'audit-policy': POLICY, 'pod-security': 'baseline' })
  const files = policyFiles(spec)
  const named = [
    serverConfig(spec)['audit-policy-file'],
    serverConfig(spec)['pod-security-admission-config-file'],
  ]
  expect(named).toEqual(Object.keys(files))
  const [audit, podSecurity = ''] = Object.values(files)
  expect(audit).toBe(POLICY)
  expect(parse(podSecurity).plugins[0].configuration.defaults.enforce).toBe('baseline')
  expect(policyFiles(specOf({}))).toEqual({})
})

const withRule = (rule: string) => `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - ${rule}\n`

test.each([
  [withRule('{ level: All }'), 'rules: 1: level: must be one of None, Metadata'],
  [withRule('{ level: None, resource: [] }'), 'rules: 1: an audit policy has no resource here'],
  [withRule('{ level: None, nonResourceURLs: [healthz] }'), 'must begin with /'],
  [withRule('{ level: None, nonResourceURLs: [/a], namespaces: [b] }'), 'can’t be combined'],
  [withRule('{ level: None, resources: [{ resourceNames: [a] }] }'), 'resourceNames needs resources'],
  [withRule('{ level: None, resources: [{ group: rbac.authorization.k8s.io/v1 }] }'), 'without its version'],
  ['apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: []\n', 'needs at least one rule'],
  ['apiVersion: v1\nkind: Policy\nrules: [{ level: None }]\n', 'must be audit.k8s.io/v1'],
  ['audit.yaml', 'there is no file audit.yaml'],
])('an audit policy that the API server would reject is an error: %j', (text, message) => {
  const faults = auditPolicy.safeParse(text).error?.issues.map((issue) => issue.message)
  expect(faults).toEqual([expect.stringContaining(message)])
})

test('a policy is written to the path in rke2-config; without one only node-setup or the user’s own image can have that file', () => {
  const path = '/etc/own/audit.yaml'
  const settings = { 'rke2-config': { 'audit-policy-file': path }, image: 'ubuntu-24.04' }
  const spec = specOf({ ...settings, 'audit-policy': POLICY })
  expect([Object.keys(policyFiles(spec)), serverConfig(spec)['audit-policy-file']]).toEqual([[path], path])
  expect(JSON.stringify(read(settings))).toContain('Write yours with node-setup, or set audit-policy instead')
  expect(read({ ...settings, 'node-setup': `echo >${path}\n` })).toHaveProperty('spec')
  expect(read({ ...settings, image: 'ami-0123456789abcdef0' })).toHaveProperty('spec')
})
