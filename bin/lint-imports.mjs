import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { root } from './set-up.mjs'

/** The folders of `src`, the lowest first. A file imports from its own folder and from those before it, also types. */
const FOLDERS = [
  'kit',
  'cluster/values',
  'cluster/state',
  'cluster/rke2',
  'cluster/cilium',
  'cluster/network',
  'cluster/settings',
  'cluster/images',
  'cluster/backup',
  'cluster/saved',
  'cluster/placement',
  'cluster/machines',
  'cluster/node-config',
  'cluster/permissions',
  'cluster/setup',
  'cluster/price',
  'cluster/failures',
  'cluster/recovery',
  'aws',
  'github',
  'images',
  'nodes/lib',
  'nodes',
  'nodes/session',
  'machines',
  'balancers',
  'context',
  'context/lease',
  'phases/choose',
  'phases/leftovers',
  'phases/plan',
  'phases/nodes',
  'phases/lifetime',
  'phases/own-machines',
  'phases/provision',
  'phases/backup',
  'phases/save',
  'phases/images',
  'phases',
  'report',
  'checks/probes',
  'checks/verdict',
  'checks/test-runs',
  'checks/connections',
  'checks/etcd',
  'checks',
  'drills',
  'verify',
  'job',
  'operations/backup',
  'operations/bake-image',
  'operations/down',
  'operations/exec',
  'operations/kubeconfig',
  'operations/list',
  'operations/load',
  'operations/logs',
  'operations/recover',
  'operations/restore',
  'operations/save',
  'operations/scale',
  'operations/sweep',
  'operations/upgrade',
  'operations/verify',
  'operations/up',
  'operations/plan',
  'operations',
  'actions',
  'cli/screen',
  'cli',
  '',
  'build',
  'build/upstream',
]

const DOOR = 'context/destroy.ts'
/** What destroys a user's data, by the file that has it. Besides those files, only the door may name it. */
const DESTRUCTIVE = {
  'aws/instances.ts': ['terminateInstances', 'TerminateInstancesCommand'],
  'aws/leftovers.ts': ['deleteVolume', 'DeleteVolumeCommand'],
  'aws/baked-images.ts': ['deleteImage', 'deleteSnapshot', 'DeregisterImageCommand', 'DeleteSnapshotCommand'],
  'aws/saves.ts': ['deleteSave', 'deleteImage'],
  'aws/s3.ts': ['deleteObject'],
  'aws/cluster-bucket.ts': ['deleteClusterBucket', 'deleteObject'],
  'nodes/scripts.ts': [
    'removeMember',
    'moveExpiry',
    'remove-member.py',
    'move-expiry.sh',
    'importImages',
    'import-images.sh',
    'forgetMachine',
    'forget-machine.sh',
  ],
  'nodes/restore-scripts.ts': ['restoreSnapshot', 'restore-snapshot.sh'],
  'nodes/drain-scripts.ts': ['leaveEtcd', 'leave-etcd.py'],
  'nodes/recovery-scripts.ts': ['resetMembers', 'dropData', 'reset-members.sh', 'drop-data.sh'],
  'nodes/machine-scripts.ts': [
    'restoreMachine',
    'restore-machine.sh',
    'uninstall-rke2.sh',
    'remove-cilium.sh',
  ],
  'nodes/backup-scripts.ts': ['installBackup', 'install-backup.sh', 'take-backup.py'],
  'nodes/snapshot-script.ts': ['saveSnapshotScript', 'save-snapshot.sh'],
}
/** Scripts of nodes that delete whole directories, but only those that our scripts have filled, and that hold no data of the cluster. */
const TIDY_UP = [
  'adapt-copy.sh', // The original's backups, on the disk of its copy.
  'check-balancer.sh',
  'check-cluster.sh',
  'check-mesh.sh',
  'check-node.sh',
  'check-tests-poll.sh',
  'copy-data.sh', // A copy that is incomplete.
  'download-rke2.sh', // Downloads of former versions.
  'drill-watch.py',
  'drill-writer.sh',
  'drill-writer-stop.sh',
  'exec.py',
  'install.sh', // Archives of former versions.
  'pack-files.sh',
  'probe-start.sh',
  'publish-identity.sh',
  'request-keep.sh',
]
const DELETES =
  /\brm (-\S+ )*(-\w*[rR]|--recursive)|\s-delete\b|rmtree|uninstall\.sh|--purge|rpm -e|(apt-get|dnf|yum) .*(remove|purge)|userdel|snapshot (prune|delete)|mkfs|wipefs/
const DELETES_DATA =
  /\b(rm|unlink|remove)\b.*(server\/(db|tls|cred|token)|\/storage|ETCD_DATA|DATABASE|CONFIG_FILE)/

/** A line if a script of nodes deletes more than single files of its own, and can be sent without the door. */
export function scriptFaults(file, text) {
  const name = basename(file)
  const code = text.replace(/^\s*(#|fail ).*/gm, '')
  const deletes = DELETES_DATA.test(code) || (DELETES.test(code) && !TIDY_UP.includes(name))
  return deletes && !Object.values(DESTRUCTIVE).flat().includes(name)
    ? [
        `src/${file} deletes on a node: add it to DESTRUCTIVE in bin/lint-imports.mjs, or to TIDY_UP if it deletes only its own files`,
      ]
    : []
}

/** They set the expiry of what is being created. */
const SET_EXPIRY = [
  'aws/cluster-bucket.ts',
  'cluster/state/tags.ts',
  'cluster/machines/baked-image.ts',
  'context/lease/acquire-lease.ts',
  'operations/save/save-cluster.ts',
]

/** How a file of `src` gets around the door, a line for each way. */
export function doorFaults(file, text) {
  if (file === DOOR) return []
  const imports = text.match(/^(import|export) [^=(]*? from '.*'$/gm)?.join('\n') ?? ''
  const words = imports.split(/[^\w.-]+/)
  const ways = [
    ...new Set(
      Object.values(DESTRUCTIVE)
        .flat()
        .filter((name) => words.includes(name) && !DESTRUCTIVE[file]?.includes(name)),
    ),
    ...Object.keys(DESTRUCTIVE).filter((home) =>
      new RegExp(`(\\* (as \\w+ )?from |import\\()'.*/${home}'`).test(text),
    ),
    ...(text.includes('[tagKeys.expiresAt]:') && !SET_EXPIRY.includes(file) ? ['the tag expires-at'] : []),
  ]
  return ways.map(
    (way) => `src/${file} uses ${way}, which can destroy data: get it from src/${DOOR}, with a reason`,
  )
}

/** What is wrong with the imports of `src`, a line for each. */
export function importFaults() {
  const source = join(root, 'src')
  const files = readdirSync(source, { recursive: true }).filter((name) => /\.(ts|sh|py)$/.test(name))
  return files.flatMap((file) => {
    const text = readFileSync(join(source, file), 'utf8')
    if (!file.endsWith('.ts')) return /^(nodes|machines)\//.test(file) ? scriptFaults(file, text) : []
    const from = folderOf(file)
    if (!FOLDERS.includes(from))
      return [`src/${file}: its folder is missing in FOLDERS of bin/lint-imports.mjs`]
    return [...text.matchAll(/(?:from|import\() ?'(\.[^']+)'/g)]
      .map(([, path]) => relative(source, join(source, dirname(file), path)))
      .filter((target) => FOLDERS.indexOf(folderOf(target)) > FOLDERS.indexOf(from))
      .map(
        (target) =>
          `src/${file} imports src/${target}, which is above it (bin/lint-imports.mjs has the order)`,
      )
      .concat(doorFaults(file, text))
  })
}

const folderOf = (file) => dirname(file).replace(/^\.$/, '')
