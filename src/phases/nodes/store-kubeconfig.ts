import type { ResolvedContext } from '../../context/context.ts'
import { ownerTags } from '../../context/ownership.ts'
import { readKubeconfig } from '../../context/progress.ts'
import { impendingExpiry, parseKubeconfig } from '../../decisions/state/kubeconfig.ts'
import { names } from '../../decisions/state/names.ts'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { tagParameter } from '../../platform/aws/parameters.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import { publishKubeconfig } from '../../platform/nodes/scripts.ts'
import { attempt } from '../../runtime/attempt.ts'
import { DETAIL } from '../../runtime/events.ts'

/** Stores the server's kubeconfig if none is stored, or if the stored one is invalid or ends soon. RKE2 renews only its own copy. */
export async function ensureKubeconfig(context: ResolvedContext, server: ClusterNode): Promise<void> {
  const stored = await readKubeconfig(context)
  // The server may have stored it before, if somebody has deleted the parameter.
  if (!stored) return storeKubeconfig(context, server, { replace: true })
  const api = attempt(() => parseKubeconfig(stored))
  if (!api || impendingExpiry(api, context.clock.now()))
    await storeKubeconfig(context, server, { replace: !api })
}

/** Stores the kubeconfig with the address of the load balancer, or else of this server. With `replace`, even if the server has stored the same one before. */
export async function storeKubeconfig(
  context: ResolvedContext,
  server: ClusterNode,
  { replace = false } = {},
): Promise<void> {
  const { aws, spec, runner, log } = context
  const parameter = names.kubeconfig(spec.clusterName)
  const [balancer, tags] = await Promise.all([context.balancer(), ownerTags(context)])
  const endpoint = `https://${balancer?.host ?? server.privateIp}:6443`
  const script = publishKubeconfig({ endpoint, parameter, tags, kmsKey: spec.kmsKey, replace })
  const [published] = answersOf(await runner.run(script, [server]))
  if (!published?.fresh) return
  // A server may not set the expiry.
  await tagParameter(aws.ssm, parameter, tags)
  log.info(`kubeconfig stored in ${parameter}`, DETAIL)
}
