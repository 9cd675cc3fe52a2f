import { ISOLATION_POLICY } from '../probes/policies-script.ts'
import { RESTRICTED } from '../probes/restricted.ts'
import { LABELS } from '../test-runs/test-run-manifest.ts'

/** Where test pods answer, in TCP and UDP. It is unusual, so that Cilium's drops show which packets were ours. */
export const TEST_PORT = 61080

/** The kubelet ends a pod after this many seconds, even if both the run and its server are lost. */
export const POD_SECONDS = 3600

const metadataOf = (name: string) => ({ name, labels: LABELS })

/** What start-test-pods.py creates. It adds each pod's name, node, image and labels. */
export const testPodManifests = (namespace: string, { testsPolicy }: { testsPolicy: boolean }) => ({
  namespace: { apiVersion: 'v1', kind: 'Namespace', metadata: metadataOf(namespace) },
  account: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadataOf('test') },
  service: SERVICE,
  allowAll: ALLOW_ALL,
  pod: sleepingPod(namespace),
  ...(testsPolicy && {
    isolation: { ...ISOLATION_POLICY, metadata: metadataOf(ISOLATION_POLICY.metadata.name) },
  }),
})

const SERVICE = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: metadataOf('test'),
  spec: {
    selector: { backend: 'true' },
    ports: ['TCP', 'UDP'].map((protocol) => ({ name: protocol.toLowerCase(), protocol, port: TEST_PORT })),
  },
}

/** Where everything is denied by default, each application brings such a policy. Deny rules still win. */
const ALLOW_ALL = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: metadataOf('test'),
  spec: {
    podSelector: { matchLabels: { env: 'other' } },
    policyTypes: ['Ingress', 'Egress'],
    ingress: [{}],
    egress: [{}],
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
