import type { LiveCluster } from './live-cluster.ts'

export const SHOP_URL = 'http://shop.default/healthz'

const metadata = { name: 'shop' }
const labels = { app: 'shop' }
const selector = { matchLabels: labels }
const container = {
  name: 'web',
  image: 'registry.k8s.io/e2e-test-images/agnhost:2.56',
  args: ['netexec', '--http-port=8080'],
  lifecycle: { preStop: { sleep: { seconds: 3 } } },
}
const template = { metadata: { labels }, spec: { containers: [container] } }
const items = [
  { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: 2, selector, template } },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
  },
  { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { minAvailable: 1, selector } },
]

/** Deploys an application as the docs advise: two replicas, a PodDisruptionBudget, and a pause before a pod stops. */
export async function deployShop({ kubectl }: LiveCluster): Promise<void> {
  await kubectl('create --validate=false -f -', { apiVersion: 'v1', kind: 'List', items })
  await kubectl('rollout status deployment/shop --timeout=120s')
}
