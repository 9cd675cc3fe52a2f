import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import type { Mode } from '../../../local-cloud/client.ts'
import { environmentOf } from '../../../local-cloud/client.ts'
import { readApiAddress } from '../../context/progress.ts'
import { type ApiAddress, formatKubeconfig } from '../../decisions/state/kubeconfig.ts'
import { print, printRecord } from '../../entry/cli/output.ts'
import { typedCommand } from '../../entry/cli/typed-command.ts'
import { accountVariables } from '../../platform/aws/account.ts'
import { awsClients } from '../../platform/aws/clients.ts'
import { currentCloud } from '../../platform/aws/cloud.ts'
import { UserError } from '../../runtime/errors.ts'
import { silentLog } from '../../runtime/log.ts'
import { exportLines, shellWord } from '../../runtime/quote.ts'
import { countMachines, findRelays } from './local-cloud-api.ts'
import type { Stage } from './local-step.ts'
import { FIRST_MACHINE } from './own-machines.ts'
import { realClusterHint } from './real-cluster-hint.ts'

const exposedPorts = z.object({ exposed: z.record(z.string(), z.string()).optional() })

/** Whether there is anything to look at: a run may fail before it has created a machine. */
export const hasMachines = async ({ cloud }: Stage): Promise<boolean> =>
  (await countMachines(cloud.ready.endpoint)) > 0

/** Keeps the cluster until Ctrl-C, also one that failed, and prints how to use it. */
export async function keepCluster(
  stage: Stage,
  { failed, cluster = '{}' }: { failed: boolean; cluster?: string | undefined },
): Promise<void> {
  const { call, cloud, directory, signal, options } = stage
  const { kubectl, rke2 } = cloud.ready
  const kubeconfig = await writeKubeconfig(stage)
  const environment = join(directory, 'environment')
  const variables = {
    ...(kubeconfig && { KUBECONFIG: kubeconfig }),
    ...environmentOf(cloud.ready),
    // Version 1 of the AWS CLI reads only this variable.
    AWS_DEFAULT_REGION: cloud.ready.region,
    ...(currentCloud().isOnThisMachine && accountVariables()),
  }
  writeFileSync(environment, exportLines(variables), { mode: 0o600 })
  const { name } = options
  const { exposed = {} } = currentCloud().isOnThisMachine ? exposedPorts.parse(JSON.parse(cluster)) : {}
  for (const [port, address] of Object.entries(exposed)) print(call, `Port ${port} answers at ${address}.`)
  print(call, describeKept({ name, failed, kubeconfig, environment, kubectl, rke2 }))
  printRecord(call, 'ready', {
    ...(kubeconfig && { kubeconfig }),
    kubectl,
    environment,
    ...(Object.keys(exposed).length > 0 && { exposed }),
  })
  const ended = await Promise.race([signal.aborted || once(signal, 'abort'), cloud.died])
  if (ended instanceof UserError) throw ended
}

/** @returns the path of a kubeconfig that works on this machine; undefined if the cluster has no API yet */
async function writeKubeconfig({ cloud, directory, options }: Stage): Promise<string | undefined> {
  const { endpoint, region } = cloud.ready
  const reach = { aws: awsClients(region), spec: { clusterName: options.name } }
  const stored = await readApiAddress(reach, silentLog)
  if (!stored) return undefined
  const api = (await findRelays(endpoint, new URL(stored.server).hostname))[6443]
  const kubeconfig = join(directory, 'kubeconfig')
  writeFileSync(kubeconfig, reachable(stored, endpoint, api), { mode: 0o600 })
  return kubeconfig
}

/**
 * A kubeconfig that works on this machine. The load balancer of a VPC has a relay on loopback. Machines outside EC2 are reached with the
 * local cloud as the proxy; it is in no tailnet, so a tailnet address is replaced by the first server's own one.
 */
function reachable(api: ApiAddress, proxy: string, relay: string | undefined): string {
  if (relay) return formatKubeconfig({ ...api, server: `https://${relay}` })
  const { hostname, port } = new URL(api.server)
  if (!hostname.startsWith('100.64.')) return formatKubeconfig(api, { route: { 'proxy-url': proxy } })
  const route = { 'proxy-url': proxy, 'tls-server-name': hostname }
  return formatKubeconfig({ ...api, server: `https://${FIRST_MACHINE}:${port}` }, { route })
}

export interface KeptLocally {
  readonly name: string
  readonly failed: boolean
  /** Undefined if the cluster has no API yet. */
  readonly kubeconfig: string | undefined
  /** A file with the variables by which other commands reach the local cloud. */
  readonly environment: string
  readonly kubectl: string
  readonly rke2: Mode
}

/** How to use a cluster on the local cloud, or to find out why it failed. */
export function describeKept(kept: KeptLocally, typed = typedCommand): string {
  const { name, failed, kubeconfig, environment, kubectl, rke2 } = kept
  const next = rke2 === 'real' && !failed ? 'create deployment web --image=nginx' : 'get pods -A'
  return [
    '',
    failed ? `${name} failed, and is kept for debugging.` : `${name} is up.`,
    ...(kubeconfig
      ? [
          'In another terminal:\n',
          `  export KUBECONFIG=${shellWord(kubeconfig)}\n  ${shellWord(kubectl)} get nodes -o wide\n  ${shellWord(kubectl)} ${next}\n`,
        ]
      : []),
    failed ? 'To fetch every machine’s logs and state:\n' : 'To use other commands with this cluster:\n',
    `  source ${environment}\n  ${typed(`${failed ? 'logs' : 'verify'} ${name}`)}\n`,
    ...(rke2 === 'real' || failed ? [] : [`${realClusterHint(typed)}\n`]),
    'Ctrl-C here deletes the cluster.\n',
  ].join('\n')
}
