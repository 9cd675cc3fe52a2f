import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { parse } from 'yaml'
import { parseSettings, settingsText } from '../../src/settings/stored/kept-settings.ts'
import { admissionFile, podSecurity } from '../../src/settings/values/pod-security.ts'

const FILE = `apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
  - name: PodSecurity
    configuration:
      apiVersion: pod-security.admission.config.k8s.io/v1
      kind: PodSecurityConfiguration
      defaults: { enforce: restricted, enforce-version: latest }
      # The storage driver needs the node.
      exemptions: { usernames: [], namespaces: [kube-system, storage] }
  - { name: EventRateLimit, configuration: { limits: [] } }
`

test('an admission file reaches the servers unchanged: as text, from a path, and after it was stored', () => {
  const directory = mkdtempSync(join(tmpdir(), 'pod-security-'))
  writeFileSync(join(directory, 'psa.yaml'), FILE)
  const fromPath = podSecurity.parse(join(directory, 'psa.yaml'))
  rmSync(directory, { recursive: true })
  const stored = parseSettings(settingsText({ 'pod-security': fromPath }))['pod-security']
  for (const value of [podSecurity.parse(FILE), stored]) expect(admissionFile(value)).toBe(FILE)
  expect(parse(admissionFile(podSecurity.parse(parse(FILE))))).toEqual(parse(FILE))
})

test('our own file for a standard passes as the user’s', () => {
  expect(podSecurity.safeParse(admissionFile('restricted')).error).toBeUndefined()
})

test.each([
  ['Restricted', 'must be privileged, baseline, restricted or an admission file'],
  ['psa.yaml', 'there is no file psa.yaml'],
  [FILE.replace('kube-system, ', ''), 'must include kube-system'],
  [FILE.replace('storage]', 'cattle-*]'), 'cattle-* is not the name of a namespace'],
  [FILE.replace('storage]', 'kube-system]'), 'has kube-system twice'],
  [
    FILE.replace('enforce: restricted', 'enforce: strict'),
    'plugins: 1: configuration: defaults: enforce: must be one of',
  ],
  [FILE.replace('latest', '1.35'), 'must be latest, or a version'],
  [FILE.replace('usernames', 'users'), 'an admission file has no users here'],
  [FILE.replace('name: PodSecurity', 'name: podsecurity'), 'must include PodSecurity'],
  [FILE.replace('configuration: { limits: [] }', 'path: limits.yaml'), 'Put its content under configuration'],
  [parse(FILE).plugins[0].configuration, 'A PodSecurityConfiguration goes under plugins'],
])('what would keep the API server or Cilium from starting is refused: %#', (given, message) => {
  expect(podSecurity.safeParse(given).error?.issues.map((issue) => issue.message)).toContainEqual(
    expect.stringContaining(message),
  )
})
