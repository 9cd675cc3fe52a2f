import type { Copy } from '../../context/copy.ts'
import type { Phase } from '../../context/phase.ts'
import { noMachines, settledNodes } from '../../phases/nodes/await-ready.ts'
import { storeRegistries } from '../../phases/nodes/install-on.ts'
import { storeKubeconfig } from '../../phases/nodes/store-kubeconfig.ts'
import { runTogether } from '../../platform/nodes/run-together.ts'
import { finishCopy } from './copy-source.ts'
import { awaitNodesAndPods, resumeNodes } from './resume-original.ts'

/** Waits for a copy of a saved cluster, whose machines start RKE2 by themselves. Done when its nodes and pods are ready again. */
export const startCopy = ({ id }: Copy): Phase => ({
  name: 'start-copy',
  async run(context) {
    const nodes = await settledNodes(context, ['server', 'agent'])
    const [first] = nodes.servers
    if (!first) throw noMachines(context.spec.clusterName)
    await storeRegistries(context)
    const since = await resumeNodes(context, nodes, id)
    await runTogether(context, [
      (own) => storeKubeconfig(own, first),
      (own) => awaitNodesAndPods(own, nodes, since),
    ])
    await finishCopy(context)
  },
})
