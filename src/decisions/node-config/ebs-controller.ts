import type { Tags } from '../state/tags.ts'
import { isOlder } from '../values/compare-versions.ts'
import { SERVER_TOLERATIONS } from '../values/labels.ts'

// The controller of the EBS CSI driver needs the servers' role, which only pods on the host's network get. The chart can't put it there: it has
// no such value, and its fixed port 9808 is taken by the driver's node pods. Images, arguments and rights follow version 2.64.0 of the chart.

/** What the driver has to know of its cluster. */
export interface CloudPlace {
  readonly region: string
  /** Tags for each volume, so that teardown and sweep find it. */
  readonly tags: Tags
  /** Such as v1.35.4+rke2r1. */
  readonly rke2Version: string
}

/** Not the chart's name, as both run for a moment in a cluster that had the chart's controller. They share the leases that elect a leader. */
const NAME = 'ebs-csi-host-controller'
const metadata = { name: NAME, namespace: 'kube-system' }

const SOCKET = '/csi/csi.sock'
// The node pods have 9808 and 9809.
const HEALTH = { host: '127.0.0.1', port: 9810, path: '/healthz' }

const RBAC = 'rbac.authorization.k8s.io'
const READ = ['get', 'list', 'watch']
const rule = (group: string, resources: string[], verbs: string[]) => ({
  apiGroups: [group],
  resources,
  verbs,
})

const grant = (kind: 'Role' | 'ClusterRole', rules: object[]) => {
  const common = { apiVersion: `${RBAC}/v1`, metadata: kind === 'Role' ? metadata : { name: NAME } }
  const subjects = [{ kind: 'ServiceAccount', ...metadata }]
  return [
    { ...common, kind, rules },
    { ...common, kind: `${kind}Binding`, roleRef: { apiGroup: RBAC, kind, name: NAME }, subjects },
  ]
}

const permissions = [
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
  ...grant('Role', [rule('coordination.k8s.io', ['leases'], [...READ, 'create', 'update', 'delete'])]),
  ...grant('ClusterRole', [
    rule('', ['nodes', 'pods'], READ),
    rule('', ['persistentvolumes'], [...READ, 'create', 'patch', 'delete']),
    rule('', ['persistentvolumeclaims'], [...READ, 'update']),
    rule('', ['persistentvolumeclaims/status'], ['patch']),
    rule('', ['events'], ['list', 'watch', 'create', 'update', 'patch']),
    rule('storage.k8s.io', ['csinodes', 'storageclasses', 'volumeattributesclasses'], READ),
    rule('storage.k8s.io', ['volumeattachments'], [...READ, 'patch']),
    rule('storage.k8s.io', ['volumeattachments/status'], ['patch']),
    rule('snapshot.storage.k8s.io', ['volumesnapshots'], [...READ, 'update']),
    rule('snapshot.storage.k8s.io', ['volumesnapshotcontents'], ['get', 'list']),
  ]),
]

const driver = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'CSIDriver',
  // Where the chart has created this object, Helm would delete it together with the chart's controller.
  metadata: { name: 'ebs.csi.aws.com', annotations: { 'helm.sh/resource-policy': 'keep' } },
  spec: { attachRequired: true, podInfoOnMount: false, fsGroupPolicy: 'File' },
}

const container = (name: string, image: string, args: string[]) => ({
  name,
  image: `public.ecr.aws/${image}`,
  args,
  volumeMounts: [{ name: 'socket', mountPath: '/csi' }],
  resources: { requests: { cpu: '10m', memory: '40Mi' }, limits: { memory: '256Mi' } },
  securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false },
})

const sidecar = (name: string, tag: string, args: string[]) =>
  container(name, `csi-components/${name}:${tag}`, [`--csi-address=${SOCKET}`, ...args])

function containers(cluster: string, { region, tags, rke2Version }: CloudPlace): object[] {
  const pairs = Object.entries(tags).map(([key, value]) => `${key}=${value}`)
  // Kubernetes serves VolumeAttributesClass by default since 1.34.
  const gates = isOlder(rke2Version, 'v1.34.0+rke2r1') ? ['--feature-gates=VolumeAttributesClass=false'] : []
  const common = ['--leader-election', '--timeout=60s', '--retry-interval-max=30m', ...gates]
  // The driver answers a probe with a dry run at EC2, so a ready pod has working credentials.
  const probe = { httpGet: HEALTH, initialDelaySeconds: 10, timeoutSeconds: 60 }
  return [
    {
      ...container('ebs-plugin', 'ebs-csi-driver/aws-ebs-csi-driver:v1.64.0', [
        'controller',
        `--endpoint=unix://${SOCKET}`,
        `--k8s-tag-cluster-id=${cluster}`,
        `--extra-tags=${pairs.join(',')}`,
        '--batching=true',
      ]),
      env: [{ name: 'AWS_REGION', value: region }],
      readinessProbe: { ...probe, failureThreshold: 5 },
      livenessProbe: { ...probe, failureThreshold: 10 },
    },
    sidecar('csi-provisioner', 'v6.3.0-eksbuild.4', [
      ...common,
      '--extra-create-metadata',
      '--default-fstype=ext4',
    ]),
    sidecar('csi-attacher', 'v4.12.0-eksbuild.5', ['--leader-election', '--timeout=6m']),
    sidecar('csi-resizer', 'v2.2.1-eksbuild.3', [
      ...common,
      '--extra-modify-metadata',
      '--handle-volume-inuse-error=false',
    ]),
    sidecar('livenessprobe', 'v2.19.0-eksbuild.5', [
      `--http-endpoint=${HEALTH.host}:${HEALTH.port}`,
      '--probe-timeout=60s',
    ]),
  ]
}

/** The controller, on the host's network of each server, with all that the chart leaves out with `nodeComponentOnly`. The DaemonSet comes last. */
export const ebsController = (cluster: string, place: CloudPlace): object[] => [
  ...permissions,
  driver,
  {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata,
    spec: {
      selector: { matchLabels: { app: NAME } },
      template: {
        metadata: { labels: { app: NAME } },
        spec: {
          hostNetwork: true,
          nodeSelector: { 'node-role.kubernetes.io/control-plane': 'true' },
          tolerations: SERVER_TOLERATIONS,
          serviceAccountName: NAME,
          priorityClassName: 'system-cluster-critical',
          securityContext: {
            runAsNonRoot: true,
            runAsUser: 1000,
            runAsGroup: 1000,
            fsGroup: 1000,
            seccompProfile: { type: 'RuntimeDefault' },
          },
          containers: containers(cluster, place),
          volumes: [{ name: 'socket', emptyDir: {} }],
        },
      },
    },
  },
]
