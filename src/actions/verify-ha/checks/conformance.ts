import { listPolicies } from './connections/policy-drops.ts'
import { serversWith } from './probes/server-parts.ts'
import { permanentTaints, untolerated } from './probes/startup-taints.ts'
import { CONFORMANCE_RUNS, type ConformanceRun } from './test-runs/conformance-modes.ts'
import { evaluateConformance } from './test-runs/evaluate-conformance.ts'
import { findDeniedPaths } from './test-runs/find-denied-paths.ts'
import { withOneNodeCaveat } from './test-runs/one-node.ts'
import { EXEMPT_TESTS } from './test-runs/refused-tests.ts'
import { runTests } from './test-runs/test-run.ts'
import { testRunManifest } from './test-runs/test-run-manifest.ts'
import { type Check, noServers, notRun } from './verdict/check.ts'

export const conformance: Check = {
  name: 'conformance',
  concerns: ['kube-apiserver', 'kube-controller-manager', 'kubelet', 'admission', 'rke2-cilium'],
  claim: 'The selected Kubernetes conformance tests pass.',
  slow: true,
  pullsImages: true,
  repairable: true,
  async run({ context, nodes, clusterAtOnce, targets }) {
    const servers = serversWith('apiserver', await nodes())
    const version = kubernetesVersion(servers[0]?.rke2Version ?? '')
    if (!version) return noServers()
    const [probe, { policies }] = await Promise.all([clusterAtOnce(), targets()])
    const taints = permanentTaints(probe.taints)
    if (taints.everywhere) return untolerated(taints.keys)
    // The tests bring a policy that allows their traffic, but a deny rule wins over it.
    const denying = policies.filter(({ denies }) => denies)
    const run = CONFORMANCE_RUNS[context.conformance?.mode ?? 'smoke']
    const denied = denying.length && context.startsPods ? await findDeniedPaths(context, run) : []
    if (denied.length) return notRun(denied.join('; '), EXEMPT_TESTS)
    const image = conformanceImage(version)
    const verdict = await runTests({
      context,
      run,
      servers,
      image,
      manifest: conformanceManifest(run, image, taints.keys),
      directory: context.conformance?.directory,
      evaluate: (progress) => withOneNodeCaveat(evaluateConformance(progress, run), probe),
    })
    return verdict.status === 'fail' && denying.length
      ? { ...verdict, remedy: `${verdict.remedy} Also check the deny rules of ${listPolicies(denying)}.` }
      : verdict
  },
}

/**
 * The Kubernetes version in a release of RKE2. v1.36.4-rc1+rke2r1 also has v1.36.4: RKE2's release candidates contain a released
 * Kubernetes, and only released versions have a conformance image.
 */
export const kubernetesVersion = (rke2Version: string): string => rke2Version.replace(/(-rc\d+)?\+.*/, '')

/**
 * The objects of a conformance run, as hydrophone deploys them (pkg/conformance/deploy.go), in the order in which to apply them.
 * @param image from `conformanceImage`
 * @param permanentTaints keys of taints, of any node, that will not be removed
 */
export function conformanceManifest(
  run: ConformanceRun,
  image: string,
  permanentTaints: readonly string[],
): object[] {
  const { processes, testSeconds } = run
  const env = {
    E2E_FOCUS: run.focus,
    E2E_SKIP: run.skip,
    E2E_PROVIDER: 'skeleton',
    E2E_VERBOSITY: '2',
    E2E_USE_GO_RUNNER: 'true',
    E2E_EXTRA_ARGS: [
      // The test framework waits up to 30 minutes until no node has any other taint (test/e2e/framework/node/wait.go).
      `--non-blocking-taints=${[...new Set(['node-role.kubernetes.io/control-plane', ...permanentTaints])].join(',')}`,
      // It would also wait for every pod in kube-system, which the tests don't need (test/e2e/e2e.go).
      '--minStartupPods=-1 --system-daemonsets-startup-timeout=5s',
    ].join(' '),
    E2E_EXTRA_GINKGO_ARGS: [
      ...(processes > 1 ? [`--procs=${processes}`] : []),
      `--timeout=${testSeconds / 60}m`,
      // A pod's log holds back an unfinished line, and so the progress.
      '--force-newlines --silence-skips',
      // Some tests ignore an interruption. By default ginkgo would wait 30 s for them, and be deleted before it has cleaned up.
      '--grace-period=3s',
      ...(run.suite.log.retry ? ['--poll-progress-after=30s --poll-progress-interval=20s'] : []),
    ].join(' '),
  }
  return testRunManifest(run, {
    image,
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
  })
}

/** The image of the tests, for the Kubernetes version of a cluster. */
export const conformanceImage = (version: string) => `registry.k8s.io/conformance:${version}`
