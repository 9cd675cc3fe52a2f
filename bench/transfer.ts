import { mkdtempSync, rmSync, statSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { userClient } from '../test/features/backups/test-bucket.ts'
import { startRealCloud } from './bench-cloud.ts'
import { type Inputs, lastLines } from './measure-action.ts'
import { BACKUPS, createSite, ONE_SERVER, type Site } from './restore-site.ts'

// Values of 1 MB, outside the keys that Kubernetes reads. They compress well, because a session carries less than 1 MB/s.
const fillEtcd = (from: number, to: number) => `python3 - <<'END'
import base64, http.client, json, os, ssl
tls = '/var/lib/rancher/rke2/server/tls/etcd/'
context = ssl.create_default_context(cafile=tls + 'server-ca.crt')
context.load_cert_chain(tls + 'client.crt', tls + 'client.key')
etcd = http.client.HTTPSConnection('127.0.0.1', 2382, context=context)
encode = lambda data: base64.b64encode(data).decode()
for n in range(${from}, ${to}):
    etcd.request('POST', '/v3/kv/put', json.dumps({'key': encode(b'/bench/%d' % n), 'value': encode(os.urandom(1000) * 1000)}))
    response = etcd.getresponse()
    text = response.read()
    assert response.status == 200, text
END`

export async function measureTransfers(dist: string, small: number, large: number) {
  const directory = mkdtempSync('/var/tmp/rke2-action-bench-')
  const cloud = await startRealCloud(dist)
  try {
    const site = await createSite(dist, cloud, 0)
    await site.onServer('prod', fillEtcd(0, small))
    const first = await moveBackup(site, directory)
    await site.onServer('prod', fillEtcd(small, large))
    const second = await moveBackup(site, directory)
    return Object.entries(first.peaks).flatMap(([name, peak]) => [
      { name: `${name}, ${first.megabytes} MB`, unit: 'MiB', values: [peak] },
      { name: `${name}, ${second.megabytes} MB`, unit: 'MiB', values: [second.peaks[name]] },
      { name: `${name}, large / small`, unit: '×', values: [second.peaks[name] / peak], target: 1.25 },
    ])
  } finally {
    await cloud.stop()
    rmSync(directory, { recursive: true, force: true })
  }
}

/** The action's peak RSS in MiB, for each way that a backup takes. A file reaches the server through a session. */
async function moveBackup(site: Site, directory: string) {
  const { run, bucket, cloud } = site
  const restore = async (inputs: Inputs) => {
    const { rss } = await run('cluster', 'copy', { ...ONE_SERVER, ...inputs })
    await run('teardown', 'copy')
    return rss
  }
  const backup = (await run('backup', 'prod')).rss
  for (const Key of await bucket.keys('prod/')) {
    const { Body } = await userClient(cloud).getObject({ Bucket: 'acme', Key })
    await writeFile(join(directory, Key.replace(/.*\./, 'backup.')), Body)
  }
  const file = join(directory, 'backup.db')
  const peaks: Record<string, number> = {
    backup,
    'restore from S3': await restore({ 'restore-from': BACKUPS }),
    'restore from S3 through a session': await restoreThroughSession(site),
    'restore from a file': await restore({ 'restore-from': file }),
  }
  return { peaks, megabytes: Math.round(statSync(file).size / 1e6) }
}

/** S3 refuses the server's download, which is the first one after the action's own check. */
async function restoreThroughSession({ cloud, run, start }: Site): Promise<number> {
  const { child, ended } = start('cluster', 'copy', { ...ONE_SERVER, 'restore-from': BACKUPS })
  const body = JSON.stringify({ name: 'refuse:GetObject/AccessDenied', message: 'Access Denied' })
  child.stdout.on('data', (chunk) => {
    if (chunk.includes('the snapshot is intact'))
      void fetch(`${cloud.endpoint}/_local-cloud/faults`, { method: 'POST', body })
  })
  const result = await ended
  if (result.code !== 0 || !result.lines.some((line) => line.includes('sent through Session Manager')))
    throw new Error(lastLines(result))
  await run('teardown', 'copy')
  return result.rss
}
