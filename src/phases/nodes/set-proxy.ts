import * as z from 'zod'
import type { ResolvedContext } from '../../context/context.ts'
import { proxySettings } from '../../decisions/network/proxy-settings.ts'
import { defineScript } from '../../platform/nodes/define-script.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import body from '../../platform/nodes/scripts/rke2/set-proxy.sh'

/**
 * Gives machines `node-proxy` and `node-ca`, or removes them if the run unsets them. Sends nothing for a cluster that never had them.
 * @param addresses the names, addresses and ranges of the cluster's machines and its load balancer
 */
export async function setProxy(
  { aws, changes, copy, runner, spec }: ResolvedContext,
  machines: readonly NodeAddress[],
  addresses: readonly string[],
): Promise<void> {
  const isChanged = ['node-proxy', 'node-ca'].some((name) => changes.changedNames.includes(name))
  if (copy || !machines.length || !(spec.nodeProxy || spec.nodeCa || isChanged)) return
  const settings = proxySettings(spec, aws.region, addresses)
  answersOf(
    await runner.run(defineScript({ name: 'set-proxy', body, settings, answer: z.object({}) }), machines),
  )
}
