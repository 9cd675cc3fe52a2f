import { expect, test } from '@jest/globals'
import { neededCrds } from '../../../bin/build/upstream/needed-crds.ts'
import { writeCrds } from '../../../bin/build/upstream/update-data.ts'

const DEFAULTS = 'agent: true\nmesh: { mode: internal }'

const neededBy = (templates) => neededCrds(templates, DEFAULTS)

test('the values with which a chart has objects that need CRDs, and those that only the user can take away', () => {
  const monitor = 'apiVersion: monitoring.coreos.com/v1\nkind: ServiceMonitor'
  expect(
    neededBy(`{{- $metrics := or .Values.metrics .Values.debug }}
{{/* A comment with .Values.other */}}
{{- if and .Values.agent (not .Values.preflight) $metrics (eq (.Values.mode | toString) "full") }}
${monitor}
{{- end }}
{{- if .Capabilities.APIVersions.Has "monitoring.coreos.com/v1" }}
${monitor}
{{- end }}
apiVersion: apps/v1`).objects,
  ).toEqual([
    'monitoring.coreos.com agent? !preflight? metrics mode=full',
    'monitoring.coreos.com agent? !preflight? debug mode=full',
  ])
})

test('of objects that need the same, the one with the fewest conditions stands for all', () => {
  const certificate = 'apiVersion: cert-manager.io/v1'
  expect(
    neededBy(`{{ if .Values.tls }}
${certificate}
{{ if .Values.relay }}
${certificate}
{{ end }}{{ end }}`).objects,
  ).toEqual(['cert-manager.io tls'])
})

test('API groups that Cilium may read', () => {
  const rule = '- apiGroups:\n  - policy.networking.k8s.io\n  - cilium.io\n  resources:\n  - x\n'
  expect(neededBy(rule)).toEqual({ objects: [], read: ['policy.networking.k8s.io'] })
})

test('two releases that differ: each line has the minors that need it', () => {
  const both = neededBy('{{ if .Values.a }}\napiVersion: x.example/v1\n{{ end }}').objects
  const newer = neededBy('{{ if .Values.b }}\napiVersion: x.example/v1\n{{ end }}').objects
  expect(
    writeCrds(
      new Map([
        [19, both],
        [20, [...both, ...newer]],
      ]),
    ),
  ).toBe('19,20 x.example a\n20 x.example b')
})
