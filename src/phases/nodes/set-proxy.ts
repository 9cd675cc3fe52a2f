import * as z from 'zod'
import type { ResolvedContext } from '../../context/context.ts'
import { proxySettings } from '../../decisions/network/proxy-settings.ts'
import { sourceFor } from '../../platform/machines/find-machines.ts'
import { defineScript } from '../../platform/nodes/define-script.ts'
import { answersOf } from '../../platform/nodes/node-failure.ts'
import type { NodeAddress } from '../../platform/nodes/node-runner.ts'
import body from '../../platform/nodes/scripts/rke2/set-proxy.sh'
import { step } from '../../runtime/next-step.ts'

const INPUTS = ['node-proxy', 'node-ca']

/**
 * Gives machines `node-proxy` and `node-ca`, or removes them if the run unsets them. Sends nothing for a cluster that never had them.
 * @param addresses the names, addresses and ranges of the cluster's machines, load balancer and VPC endpoints
 */
export async function setProxy(
  { changes, copy, log, runner, spec }: ResolvedContext,
  machines: readonly NodeAddress[],
  addresses: readonly string[],
): Promise<void> {
  const isGiven = INPUTS.some((name) => name in changes.chosen)
  if (copy || !machines.length || !(spec.nodeProxy || spec.nodeCa || isGiven)) return
  const settings = proxySettings(spec, addresses)
  answersOf(
    await runner.run(defineScript({ name: 'set-proxy', body, settings, answer: z.object({}) }), machines),
  )
  const changed = INPUTS.filter((name) => changes.changedNames.includes(name))
  if (changed.length && changes.progress === 'started' && !sourceFor(spec).isDisposable)
    log.warning(
      `${changed.join(', ')}: the machines have the new files, but running services keep the old values. Run ${step('upgrade', { restart: true })}, and restart the SSM agent on each machine`,
    )
}
