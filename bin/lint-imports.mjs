import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { directionFaults, featureFaults, targetsOf } from './lint-layers.mjs'
import { root } from './set-up.mjs'

const DOOR = 'context/destroy.ts'
/** What destroys a user's data, by the file that has it. Besides those files, only the door may name it. */
const DESTRUCTIVE = {
  'platform/aws/instances.ts': ['terminateInstances', 'TerminateInstancesCommand'],
  'platform/aws/leftovers.ts': ['deleteVolume', 'DeleteVolumeCommand'],
  'features/machine-images/baked-images.ts': [
    'deleteImage',
    'deleteSnapshot',
    'DeregisterImageCommand',
    'DeleteSnapshotCommand',
  ],
  'features/saves/saves.ts': ['deleteSave', 'deleteImage'],
  'platform/aws/s3.ts': ['deleteObject'],
  'platform/aws/cluster-bucket.ts': ['deleteClusterBucket', 'deleteObject'],
  'platform/nodes/scripts.ts': ['removeMember', 'remove-member.py'],
  'platform/nodes/move-expiry.ts': ['moveExpiry', 'move-expiry.sh'],
  'features/machine-images/bake-scripts.ts': [
    'importImages',
    'import-images.sh',
    'forgetMachine',
    'forget-machine.sh',
  ],
  'features/backups/restore-scripts.ts': ['restoreSnapshot', 'restore-snapshot.sh'],
  'features/drain/drain-scripts.ts': ['leaveEtcd', 'leave-etcd.py'],
  'features/recover/recovery-scripts.ts': ['resetMembers', 'dropData', 'reset-members.sh', 'drop-data.sh'],
  'features/own-machines/machine-scripts.ts': [
    'restoreMachine',
    'restore-machine.sh',
    'uninstall-rke2.sh',
    'remove-cilium.sh',
  ],
  'features/backups/backup-scripts.ts': [
    'installBackup',
    'install-backup.sh',
    'take-backup.py',
    'saveSnapshotScript',
    'save-snapshot.sh',
  ],
}
/** Scripts of nodes that delete whole directories, but only those that our scripts have filled, and that hold no data of the cluster. */
const TIDY_UP = [
  'adapt-copy.sh', // The original's backups, on the disk of its copy.
  'check-balancer.sh',
  'check-mesh.sh',
  'check-node.sh',
  'check-tests-poll.sh',
  'collect-drops.py',
  'copy-data.sh', // A copy that is incomplete.
  'delete-programs.sh', // RKE2's programs, after a first installation has failed or the data is gone.
  'download-rke2.sh', // Downloads of former versions.
  'drill-watch.py',
  'drill-writer.sh',
  'drill-writer-stop.sh',
  'exec.py',
  'watch-drops.py',
  'install.sh', // Archives of former versions.
  'namespaces.py', // The timer of the test pods.
  'pack-files.sh',
  'probe-start.sh',
  'prove-check.sh',
  'publish-identity.sh',
  'request-keep.sh',
  'reset-etcd.sh', // The directory of the reset's own kubelet.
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
  'platform/aws/cluster-bucket.ts',
  'platform/aws/deletion-record.ts',
  'decisions/state/tags.ts',
  'features/machine-images/baked-image.ts',
  'context/acquire-lease.ts',
  'features/saves/save-cluster.ts',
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
    ...targetsOf(file, text, /(?:\* (?:as \w+ )?from |import\()'(\.[^']+)'/g).filter(
      (target) => target in DESTRUCTIVE,
    ),
    ...(text.includes('[tagKeys.expiresAt]:') && !SET_EXPIRY.includes(file) ? ['the tag expires-at'] : []),
  ]
  return ways.map(
    (way) => `src/${file} uses ${way}, which can destroy data: get it from src/${DOOR}, with a reason`,
  )
}

/** Questions that an interface answers. `askedIn` has the files that choose its implementation. */
const QUESTIONS = [
  {
    what: 'whose machines these are',
    pattern: /\bisOwnMachine\b|(?:[mM]achines|instanceType)(?:'\])? [!=]== '(?:own|ec2)'|\('mi-'\)/,
    askedIn: [
      /^platform\/machines\/|^phases\/machine-lifecycle\.ts$|^decisions\/state\/nodes\.ts$|^migrations\//,
      // Without stored settings, the machines tell which kind was chosen.
      /^settings\/observe\/infer-settings\.ts$|^decisions\/state\/guess-topology\.ts$/,
      // Rules for which settings may be combined name the setting.
      /^settings\/(table|values|validate|stored|resolve)\/|^(features\/[\w-]+|decisions\/balancer)\/[\w-]+-faults\.ts$/,
    ],
    instead: 'MachineSource in src/platform/machines, or MachineLifecycle in src/phases',
  },
  {
    what: 'which cloud this is',
    pattern:
      /currentAccount\(\)\.local\b|\blocal\b[^=\n]*\} = currentAccount\(\)|\b(jobFiles\.localCloud\.\w+|useLocalAdvice)\(/,
    // The entry points choose the cloud.
    askedIn: [
      /^platform\/(aws\/cloud|github\/job-cloud)\.ts$|^runtime\/advice\.ts$|^features\/local\//,
      /^entry\/(actions\/run-step|cli\/main)\.ts$/,
    ],
    instead: 'Cloud in src/platform/aws/cloud.ts',
  },
  {
    what: 'which cloud this is, by the style of the log',
    pattern: /\bisLogBrief\(/,
    askedIn: [/^runtime\/runner-log\.ts$|^actions\/verify-ha\/report\/log-report\.ts$/],
    instead: 'Cloud in src/platform/aws/cloud.ts',
  },
]

/** A line for each question that a file of `src` asks itself, though an interface answers it. */
export const providerFaults = (file, text) =>
  QUESTIONS.filter(
    ({ pattern, askedIn }) => pattern.test(text) && !askedIn.some((one) => one.test(file)),
  ).map(({ what, instead }) => `src/${file} asks ${what}: use or add a member of ${instead}`)

/** A line if a file of `src` uses the YAML library itself, and so misses the limits, or the types of Go's parser. */
export const yamlFaults = (file, text) =>
  /(from |import\()'yaml['/]/.test(text) && !/^decisions\/values\/(parse|read|write)-yaml\.ts$/.test(file)
    ? [`src/${file} imports yaml: use yaml-object.ts, read-yaml.ts or write-yaml.ts of src/decisions/values`]
    : []

/** A line if a phase sends its reader to the EC2 console, also where the cluster is not on AWS. */
export const adviceFaults = (file, text) =>
  /^(phases|actions\/(?!verify-ha)|features)/.test(file) &&
  /^(?!.*onAws\().*(EC2 console|get-console-output)/m.test(text.replaceAll('(\n', '('))
    ? [`src/${file} advises the EC2 console on every cloud: use onAws of src/runtime/advice.ts`]
    : []

/** What is wrong with the imports of `src`, a line for each. Biome finds cycles. */
export function importFaults() {
  const source = join(root, 'src')
  const files = readdirSync(source, { recursive: true }).filter((name) => /\.(ts|sh|py)$/.test(name))
  return files.flatMap((file) => {
    const text = readFileSync(join(source, file), 'utf8')
    return file.endsWith('.ts')
      ? [directionFaults, featureFaults, doorFaults, providerFaults, yamlFaults, adviceFaults].flatMap(
          (faults) => faults(file, text),
        )
      : scriptFaults(file, text)
  })
}
