// Small applications for the cases. Every container is the image `app:pr`, which is busybox.

export const IMAGE = 'app:pr'

export const serve = (port: number | string = 8080) =>
  `echo ok >/tmp/index.html; exec httpd -f -p ${port} -h /tmp`

/** Passes the Pod Security Standard `restricted`. */
export const container = (script = serve(), more = {}) => ({
  name: 'app',
  image: IMAGE,
  command: ['sh', '-c', script],
  ports: [{ name: 'http', containerPort: 8080 }],
  securityContext: {
    runAsNonRoot: true,
    runAsUser: 1000,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  },
  ...more,
})

export const object = (apiVersion: string, kind: string, name: string, more = {}, annotations = {}) => ({
  apiVersion,
  kind,
  metadata: { name, annotations },
  ...more,
})

const template = (name: string, first: object, pod: object) => ({
  metadata: { labels: { app: name } },
  spec: { terminationGracePeriodSeconds: 0, containers: [first], ...pod },
})

export const deployment = (name: string, first: object = container(), pod = {}, spec = {}) =>
  object('apps/v1', 'Deployment', name, {
    spec: { selector: { matchLabels: { app: name } }, template: template(name, first, pod), ...spec },
  })

export const job = (name: string, script: string, { pod = {}, spec = {}, annotations = {} } = {}) =>
  object(
    'batch/v1',
    'Job',
    name,
    { spec: { template: template(name, container(script), { restartPolicy: 'Never', ...pod }), ...spec } },
    annotations,
  )

export const service = (name: string, spec = {}, port = {}) =>
  object('v1', 'Service', name, {
    spec: {
      selector: { app: name },
      ports: [{ name: 'http', port: 80, targetPort: 8080, ...port }],
      ...spec,
    },
  })

export const ingress = (name: string, port: object = { number: 80 }, spec = {}) =>
  object('networking.k8s.io/v1', 'Ingress', 'web', {
    spec: {
      rules: [{ http: { paths: [{ path: '/', pathType: 'Prefix', backend: { service: { name, port } } }] } }],
      ...spec,
    },
  })

export const policy = (name: string, app: string, spec: object) =>
  object('networking.k8s.io/v1', 'NetworkPolicy', name, {
    spec: { podSelector: { matchLabels: { app } }, ...spec },
  })

export const claim = (spec = {}) =>
  object('v1', 'PersistentVolumeClaim', 'data', {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } }, ...spec },
  })

/** A Deployment `web` that mounts this volume. */
export const mounting = (volume: object) =>
  deployment('web', container(serve(), { volumeMounts: [{ name: 'data', mountPath: '/data' }] }), {
    volumes: [{ name: 'data', ...volume }],
  })

/** Is asked about ConfigMaps of the case's namespace. */
export const webhook = (namespace: string, name: string, failurePolicy = 'Fail') =>
  object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', `checks-${namespace}`, {
    webhooks: [
      {
        name: 'checks.example.com',
        failurePolicy,
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        timeoutSeconds: 2,
        clientConfig: { service: { namespace, name, port: 80 } },
        objectSelector: { matchLabels: { checked: 'true' } },
        rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }],
      },
    ],
  })

/** A Deployment that requests a URL every second, and stays ready whatever happens. */
export const client = (url: string) =>
  deployment('client', container(`while :; do timeout 1 wget -qO- ${url}; sleep 1; done`))

export const probe = (path = '/', more = {}) => ({ httpGet: { path, port: 8080 }, periodSeconds: 1, ...more })

/** A kind of custom resource, and a registry on the node that answers 401 for `private/` and otherwise 404. */
export const SUPPORT = [
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'stores.cases.test', {
    spec: {
      group: 'cases.test',
      scope: 'Namespaced',
      names: { kind: 'Store', plural: 'stores' },
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
        },
      ],
    },
  }),
  deployment(
    'registry',
    container(`echo /v2/private:a:b >/tmp/conf; ${serve('127.0.0.1:5999')} -c /tmp/conf`, { ports: [] }),
    { hostNetwork: true },
  ),
]
