import type { Case } from './cases.ts'
import { claim, container, deployment, job, object, policy, probe, serve, service } from './objects.ts'

// Failures that Kubernetes states without a rule of ours, that only a log or Helm shows, or whose objects are
// gone at the end of the job.

const readinessProbe = probe('/', { periodSeconds: 4, timeoutSeconds: 3 })
const probed = (script = serve(), more = {}) => container(script, { readinessProbe, ...more })
/** Is ready while the script runs. */
const serving = (script: string, more = {}) => probed(`(${serve()}) & ${script}`, more)
const repeating = (line: string) => `while sleep 4; do echo "${line}"; done`
const web = deployment('web', probed())
const usesDb = { env: [{ name: 'DB_HOST', value: 'db' }] }
const perRevision = { env: [{ name: 'REVISION', value: '{{ .Release.Revision }}' }] }
const withData = (first: object) =>
  deployment(
    'web',
    { ...first, volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  )
const lateHook = job('migrate', 'true', { annotations: { 'helm.sh/hook': 'post-install' } })
const store = (metadata = {}) =>
  object('cases.test/v1', 'Store', '', { metadata: { name: 'main', ...metadata } })
const create = (resource: object) => `kubectl create -f - <<<'${JSON.stringify(resource)}'`
const part = (name: string, port: string) => {
  const labels = { app: 'shop', part: name }
  const containers = [probed(serve(), { ports: [{ name: port, containerPort: 8080 }] })]
  const template = { metadata: { labels }, spec: { terminationGracePeriodSeconds: 0, containers } }
  return object('apps/v1', 'Deployment', name, { spec: { selector: { matchLabels: labels }, template } })
}
const restartedTwice = `kubectl wait pod --all --for 'jsonpath={.status.containerStatuses[0].restartCount}=2' --timeout 120s
kubectl wait pod --all --for condition=Ready`
const manual = { storageClassName: 'manual' }
const volume = {
  ...manual,
  capacity: { storage: '1Mi' },
  accessModes: ['ReadWriteOnce'],
  hostPath: { path: '/tmp/data' },
}
const notReady = {
  type: 'Ready',
  status: 'False',
  reason: 'DependencyMissing',
  message: 'no gateway provider was detected',
}

export const REPORTED_FAILURES: Record<string, Case> = {
  'autoscaler-without-request': {
    source: 'HolmesGPT, case 85',
    objects: [
      web,
      object('autoscaling/v1', 'HorizontalPodAutoscaler', 'web', {
        spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, maxReplicas: 2 },
      }),
    ],
    test: 'kubectl wait hpa/web --for condition=ScalingActive --timeout 55s',
    cause: ['HorizontalPodAutoscaler shop/web', 'missing request for cpu'],
  },
  'custom-resource-not-ready': {
    source: 'Kuadrant/kuadrant-console-plugin#489',
    objects: [web, store()],
    test: `kubectl patch store main --type merge -p '${JSON.stringify({ status: { conditions: [notReady] } })}'`,
    cause: ['Store shop/main', 'no gateway provider'],
  },
  'finalizer-stays': {
    source: 'openservicemesh/osm#1886',
    objects: [web, store({ finalizers: ['cases.test/cleanup'] })],
    test: 'kubectl delete namespace "$NS" --timeout 35s',
    cause: ['Namespace shop', 'cases.test/cleanup', 'Store shop/main'],
  },
  'exits-after-a-while': {
    source: 'robusta-dev/kubernetes-demos, crashpod.v2',
    objects: [
      deployment(
        'web',
        serving(
          'sleep 20; echo "Traceback (most recent call last):"; echo "  File main.py, line 9"; echo "CertError: the certificate has expired"; exit 1',
        ),
      ),
    ],
    test: restartedTwice,
    cause: ['shop/web', 'the certificate has expired'],
  },
  'unknown-host-in-config-map': {
    source: 'HolmesGPT, case 23',
    objects: [
      object('v1', 'ConfigMap', 'settings', {
        data: { URL: 'http://pictures.{{ .Release.Namespace }}.svc.cluster.local/' },
      }),
      deployment(
        'web',
        serving(
          'while sleep 4; do timeout 3 wget -qO- $URL || echo "ERROR the backend request failed"; done',
          { envFrom: [{ configMapRef: { name: 'settings' } }] },
        ),
      ),
    ],
    test: 'sleep 12',
    cause: ['shop/web', 'bad address', 'Service pictures, which does not exist'],
  },
  'ready-pod-logs-errors': {
    source: 'k8s-ai-bench, debug-app-logs',
    objects: [
      object('v1', 'Pod', 'sums', {
        spec: {
          terminationGracePeriodSeconds: 0,
          containers: [serving(repeating('sum failed: error: divided by zero\nsum done'))],
        },
      }),
    ],
    test: 'sleep 12',
    cause: ['Pod shop/sums', 'divided by zero'],
  },
  'database-demands-tls': {
    source: 'AIOpsLab, auth_miss_mongodb',
    objects: [
      deployment('db', serving(repeating('ERROR refused a client without TLS'))),
      service('db'),
      deployment('web', serving(repeating('ERROR db closed the connection'), usesDb)),
    ],
    test: 'sleep 12',
    cause: ['shop/db', 'without TLS'],
  },
  'error-before-farewell': {
    source: 'HolmesGPT, case 12',
    objects: [
      job(
        'check',
        'echo starting; echo "connection to orders-db:4000 was refused"; echo "FATAL no database"; echo exiting; exit 1',
        { spec: { backoffLimit: 1 } },
      ),
    ],
    helm: '--wait --wait-for-jobs',
    cause: ['Job shop/check', 'orders-db:4000 was refused'],
  },
  'operator-lacks-crd': {
    source: 'Kong/gateway-operator#124',
    objects: [
      deployment(
        'operator',
        serving(
          'for i in 1 2 3 4 5; do echo "ERROR kind Route.cases.test is unknown: install its CRD"; sleep 4; done; echo "INFO stopping workers"; echo "ERROR manager ended: caches did not sync in time"; exit 1',
        ),
      ),
    ],
    test: 'sleep 40',
    cause: ['shop/operator', 'install its CRD'],
  },
  'ct-waits-for-hook': {
    source: 'helm/chart-testing#202',
    objects: [
      deployment('web', probed(), {
        initContainers: [container(repeating('schema is not there yet'), { name: 'await-schema' })],
      }),
      service('web'),
      lateHook,
    ],
    run: 'ct_install',
    cause: ['/web waits', 'schema is not there yet', 'post-install hook Job migrate never ran'],
  },
  'ct-private-image': {
    source: 'scalar-labs/helm-charts#272',
    objects: [
      deployment('web', probed(serve(), { image: '127.0.0.1:5999/private/ledger:1' })),
      service('web'),
    ],
    run: 'ct_install',
    cause: ['/web can’t pull', 'authoriz', 'imagePullSecrets'],
  },
  'waits-for-hook': {
    source: 'jfrog/charts#239',
    objects: [
      deployment('db', probed()),
      service('db'),
      deployment('web', probed(repeating('database login failed, retrying'), usesDb)),
      lateHook,
    ],
    cause: ['shop/web', 'login failed', 'post-install hook Job migrate never ran'],
  },
  'endless-job': {
    source: 'robusta-dev/kubernetes-demos, job_run_forever',
    objects: [job('import', 'echo importing; sleep 3600')],
    helm: '--wait --wait-for-jobs',
    cause: ['Job shop/import is still running'],
  },
  'job-past-deadline': {
    objects: [job('import', 'echo importing; sleep 3600', { spec: { activeDeadlineSeconds: 15 } })],
    test: 'kubectl wait job/import --for condition=Failed --timeout 60s',
    cause: ['Job shop/import', 'DeadlineExceeded'],
  },
  'old-pod-holds-volume': {
    source: 'helm/helm#7916',
    objects: [
      claim(),
      withData(
        probed(
          `until mkdir /data/lock 2>/dev/null; do echo "/data is locked by another process"; sleep 3; done; ${serve()}`,
          perRevision,
        ),
      ),
    ],
    helm: '--wait --timeout 120s',
    test: 'helm upgrade shop chart --wait --timeout 30s',
    cause: ['shop/web', 'locked', 'old pod', 'Recreate'],
  },
  'selector-without-ports': {
    source: 'k8s-ai-bench, fix-service-routing',
    objects: [
      deployment('web', probed(serve(), { ports: [] })),
      service('web', { selector: { app: 'site' } }),
    ],
    cause: ['Service shop/web', 'app=site', 'app=web'],
  },
  'selector-too-wide': {
    source: 'curityio/idsvr-helm#16',
    objects: [
      part('admin', 'admin'),
      part('web', 'http'),
      service('web', { selector: { app: 'shop' } }, { targetPort: 'http' }),
    ],
    cause: ['Service shop/web', 'shop/admin declares no port http'],
  },
  'volume-released': {
    source: 'AIOpsLab, redeploy_without_pv',
    objects: [claim(manual), withData(probed())],
    run: `${create(object('v1', 'PersistentVolume', 'static', { spec: volume }))}; ${create(claim(manual))}
kubectl wait pvc/data --for 'jsonpath={.status.phase}=Bound'; kubectl delete pvc data
helm install shop chart --wait --timeout 20s`,
    cause: ['shop/data', 'Released', 'claimRef'],
  },
  'claim-renamed': {
    source: 'kubernetes-sigs/kustomize#149',
    objects: [{ ...claim(), metadata: { name: 'data-ci' } }, withData(probed())],
    run: 'kubectl apply -f chart/templates; kubectl rollout status deployment web --timeout 10s',
    cause: ['shop/web', '"data" not found', 'data-ci'],
  },
  'expects-kube-dns': {
    source: 'defenseunicorns/uds-core#68',
    objects: [
      deployment(
        'proxy',
        probed(
          `h=kube-dns.kube-system.svc.cluster.local.; nslookup $h >/dev/null 2>&1 || { echo "fatal: unknown resolver host $h"; exit 1; }; ${serve()}`,
        ),
      ),
    ],
    cause: ['shop/proxy', 'kube-dns', 'rke2-coredns-rke2-coredns'],
  },
}

export const REPORTED_HEALTHY: Record<string, Case> = {
  'statistics-blocked-on-purpose': {
    objects: [
      deployment('stats', probed()),
      service('stats'),
      deployment('web', serving('while sleep 4; do timeout 1 wget -qO- http://stats >/dev/null 2>&1; done')),
      policy('web', 'web', { policyTypes: ['Egress'], egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }] }),
    ],
    test: 'sleep 10',
  },
  'rolled-back-on-purpose': {
    objects: [
      deployment('web', probed(`[ $REVISION = 2 ] && exit 1; ${serve()}`, perRevision)),
      service('web'),
    ],
    test: 'helm upgrade shop chart --wait --timeout 25s || helm rollback shop 1 --wait; sleep 5',
  },
}
