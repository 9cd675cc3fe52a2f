import { interpreterOf } from '../../decisions/values/script.ts'
import { userDataFault } from '../../decisions/values/user-data.ts'
import type { InputError, Settings } from '../table/settings.ts'
import { policyFiles } from '../values/server-policies.ts'

type SetupSettings = Partial<Settings>
/** Whether a word names a file that only the machine with this run has. */
type IsJobFile = (word: string) => boolean

/**
 * Scripts of `node-setup` that would fail on the nodes, or whose work would be lost. These rules are not in the schema, because that also reads
 * stored settings, and would drop values that existing clusters have.
 */
export const setupFaults = (given: SetupSettings, isJobFile: IsJobFile): InputError[] =>
  scriptFaults(given, (script) => {
    const format = userDataFault(script) ?? interpreterFault(script)
    if (format) return [format]
    return [
      jobFileFault(script, isJobFile),
      rebootFault(script),
      startFault(script),
      ...overwrittenFiles(script, given),
    ]
  })

/** Applies a rule to the script for all nodes, and to that of each group. */
export const scriptFaults = (
  given: Pick<SetupSettings, 'node-setup' | 'node-groups'>,
  rule: (script: string) => readonly (string | undefined)[],
): InputError[] =>
  [
    { input: 'node-setup', place: '', script: given['node-setup'] },
    ...(given['node-groups'] ?? []).map(({ name, 'node-setup': script }) => ({
      input: 'node-groups',
      place: `${name}: node-setup: `,
      script,
    })),
  ].flatMap(({ input, place, script }) =>
    (script ? rule(script) : []).flatMap((fault) => (fault ? { input, message: `${place}${fault}` } : [])),
  )

const SHELL = /(^|[/ ])(ba|da|z)?sh( |$)/

/** The lines of a shell script, without empty ones and comments. A script in another language has none. */
export const commandLines = (script: string): string[] =>
  SHELL.test(interpreterOf(script).join(' '))
    ? script.split('\n').filter((line) => /^\s*[^\s#]/.test(line))
    : []

/** Linux passes all arguments of a `#!` line as one. The same line works on macOS, which splits the arguments. */
function interpreterFault(script: string): string | undefined {
  const [program = '', argument = ''] = script.startsWith('#!') ? interpreterOf(script) : []
  const isEnv = program.endsWith('/env')
  if (!/\s/.test(argument) || !(isEnv || SHELL.test(program))) return undefined
  if (isEnv && /^(-\w*S|--split-string)/.test(argument)) return undefined
  return `Linux passes "${argument}" to ${program} as one argument. Write #!/usr/bin/env -S ${isEnv ? '' : `${program} `}${argument}`
}

// These programs can't create a file at a relative path, or change the directory.
const PREPARES = /^(set|export|echo|mkdir|chmod|apt-get|apt|dnf|yum|zypper|systemctl|modprobe|sysctl)$/
const READS = /^(bash|sh|python3|source|\.|cat|cp|install)$/

/** Only the first commands are read: after any other, the file may exist on the node too. */
function jobFileFault(script: string, isJobFile: IsJobFile): string | undefined {
  for (const command of commandLines(script).flatMap((line) => line.split(/&&|;/))) {
    const words = command
      .replaceAll(/["']/g, '')
      .trim()
      .replace(/^sudo +/, '')
      .split(/\s+/)
    const [program = ''] = words
    if (/<<|>\s*[^\s/>]/.test(command)) break
    if (PREPARES.test(program)) continue
    const file = (READS.test(program) ? words.slice(1) : [program]).find(isJobFile)
    if (file)
      return `${file} is on this machine, not on the nodes. To run a script file, give only its path. Write other files with a here-document`
    if (!READS.test(program) || !words.at(-1)?.startsWith('/')) break
  }
  const line = script.trim()
  return /^[\w ./-]+ [\w.-][\w./-]*\.sh$/.test(line)
    ? `there is no file "${line}", and as a command it names a script that the nodes don’t have. Check the path`
    : undefined
}

/** A script starts over after its reboot, so an unconditional exit would reboot until the limit. */
export const HOW_TO_REBOOT = 'To reboot, end the script with: [ "$NODE_REBOOTS" -gt 0 ] || exit 194'

const REBOOTS = /^(sudo +)?(\S*\/)?(reboot|systemctl +reboot|shutdown +-r|init +6)( [\w +-]*)?$/

/** A reboot under a condition may never happen, so only the last command counts. */
function rebootFault(script: string): string | undefined {
  const last = commandLines(script).findLast((line) => !/^(sleep|exit)( \w+)?\s*$/.test(line)) ?? ''
  return REBOOTS.test(last) ? `"${last.trim()}" would interrupt the run. ${HOW_TO_REBOOT}` : undefined
}

/** Refuses a script that starts RKE2, as the user data in RKE2's guides does. Each node would form a cluster of its own, or wait for a server. */
function startFault(script: string): string | undefined {
  const lines = commandLines(script)
  return lines.some((line) => line.includes('get.rke2.io')) &&
    lines.some((line) => /systemctl .*(start|--now) .*rke2-(server|agent)/.test(line))
    ? 'it installs and starts RKE2, which happens after the script. Remove those commands, and put RKE2’s settings in rke2-config'
    : undefined
}

function overwrittenFiles(script: string, given: SetupSettings): string[] {
  const policies = policyFiles({
    auditPolicy: given['audit-policy'] ?? '',
    podSecurity: given['pod-security'],
    rke2Config: given['rke2-config'] ?? {},
    rke2ServerConfig: given['rke2-server-config'] ?? {},
  })
  const files = [
    ['manifests/rke2-cilium-config.yaml', 'Cilium’s values. Set yours in cilium-values'],
    ...(given.registries ? [['rke2/registries.yaml', 'the input registries. Use only one of them']] : []),
    ...Object.keys(policies).map((path) => [path, 'pod-security or audit-policy. Remove that input']),
  ]
  const words = commandLines(script).flatMap((line) => line.split(/[\s"'<>;]+/))
  return files.flatMap(([end = '', source]) => {
    const path = words.find((word) => word.startsWith('/') && word.endsWith(end))
    return path ? `${path} would be overwritten with ${source}` : []
  })
}
