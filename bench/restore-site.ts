import { join } from 'node:path'
import { onNode } from '../test/e2e/run-command.ts'
import { createBucket } from '../test/features/backups/test-bucket.ts'
import type { BenchCloud } from './bench-cloud.ts'
import { type Inputs, runAction, startAction } from './measure-action.ts'

export const ONE_SERVER = { servers: 1, agents: 0, balancer: 'none', hubble: 'false', checks: 'etcd,api' }
export const BACKUPS = 's3://acme/prod'

// ConfigMaps and Secrets of 1 kB, through the API.
const createObjects = (count: number) => `python3 - <<'END'
import base64, http.client, json, os, ssl
from concurrent.futures import ThreadPoolExecutor
tls = '/var/lib/rancher/rke2/server/tls/'
context = ssl.create_default_context(cafile=tls + 'server-ca.crt')
context.load_cert_chain(tls + 'client-admin.crt', tls + 'client-admin.key')
def create(first):
    api = http.client.HTTPSConnection('127.0.0.1', 6443, context=context)
    kind = 'ConfigMap' if first % 4 else 'Secret'
    for n in range(first, ${count}, 8):
        body = {'apiVersion': 'v1', 'kind': kind, 'metadata': {'name': 'o%d' % n}, 'data': {'a': base64.b64encode(os.urandom(750)).decode()}}
        api.request('POST', '/api/v1/namespaces/default/%ss' % kind.lower(), json.dumps(body), {'content-type': 'application/json'})
        response = api.getresponse()
        text = response.read()
        assert response.status == 201, text
list(ThreadPoolExecutor(8).map(create, range(8)))
END`

/** A cluster `prod` with so many objects and one backup. It keeps only one, which is the easiest to lose. */
export async function createSite(dist: string, cloud: BenchCloud, objects: number) {
  const call = (action: string, name: string, inputs: Inputs = {}) =>
    [
      join(dist, action, 'index.js'),
      cloud,
      { ...cloud.inputs, 'cluster-name': name, 'api-access': 'none', ...inputs },
    ] as const
  const run = (...given: Parameters<typeof call>) => runAction(...call(...given))
  const start = (...given: Parameters<typeof call>) => startAction(...call(...given))
  const env = { AWS_ACCESS_KEY_ID: cloud.accessKeyId, AWS_SECRET_ACCESS_KEY: cloud.secretAccessKey }
  const onServer = (name: string, script: string) => onNode({ ...cloud, env }, `${name}-server-1`, script)
  const bucket = await createBucket(cloud, 'acme')
  await run('cluster', 'prod', { ...ONE_SERVER, ttl: '4h' })
  await onServer('prod', createObjects(objects))
  const { seconds } = await run('backup', 'prod', { 'backup-to': 's3://acme', 'backup-keep': 1 })
  return { cloud, bucket, run, start, onServer, backupSeconds: seconds }
}

export type Site = Awaited<ReturnType<typeof createSite>>
