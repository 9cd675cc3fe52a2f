import { SERVER_TOLERATIONS } from '../values/labels.ts'

export const LOCAL_PROVISIONER = 'rancher.io/local-path'

// The same names as in rancher's manifest. If a user applies that later, it changes these objects instead of adding a second provisioner.
const NAMESPACE = 'local-path-storage'
const PROVISIONER = 'local-path-provisioner'
const ACCOUNT = `${PROVISIONER}-service-account`
const ROLE = `${PROVISIONER}-role`
const BINDING = `${PROVISIONER}-bind`

/** The provisioner's images, without the name of a registry. */
const IMAGES = {
  provisioner: 'rancher/local-path-provisioner:v0.0.37',
  helper: 'rancher/mirrored-library-busybox:1.37.0',
}

const READ = ['get', 'list', 'watch']
const rule = (apiGroup: string, resources: string[], verbs: string[]) => ({
  apiGroups: [apiGroup],
  resources,
  verbs,
})

const RBAC = { apiGroup: 'rbac.authorization.k8s.io', version: 'rbac.authorization.k8s.io/v1' }
const subjects = [{ kind: 'ServiceAccount', name: ACCOUNT, namespace: NAMESPACE }]

const permissions = [
  {
    apiVersion: RBAC.version,
    kind: 'Role',
    metadata: { name: ROLE, namespace: NAMESPACE },
    rules: [
      rule('', ['pods'], [...READ, 'create', 'delete']),
      rule('', ['pods/log'], ['get']),
      rule('', ['configmaps'], READ),
    ],
  },
  {
    apiVersion: RBAC.version,
    kind: 'RoleBinding',
    metadata: { name: BINDING, namespace: NAMESPACE },
    roleRef: { apiGroup: RBAC.apiGroup, kind: 'Role', name: ROLE },
    subjects,
  },
  {
    apiVersion: RBAC.version,
    kind: 'ClusterRole',
    metadata: { name: ROLE },
    rules: [
      rule('', ['nodes', 'persistentvolumeclaims'], READ),
      rule('', ['persistentvolumes'], [...READ, 'create', 'update', 'patch', 'delete']),
      rule('', ['events'], ['create', 'patch']),
      rule('storage.k8s.io', ['storageclasses'], READ),
    ],
  },
  {
    apiVersion: RBAC.version,
    kind: 'ClusterRoleBinding',
    metadata: { name: BINDING },
    roleRef: { apiGroup: RBAC.apiGroup, kind: 'ClusterRole', name: ROLE },
    subjects,
  },
]

/** Creates and deletes the directory of a volume, on the volume's node. */
const helperPod = (image: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'helper-pod' },
  spec: {
    // The pod that needs the volume tolerates the taints of its node, and a NoExecute taint would remove this one.
    tolerations: [{ operator: 'Exists' }],
    containers: [{ name: 'helper-pod', image }],
  },
})

const config = (image: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'local-path-config', namespace: NAMESPACE },
  data: {
    'config.json': JSON.stringify({
      // Below RKE2’s own directory, so that rke2-uninstall.sh deletes the volumes of a machine that is used again.
      nodePathMap: [{ node: 'DEFAULT_PATH_FOR_NON_LISTED_NODES', paths: ['/var/lib/rancher/rke2/storage'] }],
    }),
    // Pods of any user may write to their volume.
    setup: 'set -eu\nmkdir -p "$VOL_DIR"\nchmod 0777 "$VOL_DIR"\n',
    teardown: 'set -eu\nrm -rf "$VOL_DIR"\n',
    'helperPod.yaml': JSON.stringify(helperPod(image)),
  },
})

const deployment = (image: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: PROVISIONER, namespace: NAMESPACE },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: PROVISIONER } },
    template: {
      metadata: { labels: { app: PROVISIONER } },
      spec: {
        serviceAccountName: ACCOUNT,
        // If all agents have taints, the provisioner runs on a server.
        tolerations: SERVER_TOLERATIONS,
        containers: [{ name: PROVISIONER, image, command: [PROVISIONER, 'start'] }],
      },
    },
  },
})

/**
 * rancher/local-path-provisioner as the default StorageClass: a volume is a directory on the disk of the node where its first pod runs.
 * @param registry the registry to pull its images from
 */
export const localPathStorage = (registry: string): object[] => [
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    // Its helper pods mount directories of the node, which profile: cis forbids elsewhere.
    metadata: { name: NAMESPACE, labels: { 'pod-security.kubernetes.io/enforce': 'privileged' } },
  },
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: ACCOUNT, namespace: NAMESPACE } },
  ...permissions,
  config(`${registry}/${IMAGES.helper}`),
  deployment(`${registry}/${IMAGES.provisioner}`),
  {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: {
      name: 'local-path',
      // Unlike a hostPath volume, a local one gets the fsGroup of its pod.
      annotations: { 'storageclass.kubernetes.io/is-default-class': 'true', defaultVolumeType: 'local' },
    },
    provisioner: LOCAL_PROVISIONER,
    // The scheduler chooses the node before the volume exists.
    volumeBindingMode: 'WaitForFirstConsumer',
    reclaimPolicy: 'Delete',
  },
]
