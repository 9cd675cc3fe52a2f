import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { placementSchema } from '../../../../src/features/drain/placement.ts'
import { readyWorkloads } from '../../../../src/features/drain/ready-workloads.ts'
import { ensureKubernetesClients } from '../../../src/host/tools/kubernetes-clients.ts'
import { startCluster } from './cluster.ts'
import { newNode, startKubelets } from './fake-kubelet.ts'

let cluster: Awaited<ReturnType<typeof startCluster>>
let kubelets: Awaited<ReturnType<typeof startKubelets>>
beforeAll(async () => {
  cluster = await startCluster()
  kubelets = await startKubelets(cluster, [newNode('a1'), newNode('a2')])
  const server = { server: `https://127.0.0.1:${cluster.port()}`, 'certificate-authority': 'ca.crt' }
  const kubeconfig = {
    'current-context': 'a',
    clusters: [{ name: 'a', cluster: server }],
    users: [{ name: 'a', user: { 'client-certificate': 'admin.crt', 'client-key': 'admin.key' } }],
    contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
  }
  writeFileSync(cluster.file('kubeconfig'), JSON.stringify(kubeconfig))
})
afterAll(async () => {
  await kubelets.stop()
  await cluster.stop()
})

/** Runs a program of the nodes with the files of this test in place of a server's. */
const START = `import os, pathlib, runpy, sys
from lib import kube, node, web
node.OWN_DATA, node.ANSWER_DESCRIPTOR = pathlib.Path(os.environ['HOME']), 1
kube.KUBECONFIG = str(node.OWN_DATA / 'kubeconfig')
web.API = '127.0.0.1', int(os.environ['PORT']), web.Identity(str(node.OWN_DATA / 'ca.crt'), str(node.OWN_DATA / 'admin'))
runpy.run_path(sys.argv.pop(1))`

async function runProgram(name: string, settings: object, ...words: string[]): Promise<string> {
  const PATH = `${dirname(ensureKubernetesClients(() => {}).kubectl)}:${process.env['PATH']}`
  const PORT = String(cluster.port())
  const env = { ...settings, PATH, PORT, HOME: cluster.directory, PYTHONPATH: 'src/platform/nodes' }
  const program = `src/features/drain/scripts/${name}.py`
  return (await promisify(execFile)('python3', ['-B', '-c', START, program, ...words], { env })).stdout
}

async function readPlacement() {
  await runProgram('read-placement', { WITH_PODS: 'true' }, cluster.file('placement'))
  return placementSchema.parse(JSON.parse(String(gunzipSync(readFileSync(cluster.file('placement'))))))
}

const drain = async (NODE: string, WITHIN: string) =>
  JSON.parse(await runProgram('drain-node', { NODE, WITHIN, ORDER: '1', KEEP_ONE: 'true', MARK: 'a/b' }))

test('the programs for a drain work with the real kubectl, and an API without volumes or StatefulSets', async () => {
  const [metadata, labels] = [{ name: 'shop' }, { app: 'shop' }]
  const selector = { matchLabels: labels }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'pause' }] } }
  const budget = (minAvailable: number) =>
    cluster.apply({
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata,
      spec: { minAvailable, selector },
    })
  await cluster.apply({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { replicas: 2, selector, template },
  })
  await budget(2)
  await cluster.kubectl('rollout', 'status', 'deployment', 'shop', '--timeout=60s')
  const before = await readPlacement()
  expect([...readyWorkloads(before)]).toEqual([['Deployment default/shop', 2]])
  expect(before).toMatchObject({
    volumes: [],
    budgets: [{ minAvailable: 2 }],
    replicas: { 'Deployment default/shop': 2 },
  })

  expect((await drain('a1', '0')).waiting).toEqual([
    expect.stringContaining('its PodDisruptionBudget currently blocks'),
  ])
  await budget(1)
  expect(await drain('a1', '60')).toMatchObject({ missing: '', gone: false })
  const after = await readPlacement()
  expect(after.nodes[0]).toMatchObject({ cordoned: true, labels: { 'a/b': 'true' } })
  expect(after.pods.map(({ node }) => node)).not.toContain('a1')
  expect(await drain('a3', '0')).toMatchObject({ missing: '', gone: true })
})
