import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { knownRelease } from '../../../bin/build/upstream/known-release.ts'
import { compareDirectory } from '../../../bin/build/upstream/main.ts'
import { ensureKubernetesClients } from '../../../local-cloud/src/host/tools/kubernetes-clients.ts'
import { type Content, writeRelease } from './small-release.ts'

const scratch = mkdtempSync(join(tmpdir(), 'rke2-action-upstream-'))
afterAll(() => rmSync(scratch, { recursive: true, force: true }))

const VERSION = 'v1.36.3+rke2r1'
const standIn = {
  images: () => ['docker.io/rancher/mirrored-pause:3.6'],
  units: { 'rke2-server.service': '[Service]\nType=notify\n' },
}
const known = knownRelease(VERSION, 'amd64', standIn)

const OBJECTS = `
{{ if .Values.brand }}{{ if .Values.MTU }}{{ fail "MTU is called mtu" }}{{ end }}{{ end }}
kind: ConfigMap
metadata: { name: cilium-config }
---
kind: DaemonSet
metadata: { name: cilium }
spec: { template: { spec: { containers: [{ image: 'rancher/mirrored-cilium-cilium:v1.19.3', ports: [{ hostPort: 4244 }] }] } } }
---
kind: Deployment
metadata: { name: cilium-operator }
`

/** Objects that need CRDs, each with the conditions that the code knows. */
const objectsWithCrds = (lines: readonly string[]) =>
  lines
    .map((line) => {
      const [group, ...conditions] = line.replaceAll('?', '').split(' ')
      const tests = conditions.map((one) => {
        const [path, text] = one.replace('!', '').split('=')
        if (text) return `(eq .Values.${path} "${text}")`
        return one.startsWith('!') ? `(not .Values.${path})` : `.Values.${path}`
      })
      return `---\n{{ if and ${tests.join(' ')} true }}\napiVersion: ${group}/v1\nkind: Other\nmetadata: { name: other }\n{{ end }}\n`
    })
    .join('')

/** The chart's values with which the same conditions are met by default. */
const defaultsFor = (lines: readonly string[]) =>
  new Map(
    lines.flatMap((line) =>
      line
        .split(' ')
        .slice(1)
        .map((one) => {
          const [path = '', text] = one.replaceAll(/[!?]/g, '').split('=')
          return [
            path,
            one.startsWith('!') ? false : one.endsWith('?') ? (text ?? true) : text ? 'other' : false,
          ] as const
        }),
    ),
  )

const crdsOf = (minor: number) => known.cilium.charts[minor]?.crds ?? []

const ROLE = 'kind: Role\nmetadata: { name: reader }\nrules:\n- apiGroups:\n  - read.example\n'

const differentObjects = OBJECTS.replace('mirrored-cilium-cilium', 'cilium')
  .replace('4244', '4999')
  .replace('name: cilium }', 'name: agent }')
  .replace('kind: ConfigMap', 'apiVersion: brand.example/v1\nkind: ConfigMap')

/** A release in which everything is as the code knows it. */
const asKnown: Content = {
  version: VERSION,
  settings: { ...known.settings },
  hidden: ['disable-agent'],
  charts: ['rke2-cilium', 'rke2-coredns', 'rke2-traefik'],
  ciliumChart: '1.19.601',
  ciliumKeys: known.cilium.charts[19]?.keys ?? {},
  ciliumValues: defaultsFor(crdsOf(19)),
  templates: { 'rke2-cilium': `${OBJECTS}${objectsWithCrds(crdsOf(19))}` },
  images: {
    core: ['docker.io/rancher/mirrored-pause:3.7'],
    cilium: ['docker.io/rancher/mirrored-cilium-cilium:v1.19.3'],
  },
  units: { 'rke2-server.service': '# A comment\n[Service]\nType=notify\n' },
  files: known.programFiles.filter((file) => !/bin\/rke2$|rke2-server.service$/.test(file)),
}

function compare(name: string, content: Content) {
  const directory = join(scratch, name)
  writeRelease(directory, content)
  return compareDirectory({
    directory,
    arch: 'amd64',
    helm: ensureKubernetesClients(() => undefined).helm,
    standIn,
  })
}

test('a release that the code knows has no differences', () => {
  expect(compare('known', asKnown)).toMatchObject({ release: VERSION, findings: [] })
})

test('each part of a release that differs is found, with its effect and the place to change', () => {
  const { 'tls-san': _, ...settings } = knownRelease('v1.36.99+rke2r1', 'amd64', standIn).settings
  const { MTU: __, ...ciliumKeys } = known.cilium.charts[20]?.keys ?? {}
  const { findings, report } = compare('differs', {
    ...asKnown,
    version: 'v1.36.99+rke2r1',
    settings: {
      ...settings,
      debug: { takes: 'text', roles: 'both' },
      brand: { takes: 'flag', roles: 'server' },
    },
    charts: [...asKnown.charts.slice(0, 2), 'rke2-brand'],
    ciliumChart: '1.99.0',
    ciliumKeys: { ...ciliumKeys, brand: { enabled: {} } },
    ciliumValues: defaultsFor(crdsOf(20)),
    templates: {
      'rke2-cilium': `${differentObjects}${objectsWithCrds(crdsOf(20).slice(1))}
---
${ROLE}`,
      'rke2-brand': '{{ fail "brand needs a name" }}',
    },
    images: { ...asKnown.images, core: [] },
    units: { 'rke2-server.service': '[Service]\nType=exec\n' },
    files: [...asKnown.files.filter((file) => !file.endsWith('sysctl.conf')), 'share/rke2/brand'],
  })
  expect(findings.map(({ part, change, what, effect }) => `${part}, ${change}: ${what} (${effect})`)).toEqual(
    [
      'release, new: v1.36.99+rke2r1 (differs)',
      'settings, new: brand (refused)',
      'settings, gone: tls-san (ignored)',
      'settings, changed: debug (breaks)',
      'charts, new: rke2-brand (refused)',
      'charts, gone: rke2-traefik (breaks)',
      'charts, changed: rke2-brand (differs)',
      'objects, new: DaemonSet/agent (differs)',
      'Cilium, changed: 1.99 (ignored)',
      'Cilium, new: brand (refused)',
      'Cilium, gone: MTU (ignored)',
      'Cilium, new: brand.example (breaks)',
      `Cilium, gone: ${crdsOf(20)[0]} (refused)`,
      'Cilium, new: read.example (breaks)',
      'Cilium, new: source of 1.99 (differs)',
      'Cilium, changed: our values with Tailscale (breaks)',
      'Cilium, gone: DaemonSet/cilium (breaks)',
      'images, new: rancher/cilium (breaks)',
      'images, gone: rancher/mirrored-pause (differs)',
      'ports, new: 4999 (breaks)',
      'files, gone: share/rke2/rke2-cis-sysctl.conf (breaks)',
      'files, new: share/rke2/brand (differs)',
      'units, new: rke2-server.service: Type=exec (differs)',
      'units, gone: rke2-server.service: Type=notify (differs)',
    ],
  )
  expect(report).toMatch(
    /our values with Tailscale`\n {2}- breaks: the chart refuses them: MTU is called mtu\n {2}- fix: src\/decisions\/cilium\/cilium-values\.ts/,
  )
  expect(report).toMatch(/`npm run upstream -- v1\.36\.99\+rke2r1 --update`/)
})

test('a directory that is no release is named, with what it lacks', () => {
  const options = { directory: scratch, arch: 'amd64', helm: 'helm', standIn } as const
  expect(() => compareDirectory(options)).toThrow(
    `${scratch} is no release of RKE2: it has no rke2.linux-amd64.tar.gz`,
  )
})
