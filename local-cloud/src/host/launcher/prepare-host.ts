import type { Mode } from '../releases/mode.ts'
import { ownCommand } from '../tools/own-command.ts'
import { askForRoot, findRoot, type Host, type Root } from '../tools/root.ts'
import {
  findMissingPackages,
  installCommand,
  installPackages,
  type MissingPackages,
} from '../tools/system-packages.ts'
import { cleanHost } from './clean-host.ts'
import { accessAs, chooseNamespaceAccess, faultOf, type NamespaceAccess } from './namespace-access.ts'
import { shellWords } from './root-hint.ts'

export interface Needs {
  rke2: Mode
  hasUplink: boolean
  packages: MissingPackages | undefined
}

export interface Rights {
  /** Undefined if this user has no root, and needs none. */
  root: Root | undefined
  /** The ways to create namespaces, best first. */
  options: NamespaceAccess[]
}

const toInstall = ({ names }: MissingPackages) => `install ${names.join(', ')}, which will stay installed`
const installHint = (packages: MissingPackages) =>
  `Install what is missing, then run again:\n  ${installCommand(packages)}`

/**
 * Gets the rights that a start needs. sudo asks for a password only if nothing else will do, and then root does only what was announced.
 * @param rootHint how to go on when sudo can't ask
 * @throws UserError with everything that root is needed for
 */
export function requestRights({ rke2, hasUplink, packages }: Needs, rootHint: string, host: Host): Rights {
  const inUserNamespace = rke2 === 'real' || hasUplink || host.isRoot ? [] : [accessAs(undefined)]
  const found = findRoot(host)
  if (found) return { root: found, options: [accessAs(found), ...inUserNamespace] }
  const working = inUserNamespace.filter((access) => faultOf(access, host) === undefined)
  if (working.length)
    return {
      root: packages && askForRoot([toInstall(packages)], installHint(packages), host),
      options: working,
    }
  const reasons = [
    packages && toInstall(packages),
    rke2 === 'real' && 'give the machines of a real RKE2 their namespaces, cgroups and disks',
    rke2 === 'simulated' &&
      `create namespaces for its machines${hasUplink ? '' : ', because this system restricts user namespaces'}`,
    hasUplink && 'add firewall rules for internet access, until it stops',
  ]
  const root = askForRoot(
    reasons.filter((reason) => typeof reason === 'string'),
    rootHint,
    host,
  )
  return { root, options: [accessAs(root)] }
}

/**
 * Everything before the first download: gets the rights, installs missing packages, and cleans up after clouds that were killed.
 * @param needs with `base`, the parent of state directories
 * @throws UserError when this user can't run the cloud
 */
export function prepareHost(
  { base, ...needs }: Omit<Needs, 'packages'> & { base: string },
  rootHint: string,
  host: Host,
  log: (line: string) => void,
): { root: Root | undefined; access: NamespaceAccess } {
  const packages = findMissingPackages()
  const { root, options } = requestRights({ ...needs, packages }, rootHint, host)
  const install = () => packages && root && installPackages(packages, root, log)
  // Where the cloud can't run, nothing is installed, unless it takes a package to find that out.
  const lacksUnshare = packages?.names.includes('util-linux')
  if (lacksUnshare) install()
  const access = chooseNamespaceAccess(options, host)
  if (!lacksUnshare) install()
  if (!cleanHost(base, root, log))
    log(
      `a local cloud was killed, and only root can remove what it left: ${ownCommand(shellWords(['clean', '--state', base]))}`,
    )
  return { root, access }
}

/** Installs missing packages. @throws UserError when this user can't */
export function setUpPackages(host: Host, log: (line: string) => void): void {
  const packages = findMissingPackages()
  if (!packages) return
  const root = findRoot(host) ?? askForRoot([toInstall(packages)], installHint(packages), host)
  installPackages(packages, root, log)
}
