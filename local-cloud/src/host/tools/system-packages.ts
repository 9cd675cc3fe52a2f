import { UserError } from '../../../../src/runtime/errors.ts'
import { APT_RETRIES } from './apt.ts'
import { onPath } from './on-path.ts'
import type { Root } from './root.ts'
import { run } from './run.ts'

type Manager = 'apt-get' | 'dnf' | 'zypper' | 'apk'

/** Commands used by sandboxes and node scripts, with their package for each package manager. */
const PACKAGES: Readonly<Record<string, Readonly<Record<Manager, string>>>> = {
  ip: { 'apt-get': 'iproute2', dnf: 'iproute', zypper: 'iproute2', apk: 'iproute2' },
  nft: { 'apt-get': 'nftables', dnf: 'nftables', zypper: 'nftables', apk: 'nftables' },
  unshare: { 'apt-get': 'util-linux', dnf: 'util-linux', zypper: 'util-linux', apk: 'util-linux' },
  nsenter: { 'apt-get': 'util-linux', dnf: 'util-linux', zypper: 'util-linux', apk: 'util-linux' },
  bash: { 'apt-get': 'bash', dnf: 'bash', zypper: 'bash', apk: 'bash' },
  curl: { 'apt-get': 'curl', dnf: 'curl', zypper: 'curl', apk: 'curl' },
  openssl: { 'apt-get': 'openssl', dnf: 'openssl', zypper: 'openssl', apk: 'openssl' },
  python3: { 'apt-get': 'python3', dnf: 'python3', zypper: 'python3', apk: 'python3' },
  sysctl: { 'apt-get': 'procps', dnf: 'procps-ng', zypper: 'procps', apk: 'procps' },
}

const INSTALL: Readonly<Record<Manager, readonly string[]>> = {
  'apt-get': ['install', '-y', '--no-install-recommends'],
  dnf: ['install', '-y'],
  zypper: ['--non-interactive', 'install'],
  apk: ['add'],
}

// A new machine is often busy with automatic updates. On Ubuntu, needrestart would restart other programs' services.
const APT = [
  ...['env', 'DEBIAN_FRONTEND=noninteractive', 'NEEDRESTART_SUSPEND=1'],
  ...['apt-get', ...APT_RETRIES, '-o', 'DPkg::Lock::Timeout=300'],
]

export interface MissingPackages {
  names: readonly string[]
  manager: Manager
}

/**
 * The packages that this machine lacks; undefined if it has all.
 * @throws UserError naming the packages when there is no supported package manager.
 */
export function findMissingPackages(): MissingPackages | undefined {
  const has = (command: string) => onPath(command) !== undefined
  const manager = (Object.keys(INSTALL) as Manager[]).find(has)
  const missing = Object.entries(PACKAGES).filter(([command]) => !has(command))
  const names = [...new Set(missing.map(([, packages]) => packages[manager ?? 'apt-get']))]
  if (names.length === 0) return undefined
  if (manager) return { names, manager }
  throw new UserError('set-up: packages are missing, and no supported package manager was found', {
    hint: `Install ${names.join(', ')} yourself, then run again.`,
  })
}

/** The command that installs the packages, as a person types it. */
export const installCommand = ({ names, manager }: MissingPackages): string =>
  ['sudo', manager, ...INSTALL[manager], ...names].join(' ')

/** Installs packages, after logging them. @throws UserError with the package manager's error output */
export function installPackages(
  { names, manager }: MissingPackages,
  root: Root,
  log: (line: string) => void,
): void {
  log(`installing ${names.join(', ')} with ${manager}`)
  const [program = '', ...args] = [...root.prefix, ...(manager === 'apt-get' ? APT : [manager])]
  const install = () => run(program, [...args, ...INSTALL[manager], ...names])
  try {
    install()
  } catch (error) {
    if (manager !== 'apt-get') throw error
    // The machine's lists are missing, or name versions that the mirror no longer has.
    run(program, [...args, 'update', '-qq'])
    install()
  }
}
