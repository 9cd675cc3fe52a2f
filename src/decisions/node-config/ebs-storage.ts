import type { FailurePolicy } from '../rke2/failure-policy.ts'
import type { ClusterSpec } from '../settings/spec.ts'
import type { Tags } from '../state/tags.ts'
import { SERVER_TOLERATIONS } from '../values/labels.ts'
import { writeYaml } from '../values/write-yaml.ts'

// Quotes texts that YAML 1.1 reads as something else, such as times.
const yaml = (values: object) => writeYaml(values, { lineWidth: 0 })

const CHART = 'aws-ebs-csi-driver'
const VERSION = '2.64.0'

/** The StorageClass for EBS. Its volumes are created in the zone of the pod that uses them first: the chart sets WaitForFirstConsumer. */
export const EBS_CLASS = 'gp3'

/** What the driver has to know of AWS. */
export interface CloudPlace {
  readonly region: string
  /** Tags for each volume, so that teardown and sweep find it. */
  readonly tags: Tags
}

/**
 * The EBS CSI driver, which RKE2 installs with Helm. Its pods get credentials from the instance metadata service: those on the nodes use
 * the host’s network, but the chart has no such setting for its controller. So the controller runs on servers, which allow more hops.
 */
export const ebsStorage = (
  { clusterName, servers }: Pick<ClusterSpec, 'clusterName' | 'servers'>,
  { region, tags }: CloudPlace,
  storageClass: 'default' | 'another' | 'none',
  failurePolicy: FailurePolicy,
): object => ({
  apiVersion: 'helm.cattle.io/v1',
  kind: 'HelmChart',
  metadata: { name: CHART, namespace: 'kube-system' },
  spec: {
    // Only with `bootstrap` does the install job tolerate the servers' taints, and work if every agent has some (k3s-io/helm-controller, chart.go).
    bootstrap: true,
    failurePolicy,
    repo: `https://kubernetes-sigs.github.io/${CHART}`,
    chart: CHART,
    version: VERSION,
    targetNamespace: 'kube-system',
    valuesContent: yaml({
      controller: {
        region,
        k8sTagClusterId: clusterName,
        extraVolumeTags: tags,
        replicaCount: Math.min(servers, 2),
        nodeSelector: { 'node-role.kubernetes.io/control-plane': 'true' },
        tolerations: SERVER_TOLERATIONS,
      },
      node: { hostNetwork: true, enableWindows: false },
      storageClasses:
        storageClass === 'none'
          ? []
          : [
              {
                name: EBS_CLASS,
                annotations: {
                  'storageclass.kubernetes.io/is-default-class': String(storageClass === 'default'),
                },
                allowVolumeExpansion: true,
                parameters: { type: 'gp3', encrypted: 'true' },
              },
            ],
    }),
  },
})

// An answer of the metadata service passes Cilium on its way to a pod: 2 hops are too few (cilium/cilium#25232).
const HOPS_TO_PODS = 3

/** How far answers of the instance metadata service travel on machines of this role. */
export const hopLimitOf = (
  { storage, metadataHopLimit }: Pick<ClusterSpec, 'storage' | 'metadataHopLimit'>,
  role: 'server' | 'agent',
): number =>
  storage === 'ebs' && role === 'server' ? Math.max(metadataHopLimit, HOPS_TO_PODS) : metadataHopLimit
