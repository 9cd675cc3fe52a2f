import { parseS3Url } from '../../decisions/values/s3-url.ts'
import { compact } from '../../runtime/compact.ts'
import type { InputError, Settings } from '../../settings/table/settings.ts'
import { chosenMachines } from '../../settings/table/topology.ts'

const NEEDS = {
  'backup-every': 'backup-to',
  'restore-token-file': 'restore-from',
  'restore-max-age': 'restore-from',
  isolate: 'restore-from',
} as const

/** Rules for backups and restores. `settings` must include those that the cluster has stored. */
export function backupFaults(settings: Partial<Settings>): InputError[] {
  const alone = Object.entries(NEEDS)
    .filter(([input, other]) => settings[input as keyof typeof NEEDS] && !settings[other])
    .map(([input, other]) => ({ input, message: `has no effect without ${other}` }))
  const source = settings['restore-from']
  if (!source) return alone
  if (settings.from)
    return [{ input: 'restore-from', message: 'can’t be combined with from. Remove one of them' }]
  const isOwn = chosenMachines(settings).machines === 'own'
  return compact([
    ...alone,
    isOwn &&
      !parseS3Url(source) && {
        input: 'restore-from',
        message: 'a file can’t be sent to your own machines. Copy it to S3',
      },
    ...(settings.isolate === false ? [] : isolationFaults(settings, isOwn)),
  ])
}

function isolationFaults(settings: Partial<Settings>, isOwn: boolean): InputError[] {
  if (isOwn)
    return [
      {
        input: 'machines',
        message:
          'a restore is isolated by default, which is only possible in EC2. On your own machines, restore with isolate: false, which starts the workloads',
      },
    ]
  const conflicts = {
    agents: settings.agents,
    'node-groups': settings['node-groups']?.length,
    'create-vpc': settings['create-vpc'] === false,
    'vpc-id': settings['vpc-id'],
    'subnet-ids': settings['subnet-ids']?.length,
    'security-group-ids': settings['security-group-ids']?.length,
    'load-balancer': settings['load-balancer'] === 'internet-facing',
    expose: settings.expose?.length,
    storage: settings.storage === 'ebs',
    'cloud-provider': settings['cloud-provider'] === 'aws',
    'backup-to': settings['backup-to'],
  }
  const message =
    'a restored cluster is isolated, with only servers in a closed VPC. Remove this setting, or restore with isolate: false, which starts the workloads'
  return Object.entries(conflicts).flatMap(([input, conflict]) => (conflict ? { input, message } : []))
}
