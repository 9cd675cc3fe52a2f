import { claim, container, deployment, ingress, object, probe, serve, service } from './objects.ts'

// Applications for the failover test. In each, three spread web pods answer a request by asking a database.

const inNamespace = (namespace: string, objects: { metadata: object }[]) => [
  object('v1', 'Namespace', namespace),
  ...objects.map((item) => ({ ...item, metadata: { ...item.metadata, namespace } })),
]

// Without a request, a pod starves while a returning server fills the cores.
const resources = { requests: { cpu: '100m' } }

function spread(name: string, script: string, more = {}, pod = {}) {
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: name } } }
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } }
  const readinessProbe = probe('/', { periodSeconds: 5, timeoutSeconds: 5 })
  const first = container(script, { resources, readinessProbe, ...more })
  return [deployment(name, first, { affinity, ...pod }, { replicas: 3 }), service(name)]
}

const singleDatabase = (script: string) => [
  claim(),
  deployment('db', container(script, { resources, volumeMounts: [{ name: 'data', mountPath: '/data' }] }), {
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  }),
  service('db'),
]

const SUCCESS = "printf 'Content-Type: text/plain\\r\\n\\r\\nok\\n'"
const FAILURE = "printf 'HTTP/1.0 503 No database\\r\\n\\r\\n'"

/** Serves a script as /cgi-bin/orders. */
const serveOrders = (script: string) => `mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/orders <<'END'
#!/bin/sh
${script}
END
chmod +x /tmp/cgi-bin/orders; ${serve()}`

// Debian's busybox crashes on `wget -T`.
const ASK_ONCE = `if timeout 2 wget -qO /dev/null $DATABASE_URL; then ${SUCCESS}; else ${FAILURE}; fi`

const webWithSecret = [
  object('v1', 'Secret', 'database', { stringData: { DATABASE_URL: 'http://db/' } }),
  ...spread('web', serveOrders(ASK_ONCE), { envFrom: [{ secretRef: { name: 'database' } }] }),
]

// Two connections stay open, and are silent between requests. The database echoes the name of the pipe on
// which a request waits. A request without an answer closes its connection, which is then opened again.
const ASK_POOL = `cd /tmp; slot=$((RANDOM % 2)); pipe=out$RANDOM$RANDOM
mkfifo $pipe; exec 3<>$pipe; echo $pipe 1<>in$slot
if read -t 2 <&3; then ${SUCCESS}; else ${FAILURE}; kill $(cat pid$slot); fi
rm $pipe`

const POOL = `. /config/database.conf; cd /tmp
for slot in 0 1; do
  mkfifo in$slot
  while :; do nc -w 2 $host $port <>in$slot & echo $! >pid$slot; wait; sleep 1; done |
    while read pipe; do [ -p $pipe ] && echo 1<>$pipe; done &
done
${serveOrders(ASK_POOL)}`

const webWithPool = [
  object('v1', 'ConfigMap', 'web', { data: { 'database.conf': 'host=db.pool-data\nport=80\n' } }),
  ...spread(
    'web',
    POOL,
    { volumeMounts: [{ name: 'config', mountPath: '/config' }] },
    { volumes: [{ name: 'config', configMap: { name: 'web' } }] },
  ),
]

/**
 * `objects` begin with their namespaces, and all workloads are Deployments. `expected` matches the drill's
 * status and detail, joined by a space.
 */
export const APPLICATIONS = {
  'database in a Secret': {
    namespaces: ['secret'],
    objects: inNamespace('secret', [...singleDatabase(serve()), ...webWithSecret]),
    probe: 'http://web.secret/cgi-bin/orders',
    expected: /^fail Deployment secret\/db, which the application uses, has one replica/,
  },
  'database behind a pool': {
    namespaces: ['pool-data', 'pool'],
    objects: [
      ...inNamespace('pool-data', singleDatabase('exec nc -ll -p 8080 -e cat')),
      ...inNamespace('pool', webWithPool),
    ],
    probe: 'http://web.pool/cgi-bin/orders',
    expected: /^fail Deployment pool-data\/db, which the application uses, has one replica/,
  },
  'all spread': {
    namespaces: ['spread'],
    objects: inNamespace('spread', [...spread('db', serve()), ...webWithSecret, ingress('web')]),
    // The cluster needs `expose: 8080:80`.
    probe: 'http://localhost:8080/cgi-bin/orders',
    expected: /^pass .*1 of 3 pods of Deployment spread\/web.*1 of 3 pods of Deployment spread\/db/,
  },
}
