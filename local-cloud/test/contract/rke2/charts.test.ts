import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { stringify } from 'yaml'
import {
  ciliumValues,
  ciliumValuesHash,
  helmChartConfig,
} from '../../../../src/decisions/cilium/cilium-values.ts'
import { ciliumConfig, ciliumRollout } from '../../../../src/platform/nodes/cilium-scripts.ts'
import type { Script } from '../../../../src/platform/nodes/node-runner.ts'
import { commandLine } from '../../../../src/platform/nodes/script.ts'
import { DEFAULT_RELEASE } from '../../../src/host/releases/known-releases.ts'
import { ensureKubernetesClients } from '../../../src/host/tools/kubernetes-clients.ts'
import { readObjects } from '../../../src/simulated-rke2/helm/deploy-manifests.ts'
import { imageLists } from '../../../src/simulated-rke2/helm/images.ts'
import { templateChart } from '../../../src/simulated-rke2/helm/run-helm.ts'
import { pullFault } from '../../../src/simulated-rke2/kubelet/images.ts'
import { isUp } from './requests.ts'
import { createSandbox, until } from './sandbox.ts'

const CHARTS = new URL('../../../src/simulated-rke2/helm/charts', import.meta.url).pathname
// Helm is slow on a busy machine.
const { helm } = ensureKubernetesClients(() => undefined)

const withoutRegistry = (image: string) => image.replace('docker.io/', '')

const render = async (values: object[], name = 'rke2-cilium') =>
  readObjects(
    await templateChart(helm, {
      name,
      chart: join(CHARTS, name),
      values: values.map((each) => stringify(each)),
    }),
  )
const find = async (values: object[], wanted: string) =>
  JSON.stringify(
    (await render(values)).findLast(
      ({ metadata: { name }, kind }) => name === wanted && !/Account|Role/.test(kind ?? ''),
    ),
  )

test.each([
  [{ kubeProxyReplacement: 'strict' }, 'must be explicitly set to a valid value (true or false)'],
  [{ hubble: { relay: { enabled: true } } }, 'Hubble Relay requires .Values.hubble.enabled=true'],
  [{ hubble: { enabled: true, ui: { enabled: true } } }, 'Hubble UI requires'],
  [{ cluster: { name: 'x'.repeat(33) } }, 'must not be more than 32 characters'],
  [{ operator: { replicas: 'two' } }, "at '/operator/replicas'"],
])('%j is rejected', async (values, words) => {
  await expect(render([values])).rejects.toThrow(words)
})

test("the operator doesn't tolerate CriticalAddonsOnly unless the values say so", async () => {
  expect(await find([], 'cilium-operator')).not.toContain('CriticalAddonsOnly')
  expect(await find([{ operator: { tolerations: [{ operator: 'Exists' }] } }], 'cilium-operator')).toContain(
    '"tolerations":[{"operator":"Exists"}]',
  )
})

test('values below a root key cilium: change nothing', async () => {
  expect(await find([{ cilium: { kubeProxyReplacement: true } }], 'cilium-config')).toContain(
    '"kube-proxy-replacement":"false"',
  )
})

test('annotations in the values are set on the pods of agents and operator', async () => {
  const annotated = (hash: string) => ({ podAnnotations: { 'rke2-action/values': hash } })
  const values = [{ ...annotated('sha256-a'), operator: annotated('sha256-b') }]
  expect(await find(values, 'cilium')).toContain('"annotations":{"rke2-action/values":"sha256-a"}')
  expect(await find(values, 'cilium-operator')).toContain('"annotations":{"rke2-action/values":"sha256-b"}')
  expect(await find([], 'cilium')).not.toContain('rke2-action')
})

test('a single operator can be updated', async () => {
  expect(await find([{ operator: { replicas: 1 } }], 'cilium-operator')).toContain('"maxUnavailable":"100%"')
  expect(await find([], 'cilium-operator')).toContain('"maxUnavailable":"50%"')
})

test('portmap is chained unless the values say otherwise', async () => {
  expect(await find([], 'cilium-config')).toContain('"cni-chaining-mode":"portmap"')
  expect(await find([{ cni: { chainingMode: 'none' } }], 'cilium-config')).toContain(
    '"cni-chaining-mode":"none"',
  )
})

test('maps are merged, lists are replaced, and an empty document is ignored', async () => {
  const found = await find([{ bpf: { masquerade: true } }, {}, { bpf: { tproxy: true } }], 'cilium-config')
  expect(found).toContain('"enable-bpf-masquerade":"true"')
})

test('nodes have the image of every chart: the release’s archives contain those of its defaults', async () => {
  const hubble = { enabled: true, relay: { enabled: true }, ui: { enabled: true } }
  const objects = await Promise.all(readdirSync(CHARTS).map((name) => render([{ hubble }], name)))
  const images = [...JSON.stringify(objects).matchAll(/"image":"([^"]+)"/g)].map(([, image]) => image)
  expect(images).toHaveLength(9)
  const archived = new Set(
    Object.values(imageLists(DEFAULT_RELEASE)).flatMap((list) => list.map(withoutRegistry)),
  )
  expect(images.filter((image) => !archived.has(image))).toHaveLength(2)
  for (const image of images) expect(pullFault(image, archived)).toBeUndefined()
})

test('new values on a running cluster restart agents and operators, and the phase waits for them', async () => {
  const options = { hubble: false, wireguard: false, servers: 1, agents: 1, ciliumValues: {} }
  const sandbox = await createSandbox()
  try {
    const [n1, n2] = await Promise.all([sandbox.node('n1', '172.31.0.11'), sandbox.node('n2', '172.31.0.12')])
    const run = (script: Script<unknown>) =>
      JSON.parse(n1.bash(commandLine(script)).trim().split('\n').at(-1) ?? '') as object
    const rollout = (values: typeof options, withinSeconds: number) =>
      run(ciliumRollout({ withinSeconds, nodeCount: 2, valuesHash: ciliumValuesHash(values) }))
    const configure = (values: typeof options) =>
      run(
        ciliumConfig({
          manifest: helmChartConfig(ciliumValues(values)),
          valuesHash: ciliumValuesHash(values),
          objects: ['helmchartconfigs.helm.cattle.io/rke2-cilium'],
          policy: 'abort',
        }),
      )
    n1.start('server', 'node-name: n1\ncni: cilium\ndisable-kube-proxy: true\ntoken: abc\n')
    await until(isUp(n1), 'the server')
    n2.start('agent', 'node-name: n2\nserver: https://172.31.0.11:9345\ntoken: abc\n')
    expect(configure(options)).toEqual({ changed: true })
    expect(rollout(options, 30)).toMatchObject({ done: true, available: 2 })
    expect(configure(options)).toEqual({ changed: false })
    expect(rollout(options, 0)).toMatchObject({ done: true })
    const next = { ...options, wireguard: true }
    configure(next)
    expect(rollout(next, 0)).toMatchObject({ done: false })
    expect(rollout(next, 30)).toMatchObject({ done: true, applied: true, available: 2, operators: 2 })
  } finally {
    sandbox.destroy()
  }
})
