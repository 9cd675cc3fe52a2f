import { UserError } from '../../../../src/runtime/errors.ts'
import type { Host, Root } from '../tools/root.ts'

/** How this user can create namespaces. */
export interface NamespaceAccess {
  /** Who runs the command. Undefined for a user namespace, whose root is an ordinary user on the host. */
  root: Root | undefined
  /** Command prefix that runs a program in new namespaces. */
  command: readonly string[]
}

const NAMESPACES = [
  ...['--mount', '--net', '--pid', '--ipc', '--fork', '--kill-child', '--mount-proc'],
  // With private copies of the host's mounts, a disk that is unmounted there would stay in use until the cloud stops.
  '--propagation=slave',
]

export const accessAs = (root: Root | undefined): NamespaceAccess => ({
  root,
  command: ['unshare', ...(root ? [] : ['--user', '--map-root-user']), ...NAMESPACES],
})

/** Why an access doesn't work; undefined if it does. */
export const faultOf = ({ root, command }: NamespaceAccess, host: Host): string | undefined =>
  host.attempt([...(root?.prefix ?? []), ...command])

/**
 * Returns the first access that works.
 * @throws UserError with the reason why each of them failed
 */
export function chooseNamespaceAccess(options: readonly NamespaceAccess[], host: Host): NamespaceAccess {
  const reasons: string[] = []
  for (const option of options) {
    const fault = faultOf(option, host)
    if (fault === undefined) return option
    reasons.push(`  ${option.root ? 'as root' : 'in a user namespace'}: ${fault}`)
  }
  throw new UserError(`The local cloud can't create namespaces for its machines:\n${reasons.join('\n')}`, {
    hint: 'Root lacks CAP_SYS_ADMIN here, as in a container. Run outside of it, or start it with docker run --privileged.',
  })
}
