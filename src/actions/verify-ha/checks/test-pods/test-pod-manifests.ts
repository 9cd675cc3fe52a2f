import { ISOLATION_POLICY, PORT_POLICY } from '../probes/policies-script.ts'
import { RESTRICTED } from '../probes/restricted.ts'
import { allowAll, LABELS } from '../test-runs/test-run-manifest.ts'

/** Where test pods answer, in TCP and UDP. It is unusual, so that Cilium's drops show which packets were ours. */
export const TEST_PORT = 61080

/** The kubelet ends a pod after this many seconds, even if both the run and its server are lost. */
export const POD_SECONDS = 3600

const metadataOf = (name: string) => ({ name, labels: LABELS })

export interface TestPodOptions {
  /** Adds two isolated pods on one node. */
  readonly testsPolicy: boolean
  /** Adds a policy that the pod of every node must obey. */
  readonly deniesPort?: boolean
  /** Leaves out the pods of all other nodes. */
  readonly onOneNode?: boolean
}

/** What start-test-pods.py creates. It adds each pod's name, node, image and labels. */
export const testPodManifests = (namespace: string, { testsPolicy, deniesPort }: TestPodOptions) => ({
  namespace: { apiVersion: 'v1', kind: 'Namespace', metadata: metadataOf(namespace) },
  account: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadataOf('test') },
  service: SERVICE,
  allowAll: allowAll({ matchLabels: { env: 'other' } }),
  pod: sleepingPod(namespace),
  ...(deniesPort && { denial: { ...PORT_POLICY, metadata: metadataOf('denied-port') } }),
  ...(testsPolicy && {
    isolation: { ...ISOLATION_POLICY, metadata: metadataOf(ISOLATION_POLICY.metadata.name) },
  }),
})

/** What try-deployment.py creates. It adds the image. @param tolerated keys of taints */
export function deploymentManifests(namespace: string, tolerated: readonly string[]) {
  const { containers } = sleepingPod(namespace).spec
  const labels = { ...LABELS, ordinary: 'true' }
  return {
    // Its pod preempts nothing, and Cluster Autoscaler adds no node for a priority below -10.
    priority: {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: metadataOf(namespace),
      value: -1000,
      preemptionPolicy: 'Never',
    },
    deployment: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: metadataOf('ordinary'),
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            priorityClassName: namespace,
            tolerations: tolerated.map((key) => ({ key, operator: 'Exists' })),
            automountServiceAccountToken: false,
            terminationGracePeriodSeconds: 0,
            containers: containers.map(({ env: _, volumeMounts: _mounts, ...container }) => container),
          },
        },
      },
    },
  }
}

const SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: metadataOf('test'),
  spec: {
    selector: { backend: 'true' },
    ports: ['TCP', 'UDP'].map((protocol) => ({ name: protocol.toLowerCase(), protocol, port: TEST_PORT })),
  },
}

/** It bypasses the scheduler, so it never preempts a pod or makes an autoscaler add a node. */
const sleepingPod = (namespace: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { labels: LABELS },
  spec: {
    tolerations: [{ operator: 'Exists' }],
    serviceAccountName: 'test',
    automountServiceAccountToken: false,
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 0,
    activeDeadlineSeconds: POD_SECONDS,
    containers: [
      {
        name: 'pause',
        imagePullPolicy: 'IfNotPresent',
        // netns.py finds the container by this variable.
        env: [{ name: 'RKE2_ACTION_TEST', value: namespace }],
        // Admission policies often require limits. Without requests, the pod fits on a busy node.
        resources: { requests: { cpu: '0', memory: '0' }, limits: { cpu: '1', memory: '64Mi' } },
        securityContext: { ...RESTRICTED, readOnlyRootFilesystem: true },
        volumeMounts: [{ name: 'account', mountPath: '/account', readOnly: true }],
      },
    ],
    volumes: [
      {
        name: 'account',
        projected: {
          sources: [{ serviceAccountToken: { path: 'token' } }, { configMap: { name: 'kube-root-ca.crt' } }],
        },
      },
    ],
  },
})
