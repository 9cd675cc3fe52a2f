import {
  claim,
  client,
  container,
  deployment,
  ingress,
  job,
  mounting,
  object,
  policy,
  probe,
  serve,
  service,
  webhook,
} from './objects.ts'
import { REPORTED_FAILURES, REPORTED_HEALTHY } from './reported-cases.ts'

/** Inputs of the root action. */
export const CLUSTERS = {
  single: { expose: '80', 'rke2-config': 'ingress-controller: traefik' },
  agent: { agents: '1', expose: '3000', 'rke2-config': 'ingress-controller: none' },
  hardened: { agents: '1', expose: '80', 'rke2-config': '{ profile: cis, ingress-controller: traefik }' },
}

export interface Case {
  /** The public report of this way to fail. The objects are our own. */
  source?: string
  /** Default: single. */
  cluster?: keyof typeof CLUSTERS
  /** Default: one of its own, which findings and fixtures call shop. */
  namespace?: string
  /** The templates of its chart. */
  objects: (object | string)[]
  /** Options of `helm install`. Default: `--wait`. */
  helm?: string
  /** The job's next step, in bash. */
  test?: string
  /** All steps of the job, in place of `helm` and `test`. They get `$NS` and `ct_install`. */
  run?: string
  /** What the first finding must contain. Missing for a healthy application, which must get no cause. */
  cause?: string[]
}

const web = deployment('web')
const withContainer = (more: object, script = serve()) => deployment('web', container(script, more))
const waitingFor = (host: string) =>
  deployment('web', container(), {
    initContainers: [{ ...container(`until nc -w 1 ${host} 80 </dev/null; do sleep 1; done`), name: 'wait' }],
  })
const hook = { 'helm.sh/hook': 'pre-install', 'helm.sh/hook-delete-policy': 'hook-failed' }
const config = object('v1', 'ConfigMap', 'settings', { data: { a: 'b' } })
const checked = `kubectl create -f - <<<'{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"c","labels":{"checked":"true"}}}'`
const CURL = 'sleep 2; curl -m 2 http://localhost'
const DNS = { ports: [{ port: 53, protocol: 'UDP' }] }

/** Half of these come from public reports about other people's charts. */
export const FAILURES: Record<string, Case> = {
  ...REPORTED_FAILURES,
  'selector-mismatch': {
    source: 'restatedev/restate#3905',
    objects: [web, service('web', { selector: { name: 'web' } })],
    cause: ['Service shop/web', 'name=web', 'app=web'],
  },
  'target-port-defaults': {
    source: 'helm/charts#11462',
    objects: [web, service('web', {}, { targetPort: undefined })],
    cause: ['Service shop/web', 'port 80', '8080'],
  },
  'target-port-name': {
    source: 'oauth2-proxy/manifests#86',
    objects: [web, service('web', {}, { targetPort: 'https' })],
    cause: ['Service shop/web', 'https', 'targetPort'],
  },
  'listens-on-loopback': {
    source: 'reacherhq/check-if-email-exists#186',
    objects: [withContainer({}, serve('127.0.0.1:8080')), service('web')],
    cause: ['Service shop/web', '8080', '127.0.0.1'],
  },
  'ingress-service-name': {
    source: 'kubitodev/helm#49',
    objects: [web, service('web'), ingress('web-web')],
    cause: ['Ingress shop/web', 'web-web', 'does not exist'],
  },
  'ingress-port-name': {
    source: 'CloudPirates-io/helm-charts#4',
    objects: [web, service('web'), ingress('web', { name: 'management' })],
    cause: ['Ingress shop/web', 'management', 'http'],
  },
  'ingress-container-port': {
    source: 'influxdata/helm-charts#391',
    objects: [web, service('web'), ingress('web', { number: 8080 })],
    cause: ['Ingress shop/web', 'port 8080'],
  },
  'policy-without-dns': {
    source: 'DandyDeveloper/charts#151',
    objects: [
      web,
      service('web'),
      client('http://web'),
      policy('egress', 'client', { policyTypes: ['Egress'], egress: [{ to: [{ podSelector: {} }] }] }),
    ],
    test: 'sleep 3',
    cause: ['NetworkPolicy shop/egress', 'DNS'],
  },
  'policy-service-port': {
    source: 'rowanruseler/helm-charts#16',
    objects: [
      web,
      service('web'),
      ingress('web'),
      policy('web', 'web', { ingress: [{ ports: [{ port: 80 }] }] }),
    ],
    test: CURL,
    cause: ['NetworkPolicy shop/web', '8080'],
  },
  'secret-key': {
    source: 'sentry-kubernetes/charts#1433',
    objects: [
      object('v1', 'Secret', 'db', { stringData: { a: 'b' } }),
      withContainer({ env: [{ name: 'DB', valueFrom: { secretKeyRef: { name: 'db', key: 'login' } } }] }),
    ],
    cause: ['shop/web', 'key login', 'Secret shop/db'],
  },
  'config-map-missing': {
    source: 'TwiN/helm-charts#39',
    objects: [withContainer({ envFrom: [{ configMapRef: { name: 'settings' } }] })],
    cause: ['shop/web', 'configmap "settings" not found'],
  },
  'secret-volume-missing': {
    source: 'projectcontour/contour#3548',
    objects: [mounting({ secret: { secretName: 'certificate' } })],
    cause: ['shop/web', 'secret "certificate" not found'],
  },
  'waits-for-missing-service': {
    source: 'clearml/clearml-helm-charts#177',
    objects: [waitingFor('db'), deployment('db-main'), service('db-main')],
    cause: ['shop/web', 'Service db', 'db-main'],
  },
  'webhook-service-missing': {
    source: 'metallb/metallb#1823',
    objects: [web, service('web'), webhook('{{ .Release.Namespace }}', 'webhook-service')],
    test: checked,
    cause: ['checks', 'webhook-service', 'does not exist'],
  },
  'liveness-kills-slow-start': {
    source: 'treeverse/charts#143',
    objects: [withContainer({ livenessProbe: probe(), readinessProbe: probe() }, `sleep 60; ${serve()}`)],
    cause: ['shop/web', 'liveness probe', 'startupProbe'],
  },
  'read-only-root': {
    source: 'openobserve/openobserve-helm-chart#54',
    objects: [
      withContainer(
        { readinessProbe: probe(), securityContext: { readOnlyRootFilesystem: true } },
        'mkdir /cache',
      ),
    ],
    cause: ['shop/web', 'Read-only file system', 'emptyDir'],
  },
  'image-runs-as-root': {
    source: 'dapr/dashboard#119',
    objects: [withContainer({ securityContext: { runAsNonRoot: true } })],
    cause: ['shop/web', 'will run as root', 'runAsUser'],
  },
  'command-not-found': {
    source: 'helm/charts#21954',
    objects: [withContainer({ command: ['rescheduler'] })],
    cause: ['shop/web', 'executable file not found'],
  },
  'hook-before-claim': {
    source: 'atlassian/data-center-helm-charts#75',
    objects: [
      claim(),
      job('fix', 'true', {
        annotations: { 'helm.sh/hook': 'pre-install' },
        pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
      }),
    ],
    cause: ['shop/fix', '"data" not found', 'hook'],
  },
  'hook-before-account': {
    source: 'airbytehq/airbyte#10336',
    objects: [
      object('v1', 'ServiceAccount', 'admin'),
      job('migrate', 'true', { annotations: hook, pod: { serviceAccountName: 'admin' } }),
    ],
    cause: ['Job shop/migrate', 'ServiceAccount', 'hook'],
  },
  'anti-affinity': {
    source: 'hashicorp/consul-helm#493',
    objects: [
      deployment(
        'web',
        container(),
        {
          affinity: {
            podAntiAffinity: {
              requiredDuringSchedulingIgnoredDuringExecution: [
                { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } } },
              ],
            },
          },
        },
        { replicas: 3 },
      ),
    ],
    cause: ['shop/web', 'anti-affinity'],
  },

  'atomic-crash': {
    objects: [withContainer({ readinessProbe: probe() }, 'exit 3'), service('web')],
    helm: '--atomic',
    cause: ['shop/web', 'crash', 'deleted'],
  },
  'atomic-tag': {
    objects: [withContainer({ image: 'app:typo' })],
    helm: '--atomic',
    cause: ['shop/web', 'app:typo', 'app:pr'],
  },
  'hook-deleted': {
    objects: [job('migrate', 'exit 1', { annotations: hook, spec: { backoffLimit: 0 } }), web],
    cause: ['Job shop/migrate', 'code 1', 'deleted'],
  },
  'pull-always': {
    objects: [withContainer({ imagePullPolicy: 'Always' }), service('web'), ingress('web')],
    cause: ['shop/web', 'app:pr is loaded', 'imagePullPolicy'],
  },
  'image-with-registry': {
    objects: [withContainer({ image: 'registry.example/acme/app:pr' })],
    cause: ['shop/web', 'registry.example/acme/app:pr', 'Loaded: app:pr'],
  },
  'api-egress-cidr': {
    objects: [
      withContainer(
        { readinessProbe: probe() },
        `timeout 2 nc $KUBERNETES_SERVICE_HOST 443 </dev/null; exit 1`,
      ),
      policy('operator', 'web', {
        policyTypes: ['Egress'],
        egress: [{ to: [{ ipBlock: { cidr: '0.0.0.0/0' } }], ports: [{ port: 443 }, { port: 6443 }] }],
      }),
    ],
    cause: ['NetworkPolicy shop/operator', 'API server', 'policyCIDRMatchMode'],
  },
  'cilium-deny': {
    objects: [
      web,
      service('web'),
      client('http://web'),
      object('cilium.io/v2', 'CiliumNetworkPolicy', 'no-clients', {
        spec: {
          endpointSelector: { matchLabels: { app: 'web' } },
          ingress: [{ fromEntities: ['all'] }],
          ingressDeny: [{ fromEndpoints: [{ matchLabels: { app: 'client' } }] }],
        },
      }),
    ],
    test: 'sleep 3',
    cause: ['CiliumNetworkPolicy shop/no-clients', 'shop/client'],
  },
  'shared-claim': {
    objects: [
      claim({ accessModes: ['ReadWriteMany'] }),
      mounting({ persistentVolumeClaim: { claimName: 'data' } }),
    ],
    cause: ['PersistentVolumeClaim shop/data', 'ReadWriteOnce', 'shop/web'],
  },
  'waits-for-crashing-database': {
    objects: [
      waitingFor('zdb'),
      deployment('zdb', container('echo no data directory; exit 2', { readinessProbe: probe() })),
      service('zdb'),
    ],
    cause: ['shop/zdb', 'no data directory', 'shop/web'],
  },
  'out-of-memory-once': {
    objects: [
      deployment(
        'web',
        container(`[ -e /data/ran ] || { touch /data/ran; sleep 2; exec tail /dev/zero; }; ${serve()}`, {
          resources: { limits: { memory: '20Mi' } },
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        }),
        { volumes: [{ name: 'data', emptyDir: {} }] },
      ),
    ],
    test: 'sleep 6',
    cause: ['shop/web', 'OOMKilled', '20Mi'],
  },
  'readiness-path': {
    objects: [withContainer({ readinessProbe: probe('/healthz') }), service('web'), ingress('web')],
    cause: ['shop/web', 'eadiness probe', '404'],
  },
  'ingress-class': {
    objects: [web, service('web'), ingress('web', { number: 80 }, { ingressClassName: 'nginx' })],
    cause: ['Ingress shop/web', 'nginx', 'traefik'],
  },
  'forbidden-sysctl': {
    objects: [
      deployment('web', container(), {
        securityContext: { sysctls: [{ name: 'net.core.somaxconn', value: '1024' }] },
      }),
    ],
    helm: '--wait --timeout 4s',
    cause: ['shop/web', 'net.core.somaxconn', 'allowed-unsafe-sysctls'],
  },

  'local-traffic-policy': {
    cluster: 'agent',
    objects: [
      deployment('web', container(), {
        nodeSelector: { 'node-role.kubernetes.io/control-plane': 'true' },
        tolerations: [{ operator: 'Exists' }],
      }),
      service('web', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
    ],
    cause: ['Service shop/web', 'externalTrafficPolicy'],
  },
  'exposed-balancer-port': {
    cluster: 'agent',
    objects: [web, service('web', { type: 'LoadBalancer' }, { port: 3000, nodePort: 30300 })],
    cause: ['port 3000', '3000:30300'],
  },
  'too-big-with-tainted-server': {
    cluster: 'agent',
    objects: [withContainer({ resources: { requests: { cpu: '64', memory: '512Gi' } } })],
    cause: ['shop/web', 'requests.cpu', 'requests.memory'],
  },

  'default-namespace': {
    cluster: 'hardened',
    namespace: 'default',
    objects: [web, service('web'), ingress('web')],
    test: CURL,
    cause: ['default/default-network-policy', 'RKE2', 'namespace'],
  },
  'default-namespace-webhook': {
    cluster: 'hardened',
    namespace: 'default',
    objects: [web, service('web'), webhook('default', 'web')],
    test: checked,
    cause: ['default/default-network-policy', 'checks'],
  },
  'pod-security': {
    cluster: 'hardened',
    objects: [withContainer({ securityContext: {} }), service('web'), ingress('web')],
    cause: ['shop/web', 'PodSecurity', 'runAsNonRoot'],
  },
}

const onlyClient = policy('web', 'web', {
  ingress: [{ from: [{ podSelector: { matchLabels: { app: 'client' } } }] }],
})

/** Applications that work, with things that look suspicious. Their tests fail for another reason. */
export const HEALTHY: Record<string, Case> = {
  ...REPORTED_HEALTHY,
  'with-ingress': { objects: [web, service('web'), ingress('web', { name: 'http' })], test: CURL },
  'job-succeeds-on-retry': {
    objects: [
      claim(),
      job('migrate', '', {
        pod: {
          containers: [
            container('[ -e /data/ran ] || { touch /data/ran; exit 1; }', {
              volumeMounts: [{ name: 'data', mountPath: '/data' }],
            }),
          ],
          volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
        },
      }),
    ],
    helm: '--wait --wait-for-jobs --timeout 60s',
  },
  'rolled-out-twice': {
    objects: [withContainer({ readinessProbe: probe() }, `sleep 4; ${serve()}`), service('web')],
    helm: '--wait --timeout 60s',
    test: 'kubectl rollout restart deployment web; kubectl rollout status deployment web',
  },
  'crashes-until-database-is-up': {
    objects: [
      withContainer({ readinessProbe: probe() }, `wget -qO- http://db || exit 1; ${serve()}`),
      deployment('db', container(`sleep 3; ${serve()}`, { readinessProbe: probe() })),
      service('db'),
    ],
    helm: '--wait --timeout 90s',
  },
  'strict-policies': {
    objects: [
      web,
      service('web'),
      client('http://web'),
      onlyClient,
      policy('client', 'client', { policyTypes: ['Egress'], egress: [DNS, { to: [{ podSelector: {} }] }] }),
    ],
    test: 'sleep 3',
  },
  'unused-metrics-port': {
    objects: [
      web,
      service('web', {
        ports: [
          { name: 'http', port: 80, targetPort: 'http' },
          { name: 'metrics', port: 9090 },
        ],
      }),
      service('web-metrics', { selector: { app: 'web' } }, { port: 9090, targetPort: 9090 }),
    ],
  },
  'optional-parts-off': {
    objects: [
      web,
      service('web'),
      deployment('worker', container(), {}, { replicas: 0 }),
      service('worker'),
      service('replicas', { selector: { app: 'web', role: 'replica' } }),
      service('mail', { type: 'ExternalName', externalName: 'mail.example', selector: undefined }),
      webhook('{{ .Release.Namespace }}', 'absent', 'Ignore'),
    ],
  },
  'config-arrives-late': {
    objects: [mounting({ configMap: { name: 'settings' } })],
    helm: '',
    test: `sleep 2; kubectl create -f - <<<'${JSON.stringify(config)}'; kubectl rollout status deployment web`,
  },
  'hook-succeeds-and-is-deleted': {
    objects: [
      job('migrate', 'true', { annotations: { ...hook, 'helm.sh/hook-delete-policy': 'hook-succeeded' } }),
      web,
      service('web', { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }),
    ],
  },
  'user-namespace': { objects: [deployment('web', container(), { hostUsers: false })] },
  'hardened-own-namespace': {
    cluster: 'hardened',
    objects: [web, service('web'), ingress('web')],
    test: CURL,
  },
}
