import type { FailurePolicy } from '../rke2/failure-policy.ts'
import { writeYaml } from '../values/write-yaml.ts'

// Quotes texts that YAML 1.1 reads as something else, such as times.
const yaml = (values: object) => writeYaml(values, { lineWidth: 0 })

const CHART = 'aws-ebs-csi-driver'
const VERSION = '2.64.0'

/** The StorageClass for EBS. Its volumes are created in the zone of the pod that uses them first: the chart sets WaitForFirstConsumer. */
export const EBS_CLASS = 'gp3'

/** The EBS CSI driver's node pods and StorageClass, which RKE2 installs with Helm. ebs-controller.ts has the rest. */
export const ebsChart = (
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
    // move-ebs-controller.py looks for this.
    set: { nodeComponentOnly: 'true' },
    valuesContent: yaml({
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
