import { DEFAULT_POLICY, policiesOf } from '../helm/job-rules.ts'
import type { KubernetesObject } from '../kubernetes/api-client.ts'

const GROUP = 'helm.cattle.io'
const RBAC = 'rbac.authorization.k8s.io'

/** A CRD as registered by RKE2, with a schema for only these `properties` of its spec: charts are validated when they are installed. */
function definition(kind: string, plural: string, group: string, properties = {}): KubernetesObject {
  const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural, singular: kind.toLowerCase(), listKind: `${kind}List` },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          subresources: { status: {} },
          schema: {
            openAPIV3Schema: { type: 'object', properties: { spec: { ...open, properties }, status: open } },
          },
        },
      ],
    },
  }
}

const rule = (apiGroup: string, resources: string[], verbs: string[]) => ({
  apiGroups: [apiGroup],
  resources,
  verbs,
})

const cloudController = 'rke2-cloud-controller-manager'

const withPolicy = (release: string) => ({
  failurePolicy: { type: 'string', default: DEFAULT_POLICY, enum: policiesOf(release) },
})

/** Objects that a server writes at each start: its CRDs, and the RBAC rules of its cloud controller. */
export const rke2Objects = (release: string): readonly KubernetesObject[] => [
  definition('HelmChart', 'helmcharts', GROUP, withPolicy(release)),
  definition('HelmChartConfig', 'helmchartconfigs', GROUP, withPolicy(release)),
  definition('Addon', 'addons', 'k3s.cattle.io'),
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRole',
    metadata: { name: cloudController },
    rules: [
      rule('coordination.k8s.io', ['leases'], ['get', 'create', 'update']),
      rule('', ['nodes'], ['get', 'list', 'watch', 'update', 'patch']),
      rule('', ['nodes/status'], ['patch']),
      rule('', ['events'], ['create', 'patch', 'update']),
    ],
  },
  {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: cloudController },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: cloudController },
    subjects: [{ apiGroup: RBAC, kind: 'User', name: cloudController }],
  },
]

/** API paths that must be served before RKE2 applies its manifests. */
export const rke2Kinds = [
  `/apis/${GROUP}/v1/helmcharts`,
  `/apis/${GROUP}/v1/helmchartconfigs`,
  '/apis/k3s.cattle.io/v1/addons',
]
