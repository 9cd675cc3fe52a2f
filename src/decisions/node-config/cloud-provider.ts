import type { TextFiles } from '../../runtime/text-files.ts'
import type { ClusterSpec } from '../../settings/table/spec.ts'
import { SERVER_TOLERATIONS } from '../values/labels.ts'
import { writeYaml } from '../values/write-yaml.ts'

const NAME = 'aws-cloud-controller-manager'
const IMAGE = 'registry.k8s.io/provider-aws/cloud-controller-manager:v1.35.0'

const metadata = { name: NAME, namespace: 'kube-system' }
const labels = { app: NAME }

/** What the service controller reads and writes. */
const RULES = [
  { apiGroups: [''], resources: ['events'], verbs: ['create', 'patch', 'update'] },
  { apiGroups: [''], resources: ['nodes'], verbs: ['get', 'list', 'watch'] },
  { apiGroups: [''], resources: ['services'], verbs: ['get', 'list', 'patch', 'update', 'watch'] },
  { apiGroups: [''], resources: ['services/status'], verbs: ['patch', 'update'] },
  { apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['create', 'get', 'update'] },
]

/** RKE2’s own cloud controller still manages the nodes, so a cluster works without AWS’s. RKE2’s controller also occupies the default port. */
const ARGUMENTS = [
  '--cloud-provider=aws',
  '--cloud-config=/etc/aws/cloud.conf',
  '--controllers=service-lb-controller',
  '--allocate-node-cidrs=false',
  '--configure-cloud-routes=false',
  '--secure-port=0',
  `--leader-elect-resource-name=${NAME}`,
]

/**
 * AWS’s cloud controller, for Services of type LoadBalancer only. Its pods run on servers and use the host’s network, where the instance
 * metadata service gives them the credentials of the nodes’ role.
 */
export function cloudProviderManifest({
  cloudProvider,
  clusterName,
  servers,
}: Pick<ClusterSpec, 'cloudProvider' | 'clusterName' | 'servers'>): TextFiles {
  if (cloudProvider === 'none') return {}
  const role = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: NAME }
  const objects = [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: NAME },
      rules: RULES,
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: NAME },
      roleRef: role,
      subjects: [{ kind: 'ServiceAccount', ...metadata }],
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata,
      data: { 'cloud.conf': `[Global]\nKubernetesClusterID=${clusterName}\n` },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: {
        replicas: Math.min(servers, 2),
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: podSpec },
      },
    },
  ]
  const text = objects.map((one) => writeYaml(one, { lineWidth: 0, aliasDuplicateObjects: false }))
  return { 'rke2-action-cloud-provider.yaml': text.join('---\n') }
}

const podSpec = {
  serviceAccountName: NAME,
  priorityClassName: 'system-cluster-critical',
  hostNetwork: true,
  dnsPolicy: 'Default',
  nodeSelector: { 'node-role.kubernetes.io/control-plane': 'true' },
  tolerations: SERVER_TOLERATIONS,
  containers: [
    {
      name: NAME,
      image: IMAGE,
      args: ARGUMENTS,
      resources: { requests: { cpu: '50m', memory: '64Mi' } },
      volumeMounts: [{ name: 'config', mountPath: '/etc/aws' }],
    },
  ],
  volumes: [{ name: 'config', configMap: { name: NAME } }],
}
