import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { TerminateInstancesCommand } from '@aws-sdk/client-ec2'
import { reportSchema } from '../src/actions/verify-ha/report/report.ts'
import { quote } from '../src/runtime/quote.ts'
import { ec2, machines, onNode } from '../test/e2e/run-command.ts'
import { type BenchCloud, startRealCloud } from './bench-cloud.ts'
import { type Inputs, runAction, startAction } from './measure-action.ts'

export type LiveCluster = ReturnType<typeof clusterOn>

const KUBECTL = '/var/lib/rancher/rke2/bin/kubectl --kubeconfig /etc/rancher/rke2/rke2.yaml'

/** Runs `work` with a new cluster of sandboxes, named `bench`, on its own local cloud. */
export async function withLiveCluster<T>(
  { dist, flags = [], inputs }: { dist: string; flags?: readonly string[]; inputs: Inputs },
  work: (cluster: LiveCluster) => Promise<T>,
): Promise<T> {
  const cloud = await startRealCloud(dist, flags)
  const directory = mkdtempSync(join(tmpdir(), 'rke2-action-bench-'))
  try {
    const cluster = clusterOn(cloud, dist, join(directory, 'report.json'))
    await cluster.run('cluster', { checks: 'etcd', ttl: '24h', ...inputs })
    return await work(cluster)
  } finally {
    rmSync(directory, { recursive: true, force: true })
    await cloud.stop()
  }
}

function clusterOn(cloud: BenchCloud, dist: string, reportPath: string) {
  const env = { AWS_ACCESS_KEY_ID: cloud.accessKeyId, AWS_SECRET_ACCESS_KEY: cloud.secretAccessKey }
  const account = { endpoint: cloud.endpoint, env }
  const call = (action: string, inputs: Inputs) =>
    [
      join(dist, action, 'index.js'),
      cloud,
      {
        'cluster-name': 'bench',
        ...(action === 'plan' ? cloud.inputs : { 'report-path': reportPath }),
        ...(['cluster', 'upgrade'].includes(action) && { ...cloud.inputs, 'api-access': 'none' }),
        ...inputs,
      },
    ] as const
  const names = async (role: 'server' | 'agent') =>
    Object.keys(await machines(account))
      .filter((name) => name.includes(role))
      .toSorted((a, b) => a.localeCompare(b))
  return {
    artifactUrl: cloud.inputs['artifact-url'],
    names,
    start: (action: string, inputs: Inputs = {}) => startAction(...call(action, inputs)),
    /** @throws Error if the action fails */
    run: (action: string, inputs: Inputs = {}) => runAction(...call(action, inputs)),
    /** Of the last action that wrote one. */
    report: () => reportSchema.parse(JSON.parse(readFileSync(reportPath, 'utf8'))),
    shell: (node: string, ...commands: string[]) => onNode(account, node, 'set -e', ...commands),
    /** Runs on the first server. @param input for `-f -` */
    async kubectl(words: string, input: object = {}) {
      const [server = ''] = await names('server')
      return onNode(account, server, `printf %s ${quote(JSON.stringify(input))} | ${KUBECTL} ${words}`)
    },
    /** From another server, as the API of a deleted one stops. */
    async deleteNode(node: string) {
      const server = (await names('server')).find((name) => name !== node) ?? ''
      const command = `${KUBECTL} delete node ${node} --ignore-not-found --timeout=90s`
      // If it has led etcd, kubectl's wait fails in the election.
      await onNode(account, server, `${command} || ${command}`)
    },
    reinstall: (node: string) =>
      onNode(account, node, '/usr/local/bin/rke2-uninstall.sh && rm -rf /etc/rancher /var/lib/rke2-action'),
    async terminate(node: string) {
      const id = (await machines(account))[node] ?? ''
      await ec2(account).send(new TerminateInstancesCommand({ InstanceIds: [id] }))
    },
  }
}
