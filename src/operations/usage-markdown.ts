import { asOfValue } from '../decisions/state/as-of.ts'
import { NEVER, neverExpires } from '../decisions/state/expiry.ts'
import { timeTag } from '../decisions/state/tags.ts'
import { compact } from '../runtime/compact.ts'
import { table } from '../runtime/markdown-table.ts'
import type { ClusterSpec } from '../settings/table/spec.ts'

interface UsageStanding {
  /** Milliseconds since the epoch. */
  readonly expiresAt: number
  /** Milliseconds since the epoch. */
  readonly now: number
  /** False on the user's own machines. */
  readonly isCharged: boolean
}

/** When a cluster expires, and the commands that connect to it, extend it and delete it, each with the policies that it needs. */
export function usageMarkdown(
  { clusterName: name, awsRegion }: { clusterName: string; awsRegion: string },
  spec: ClusterSpec,
  { expiresAt, now, isCharged }: UsageStanding,
): string {
  const isProtected = expiresAt === NEVER
  const command = (verb: string, rest: string) =>
    `\`rke2-action ${verb} ${name} --aws-region ${awsRegion} --as-of ${asOfValue(now)}${rest}\``
  const unprotect = isProtected ? ' --protect=false' : ''
  const policies = policiesFor(spec, { expiresAt, isCharged })
  const extension = isProtected
    ? 'remove its protection, replace any lost machines, and let it expire a day from now'
    : 'replace any lost machines, and keep it for at least a day from now'
  const hasExpiry = !neverExpires(expiresAt)
  const rows = [
    ['connect', command('kubeconfig', ' -- kubectl get nodes'), policies.connect],
    hasExpiry || isProtected
      ? [extension, command('up', `${unprotect} --ttl 1d`), policies.extend]
      : ['repair it', command('up', ''), policies.extend],
    [
      `delete it, with its data${isProtected ? ', despite its protection' : ''}`,
      command('down', unprotect),
      policies.delete,
    ],
  ]
  const time = timeTag(expiresAt)
  const until = hasExpiry
    ? `expires on ${time.slice(0, 10)} at ${time.slice(11, 16)} UTC`
    : `${isProtected ? 'is protected' : 'has no ttl'}, so it never expires`
  return [
    `## Use \`${name}\``,
    `The cluster **${until}**.${isCharged ? ' It costs money until it is deleted.' : ''}`,
    table(['to', 'run', 'with these AWS policies'], rows),
    'With `--as-of`, a command leaves any later cluster of this name alone, and never creates one.',
    'To install the command, run `npm install --global --allow-git=root github:org/rke2-action`. The policies are in the folder `policies` of that repository.',
  ].join('\n\n')
}

/** As policies/README.md assigns them. */
function policiesFor(spec: ClusterSpec, { expiresAt, isCharged }: Omit<UsageStanding, 'now'>) {
  const files = (...roles: (string | false | undefined)[]) =>
    compact(roles)
      .map((role) => `${role}.json`)
      .join(', ')
  const ownMachines = !isCharged && 'own-machines'
  return {
    connect: files('access'),
    extend: files(
      'deploy',
      spec.kmsKey && 'kms',
      (spec.createVpc || spec.createEndpoints) && 'network',
      spec.backupTo && 'backup',
      isCharged && expiresAt === NEVER && 'protect',
      ownMachines,
    ),
    delete: files(
      'teardown',
      spec.cloudProvider === 'aws' && 'kubernetes',
      spec.imagesBucket && 'images-bucket',
      spec.imagesBucket && spec.kmsKey && 'kms',
      ownMachines,
    ),
  }
}
