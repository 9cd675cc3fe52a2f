import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, expect, test } from '@jest/globals'
import { locateRefusal } from '../../src/context/locate-refusal.ts'
import { noteUserSettings, pointToSettings, readUserSettings } from '../../src/context/user-settings.ts'
import { jobFiles } from '../../src/platform/github/job-files.ts'
import { describeError, UserError } from '../../src/runtime/errors.ts'
import { settingsError } from '../../src/settings/table/settings.ts'
import { specOf } from '../../src/settings/table/spec.ts'

let directory = ''
let env = {}
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'user-settings-'))
  env = { GITHUB_RUN_ID: '1', RUNNER_TEMP: directory, GITHUB_WORKSPACE: join(directory, 'checkout') }
})
afterEach(() => rmSync(directory, { recursive: true }))

function write(text, name = 'checkout/cluster.yaml') {
  const path = join(directory, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
  return path
}

const SPEC = specOf({ 'cluster-name': 'shop' })

/** The error of a later step, which has no inputs. */
function failure(given, concerns, message, spec = SPEC) {
  noteUserSettings('shop', given, env)
  noteUserSettings('shop', {}, env)
  return pointToSettings(new UserError(message, { concerns, hint: 'Look.' }), readUserSettings(spec, env))
}
const suspectsOf = (...args) => failure(...args).places.map(({ key, file, line }) => `${key} ${file}:${line}`)

const CONFIG = `servers: 1
rke2-config:
  kube-apiserver-arg: [audit-log-maxage=30]
  kubelet-arg:
    - v=2
    - --max-pods=12
    - cluster-domain=prod.test
cilium-values: |
  debug: { enabled: true }
  egressMasqueradeInterfaces: bond0
manifests: |
  { apiVersion: cilium.io/v2, kind: CiliumClusterwideNetworkPolicy, metadata: { name: allow-partner } }
  ---
  apiVersion: helm.cattle.io/v1
  kind: HelmChartConfig
  metadata: { name: rke2-traefik, namespace: kube-system }
  spec:
    valuesContent: |-
      pilot: { token: hunter2-of-the-user }
      ports:
        web:
          redirectTo: websecure
`

test.each([
  [['kubelet'], '1 Too many pods', 'kubelet-arg max-pods cluster.yaml:6', 3],
  [['dns'], 'not found in svc.prod.test', 'kubelet-arg cluster-domain cluster.yaml:7', 1],
  [['rke2-cilium'], 'no device bond0', 'cilium-values egressMasqueradeInterfaces cluster.yaml:10', 2],
  [['policies'], 'dropped', 'CiliumClusterwideNetworkPolicy allow-partner cluster.yaml:12', 1],
  [
    ['rke2-traefik'],
    'redirectTo is gone',
    'HelmChartConfig rke2-traefik ports.web.redirectTo cluster.yaml:22',
    2,
  ],
  // Quoted by a component that it doesn't configure.
  [
    ['kube-apiserver'],
    'flag --egress-masquerade-interfaces',
    'cilium-values egressMasqueradeInterfaces cluster.yaml:10',
    2,
  ],
])('a failure of %j that says "%s" points to %s', (concerns, message, first, count) => {
  const suspects = suspectsOf({ config: write(CONFIG) }, concerns, message)
  expect([suspects[0], suspects.length]).toEqual([first, count])
})

test('a component that no setting touches has no suspects, whatever plain words its error has', () => {
  const error = failure({ config: write(CONFIG) }, ['etcd'], 'debug: 12 ports enabled, true')
  expect(describeError(error)).toBe('debug: 12 ports enabled, true\n→ Look.')
})

test('at most five are listed, before the advice, and no value is printed', () => {
  const flags = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => `flag-${name}=value-of-${name}`)
  const { hint } = failure(
    { config: write(`rke2-config: { kubelet-arg: [${flags}] }`) },
    ['kubelet'],
    'flag-f',
  )
  expect(hint).toMatch(
    /^Suspects in your settings: kubelet-arg flag-f \(cluster.yaml:1\), .*flag-d \S+ Look.$/,
  )
  expect(hint).not.toContain('value-of')
})

test('a secret that Helm quotes is hidden', () => {
  const error = failure({ config: write(CONFIG) }, ['rke2-traefik'], 'Invalid value: "hunter2-of-the-user"')
  expect(`${describeError(error)} ${error.brief}`).not.toContain('hunter2')
  expect(error.places[0].line).toBe(19)
})

test('files that config names have their own lines, also as saved on Windows', () => {
  write(
    '\ufeff# closed\r\n---\r\nkind: NetworkPolicy\r\nmetadata: { name: closed }\r\n',
    'checkout/own/net.yaml',
  )
  const config = write(`manifests: ${join(directory, 'checkout/own')}`)
  expect(suspectsOf({ config }, ['policies'], '')).toEqual(['NetworkPolicy closed own/net.yaml:3'])
})

test('a config that is inline or outside the checkout gives keys, but no annotation', () => {
  for (const config of [CONFIG, write(CONFIG, 'elsewhere.yaml')])
    expect(failure({ config }, ['dns'], '')).toMatchObject({
      hint: 'Suspect in your settings: kubelet-arg cluster-domain. Look.',
      places: [],
    })
})

test('the copy that check-inputs has written points to the user’s file', () => {
  const [original, copy] = [write(CONFIG), write('servers: 1', 'copy.yaml')]
  jobFiles.configCopy.write(env, { original, copy })
  expect(suspectsOf({ config: copy }, ['dns'], '')).toEqual(['kubelet-arg cluster-domain cluster.yaml:7'])
})

test('an input replaces the keys of config, and another job has the stored ones', () => {
  const values = { 'kubelet-arg': ['cluster-dns=10.0.0.1'] }
  const expected = 'Suspect in your settings: kubelet-arg cluster-dns. Look.'
  expect(failure({}, ['dns'], '', { ...SPEC, rke2Config: values }).hint).toBe(expected)
  expect(failure({ config: write(CONFIG), 'rke2-config': values }, ['dns'], '').hint).toBe(expected)
})

test('a refusal gets the line of the key that it names, in the original of a copy', () => {
  const refusal = settingsError([{ input: 'cilium-values', message: 'egressMasqueradeInterfaces is wrong' }])
  const [original, copy] = [write(CONFIG), write('servers: 1', 'copy.yaml')]
  jobFiles.configCopy.write(env, { original, copy })
  expect(locateRefusal(refusal, { config: copy }, env).places).toMatchObject([
    { file: 'cluster.yaml', line: 10 },
  ])
  expect(locateRefusal(refusal, { config: write('a: [') }, env).places).toEqual([])
})
