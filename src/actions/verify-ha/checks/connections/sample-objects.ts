import { RESTRICTED } from '../probes/restricted.ts'

/**
 * The objects that ordinary applications create, by resource. They are only sent as dry runs, so that API servers call their webhooks.
 * Each must be valid and pass the Pod Security Standard `restricted`, because validating webhooks come after both.
 */
export function sampleObjects(name: string): Record<string, object> {
  const labels = { app: name }
  const metadata = { name: `${name}-dry-run`, labels }
  const of = (apiVersion: string, kind: string, spec?: object) => ({ apiVersion, kind, metadata, spec })
  const resources = { limits: { cpu: '100m', memory: '64Mi' } }
  const pod = {
    containers: [
      { name: 'pause', image: 'rancher/mirrored-pause:3.6', resources, securityContext: RESTRICTED },
    ],
  }
  const selector = { matchLabels: labels }
  const workload = { selector, template: { metadata: { labels }, spec: pod } }
  const job = { template: { metadata: { labels }, spec: { ...pod, restartPolicy: 'Never' } } }
  const path = { path: '/', pathType: 'Prefix', backend: { service: { name, port: { number: 80 } } } }
  const rbac = 'rbac.authorization.k8s.io'
  return {
    deployments: of('apps/v1', 'Deployment', workload),
    pods: of('v1', 'Pod', pod),
    configmaps: of('v1', 'ConfigMap'),
    services: of('v1', 'Service', { selector: labels, ports: [{ port: 80 }] }),
    namespaces: of('v1', 'Namespace'),
    secrets: of('v1', 'Secret'),
    serviceaccounts: of('v1', 'ServiceAccount'),
    persistentvolumeclaims: of('v1', 'PersistentVolumeClaim', {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    }),
    replicasets: of('apps/v1', 'ReplicaSet', workload),
    statefulsets: of('apps/v1', 'StatefulSet', { ...workload, serviceName: name }),
    daemonsets: of('apps/v1', 'DaemonSet', workload),
    jobs: of('batch/v1', 'Job', job),
    cronjobs: of('batch/v1', 'CronJob', { schedule: '0 0 * * *', jobTemplate: { spec: job } }),
    ingresses: of('networking.k8s.io/v1', 'Ingress', {
      rules: [{ host: `${name}.invalid`, http: { paths: [path] } }],
    }),
    networkpolicies: of('networking.k8s.io/v1', 'NetworkPolicy', { podSelector: selector }),
    poddisruptionbudgets: of('policy/v1', 'PodDisruptionBudget', { selector, maxUnavailable: 1 }),
    horizontalpodautoscalers: of('autoscaling/v2', 'HorizontalPodAutoscaler', {
      maxReplicas: 2,
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name },
    }),
    roles: of(`${rbac}/v1`, 'Role'),
    rolebindings: {
      ...of(`${rbac}/v1`, 'RoleBinding'),
      roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: 'view' },
    },
  }
}
