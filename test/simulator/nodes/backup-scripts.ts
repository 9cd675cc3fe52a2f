import { createHash } from 'node:crypto'
import { gunzipSync } from 'node:zlib'
import {
  bootstrapKey,
  encryptBootstrap,
} from '../../../local-cloud/src/simulated-rke2/pki/stored-bootstrap.ts'
import { decryptSnapshot, encryptSnapshot, snapshotOf } from '../../features/backups/made-snapshot.ts'
import { createDatastore } from './kubernetes.ts'
import { type Datastore, nodeName, stopRke2 } from './machine.ts'
import { type OnMachine, type Scripts, scriptFailure, withApi } from './script.ts'
import { assertTokens, writeConfig } from './start-scripts.ts'

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest('hex')

const NODES = '/registry/minions/'
const CONTENT = /<datastore>(.*)<\/datastore>/

/** take-backup.py. A snapshot has the Nodes, by which a restore knows the version, and the datastore for `restore-snapshot`. */
function takeBackup(datastore: Datastore, { machine, bucket, now }: OnMachine) {
  const { backup } = machine.disk
  if (!backup) throw scriptFailure('backup.py: No such file or directory')
  const nodes = Object.entries(datastore.nodes).map(([name, { version }]) => [
    `${NODES}${name}`,
    `"--cni","cilium" ${version}`,
  ])
  const passwd = `${datastore.agentToken ?? datastore.token},node,node,rke2:agent\n`
  const PasswdFile = { Timestamp: '', Content: Buffer.from(passwd).toString('base64') }
  const snapshot = snapshotOf({
    [bootstrapKey(datastore.token)]: encryptBootstrap(datastore.token, { PasswdFile }),
    '/datastore': `<datastore>${JSON.stringify(datastore)}</datastore>`,
    ...Object.fromEntries(nodes),
  })
  const hashes = nodes.map(([key, value = '']) => sha256(`${key} ${sha256(value)}`))
  const kinds = { nodes: { count: nodes.length, hash: sha256(hashes.sort().join('')).slice(0, 16) } }
  const createdAt = new Date(now).toISOString().replace(/\.\d+/, '')
  const record = { ...backup.record, createdAt, sha256: sha256(snapshot), revision: nodes.length + 3, kinds }
  const ending = `-${datastore.ca.slice(0, 8)}`
  const key = `${backup.folder}/${createdAt.replace(/[-:]/g, '')}${ending}`
  const answer = { objects: nodes.length, bytes: snapshot.length }
  if (!backup.bucket) return { ...answer, place: `/var/lib/rke2-action/backups${key}.db` }
  const put = (name: string, body: Buffer) =>
    bucket.objects.set(name, { body, etag: '""', modified: new Date(now) })
  // A server that an earlier release has configured has no key.
  put(`${key}.db`, backup.snapshotKey ? encryptSnapshot(snapshot, backup.snapshotKey) : snapshot)
  put(`${key}.json`, Buffer.from(JSON.stringify(record)))
  const own = [...bucket.objects.keys()].filter(
    (one) => one.startsWith(`${backup.folder}/`) && one.includes(ending),
  )
  for (const old of own.toSorted((a, b) => a.localeCompare(b)).slice(0, -2 * backup.keep))
    bucket.objects.delete(old)
  machine.disk.lastBackup = `s3://${backup.bucket}/${key}.db`
  return { ...answer, place: machine.disk.lastBackup }
}

/** The scripts that back a cluster up, and restore it. */
export const backupScripts: Scripts = {
  'snapshot-copies': () => ({ arrived: null, failed: null, settingsAgeSeconds: 0, end: true }),
  'install-backup'({ machine, settings }) {
    machine.disk.backup = JSON.parse(settings['BACKUP_CONFIG'] ?? '')
    return {}
  },
  'remove-backup'({ machine: { disk } }) {
    Object.assign(disk, { backup: undefined, lastBackup: undefined })
    return {}
  },
  'find-newest-backup'({ machine: { disk }, bucket }) {
    if (!disk.backup?.bucket) return null
    const { bucket: name, folder } = disk.backup
    const key = [...bucket.objects.keys()].findLast(
      (one) => one.startsWith(`${folder}/`) && one.endsWith('.db'),
    )
    return { newest: key ? { place: `s3://${name}/${key}`, ageSeconds: 0 } : null }
  },
  'take-backup': withApi(takeBackup),
  'fetch-snapshot'({ machine: { disk }, settings: { SNAPSHOT_URL, SNAPSHOT_KEY } }) {
    if (SNAPSHOT_URL) {
      disk.fetched = decodeURIComponent(new URL(SNAPSHOT_URL).pathname).replace(/^\/.*?\//, '')
      disk.fetchedKey = SNAPSHOT_KEY
    }
    return { present: Boolean(disk.fetched) }
  },
  'restore-snapshot'(on) {
    const { fleet, machine, bucket } = on
    const { disk } = machine
    if (disk.restored) return {}
    if (disk.member && !disk.fetched)
      throw scriptFailure('this server already has cluster data, which a restore would overwrite')
    const { body = Buffer.alloc(0) } = bucket.objects.get(disk.fetched ?? '') ?? {}
    const [, content] = CONTENT.exec(String(decryptSnapshot(body, disk.fetchedKey))) ?? []
    if (!content) throw scriptFailure('there is no snapshot')
    stopRke2(machine)
    writeConfig(on, 'server')
    const datastore = JSON.parse(content)
    assertTokens(on, 'server', datastore)
    delete datastore.nodes[nodeName(machine)]
    createDatastore(fleet, machine, datastore)
    return {}
  },
  'adopt-restored': withApi((datastore, { machine, settings, now }) => {
    const { about } = JSON.parse(String(gunzipSync(Buffer.from(settings['SOURCE'] ?? '', 'base64'))))
    if (machine.disk.restored) return {}
    machine.disk.restored = { ...about, endedAt: now }
    for (const name of Object.keys(datastore.nodes))
      if (name !== settings['NODE_NAME']) delete datastore.nodes[name]
    return {}
  }),
  'compare-restored': ({ fleet, machine: { disk } }) =>
    disk.restored
      ? {
          ...disk.restored,
          ...{ revision: 9, objects: 3, kindCount: 0, kinds: [], replaced: 0 },
          volumes: fleet.datastores[disk.datastore ?? '']?.workloads?.volumes?.length ?? 0,
          ...{ missingCount: 0, missing: [], secretsFault: '' },
        }
      : null,
  'digest-objects': withApi(({ ca }) => ca),
}
