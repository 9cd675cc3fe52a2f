import { tagParameter } from '../../aws/parameters.ts'
import { impendingExpiry, parseKubeconfig } from '../../cluster/state/kubeconfig.ts'
import { names } from '../../cluster/state/names.ts'
import type { ClusterNode } from '../../cluster/state/nodes.ts'
import type { Context } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { readKubeconfig } from '../../context/progress.ts'
import { answersOf } from '../../nodes/node-failure.ts'
import { publishKubeconfig } from '../../nodes/scripts.ts'

/** Stores the server's kubeconfig if none is stored, or if the stored one is invalid or ends soon. RKE2 renews only its own copy. */
export async function ensureKubeconfig(context: Context, server: ClusterNode): Promise<void> {
  const stored = await readKubeconfig(context)
  if (!stored || needsReplacing(stored, context.clock.now())) await storeKubeconfig(context, server)
}

function needsReplacing(stored: string, now: number): boolean {
  try {
    return impendingExpiry(parseKubeconfig(stored), now) !== undefined
  } catch {
    return true
  }
}

/** Stores the kubeconfig with the address of the load balancer or, without one, of this server. */
export async function storeKubeconfig(context: Context, server: ClusterNode): Promise<void> {
  const { aws, spec, runner, log } = context
  const parameter = names.kubeconfig(spec.clusterName)
  const [balancer, tags] = await Promise.all([context.balancer(), ownerTags(context)])
  const endpoint = `https://${balancer?.host ?? server.privateIp}:6443`
  const script = publishKubeconfig({ endpoint, parameter, tags, kmsKey: spec.kmsKey })
  const [published] = answersOf(await runner.run(script, [server]))
  if (!published?.fresh) return
  // A server may not set the expiry.
  await tagParameter(aws.ssm, parameter, tags)
  log.info(`kubeconfig stored in ${parameter}`)
}
