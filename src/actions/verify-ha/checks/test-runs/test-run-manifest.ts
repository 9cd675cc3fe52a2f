import { RESTRICTED } from '../probes/restricted.ts'
import type { TestRun } from './test-suite.ts'

// A pod may live this much longer than its tests: to pull its image, and to keep its results for a later run that resumes.
const RESERVE_SECONDS = 1200
const LASTING_RESERVE_SECONDS = 7200

/** Seconds until a run that nobody waits for any more is deleted: it has administrator rights. */
export const longestLife = ({ testSeconds, lasting }: TestRun): number =>
  testSeconds + (lasting ? LASTING_RESERVE_SECONDS : RESERVE_SECONDS)

export const LABELS = { 'app.kubernetes.io/managed-by': 'rke2-action' }

/**
 * The objects of a test run, in the order in which to apply them. Its pod may do everything in the cluster.
 * @param container what the first container has besides its name, as in a pod's spec
 */
export function testRunManifest(
  run: TestRun,
  container: { readonly image: string } & Readonly<Record<string, unknown>>,
): object[] {
  const { suite, namespace, lasting } = run
  const { name } = suite
  const metadata = { name, namespace, labels: LABELS }
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, labels: LABELS } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: namespace, labels: LABELS },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
    testPod(run, {
      containers: [{ name, ...container, ...SHARED }, ...(lasting ? [KEEPER] : [])],
      volumes: [{ name: 'results', emptyDir: {} }],
    }),
  ]
}

/** The pod of a test run. Its ServiceAccount has the same name. */
export const testPod = (run: TestRun, spec: object) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: run.suite.name, namespace: run.namespace, labels: LABELS },
  spec: {
    serviceAccountName: run.suite.name,
    restartPolicy: 'Never',
    activeDeadlineSeconds: longestLife(run),
    // The default is 30 s, and nothing in the pod needs a clean shutdown.
    terminationGracePeriodSeconds: 1,
    tolerations: [{ operator: 'Exists' }],
    ...spec,
  },
})

const SHARED = {
  imagePullPolicy: 'IfNotPresent',
  volumeMounts: [{ name: 'results', mountPath: '/tmp/results' }],
  securityContext: RESTRICTED,
}

// The kubelet deletes the files of a pod when its last container ends, so this container keeps running.
const KEEPER = {
  name: 'results',
  image: 'registry.k8s.io/e2e-test-images/busybox:1.36.1-1',
  command: ['/bin/sh', '-c', 'sleep infinity'],
  ...SHARED,
}

export const privilegedNamespace = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name, labels: { ...LABELS, 'pod-security.kubernetes.io/enforce': 'privileged' } },
})

/** Where everything is denied by default, each application brings such a policy. Deny rules still win. */
export const allowAll = (podSelector: object) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'test', labels: LABELS },
  spec: { podSelector, policyTypes: ['Ingress', 'Egress'], ingress: [{}], egress: [{}] },
})
