import { existsSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { NodeConfig } from '../config/node-config.ts'
import type { Etcd } from '../etcd/gateway.ts'
import { removeMemberOf, reportVoters } from '../etcd/member-controller.ts'
import { scheduleSnapshots } from '../etcd/schedule-snapshots.ts'
import { bundledCharts, disabledManifests } from '../helm/charts.ts'
import { deployManifests, writeBundledCharts } from '../helm/deploy-manifests.ts'
import { installCharts } from '../helm/helm-controller.ts'
import type { ApiClient, KubernetesObject } from '../kubernetes/api-client.ts'
import { attempt } from '../kubernetes/attempt.ts'
import { runLeaderElection } from '../kubernetes/leader-election.ts'
import { collectionPath, find } from '../kubernetes/resources.ts'
import { log } from '../log.ts'
import { paths } from '../paths.ts'
import type { Scale } from '../timing.ts'
import { labelServer } from './label-server.ts'
import { nodePasswordPath } from './node-password.ts'
import { shareServingCertificate } from './serving-secret.ts'
import type { Nodes } from './watch-nodes.ts'

export interface ControllerContext {
  config: NodeConfig
  version: string
  scale: Scale
  api: ApiClient
  etcd: Etcd
  memberName: string
  nodes: Nodes
  signal: AbortSignal
}

// RKE2 checks its etcd members every 15 s (rancher/rke2 and its documentation).
export const MANAGE_SECONDS = 15

/** Runs a server's controllers. Some run on each server, others only while it holds a lease. */
export function runControllers(context: ControllerContext): void {
  const { config, scale, api, etcd, memberName, nodes, signal } = context
  const etcdLead = runLeaderElection(api, 'rke2-etcd', config.nodeName, scale, signal)
  const mainLead = runLeaderElection(api, 'rke2', config.nodeName, scale, signal)
  const tick = scale(MANAGE_SECONDS, 500)
  void labelServer(api, config, memberName)
  void shareServingCertificate(api)
  void reportVoters(api, etcd, nodes.objects, etcdLead, tick, signal)
  void deployCharts(context)
  void installCharts(api, mainLead, signal)
  void scheduleSnapshots(config, signal)
  nodes.listen((node, deleted) => {
    const leaves = deleted || node.metadata.deletionTimestamp !== undefined
    if (node.metadata.name === config.nodeName && leaves) void leaveCluster()
    if (etcdLead.held) void removeMemberOf(api, etcd, node)
    if (mainLead.held) void attempt(() => deleteNodePassword(api, node))
  })
}

/** A cluster that has ingress-nginx keeps it, whatever the default of a newer release is (rancher/rke2, pkg/bootstrap/bootstrap.go). */
async function deployCharts({
  config: given,
  version,
  api,
  scale,
  signal,
}: ControllerContext): Promise<void> {
  const nginx = `${collectionPath('helm.cattle.io/v1', 'HelmChart', 'kube-system')}/rke2-ingress-nginx`
  let chart: KubernetesObject | undefined
  await attempt(async () => {
    chart = await find(api, nginx)
  })
  const config =
    chart && !given.ingressControllers.length ? { ...given, ingressControllers: ['ingress-nginx'] } : given
  writeBundledCharts(bundledCharts(config, version), version)
  await deployManifests(api, disabledManifests(config, version), scale(MANAGE_SECONDS, 500), signal)
}

/** After this server's own Node was deleted, removes its control plane. RKE2 itself keeps running. */
async function leaveCluster(): Promise<void> {
  if (!existsSync(join(paths.podManifests, 'etcd.yaml'))) return
  log.info('Local Node deleted or removed from etcd cluster, cleaning up server static pods')
  for (const component of [
    'etcd',
    'kube-apiserver',
    'kube-controller-manager',
    'kube-scheduler',
    'cloud-controller-manager',
  ])
    await rm(join(paths.podManifests, `${component}.yaml`), { force: true })
}

const NODE_FINALIZER = 'wrangler.cattle.io/node'

/** Deletes the password of a deleted node, so that another machine can use the same name. */
async function deleteNodePassword(api: ApiClient, node: KubernetesObject): Promise<void> {
  const { name, finalizers = [], deletionTimestamp } = node.metadata
  if (!deletionTimestamp || !finalizers.includes(NODE_FINALIZER)) return
  const secret = nodePasswordPath(name)
  if (await find(api, secret)) await api.request('DELETE', secret)
  await api.request('PATCH', `/api/v1/nodes/${name}`, {
    metadata: { finalizers: finalizers.filter((finalizer) => finalizer !== NODE_FINALIZER) },
  })
}
