import { countOpenNodes, permanentTaints, untolerated } from './probes/startup-taints.ts'
import {
  CONNECTIVITY_TEST_RUNS,
  type ConnectivityTestRun,
  namespacesOf,
} from './test-runs/connectivity-test-modes.ts'
import { evaluateConnectivityTest } from './test-runs/evaluate-connectivity-test.ts'
import { withOneNodeCaveat } from './test-runs/one-node.ts'
import { runTests } from './test-runs/test-run.ts'
import { privilegedNamespace, testRunManifest } from './test-runs/test-run-manifest.ts'
import { type Check, noServers } from './verdict/check.ts'

export const connectivityTest: Check = {
  name: 'connectivity-test',
  concerns: ['rke2-cilium'],
  claim: 'Cilium’s connectivity test passes.',
  onRequest: true,
  needsCilium: true,
  repairable: true,
  async run({ context, nodes, clusterAtOnce }) {
    const { servers } = await nodes()
    if (!servers.length) return noServers()
    const probe = await clusterAtOnce()
    const taints = permanentTaints(probe.taints)
    if (taints.everywhere) return untolerated(taints.keys)
    const run = CONNECTIVITY_TEST_RUNS[context.connectivityTest?.mode ?? 'smoke']
    // cilium-cli only knows the taint of kubeadm's servers. Without --single-node it waits for pods that no second node accepts.
    const singleNode = countOpenNodes(probe) === 1
    return await runTests({
      context,
      run,
      servers,
      image: CILIUM_CLI_IMAGE,
      manifest: connectivityTestManifest(run, { singleNode }),
      directory: context.connectivityTest?.directory,
      evaluate: (progress) => withOneNodeCaveat(evaluateConnectivityTest(progress, run), probe),
    })
  },
}

/** Tests Cilium 1.17 and newer, according to its README. */
export const CILIUM_CLI_IMAGE = 'quay.io/cilium/cilium-cli:v0.19.7'

/** The objects of a run of `cilium connectivity test`, in the order in which to apply them. */
export const connectivityTestManifest = (
  run: ConnectivityTestRun,
  { singleNode }: { readonly singleNode: boolean },
): object[] => [
  // cilium-cli reuses existing namespaces. Its pods need privileges that the Pod Security Standards deny.
  ...namespacesOf(run.namespace).map(privilegedNamespace),
  ...testRunManifest(run, {
    image: CILIUM_CLI_IMAGE,
    // Only root can enter the image's own working directory.
    workingDir: '/tmp',
    command: [
      'cilium',
      'connectivity',
      'test',
      `--test-namespace=${run.namespace}`,
      `--timeout=${run.testSeconds}s`,
      '--junit-file=/tmp/results/junit.xml',
      // Flows only explain failures, and Hubble may be turned off.
      '--hubble=false',
      '--flow-validation=disabled',
      ...(singleNode ? ['--single-node'] : []),
      ...run.tests.map((test) => `--test=${test}`),
    ],
  }),
]
