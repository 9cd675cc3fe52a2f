import { execFileSync } from 'node:child_process'
import { closeSync, existsSync, openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { UserError } from '../../../../../src/runtime/errors.ts'
import { ownCommand } from '../own-command.ts'

export const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const
type Component = (typeof COMPONENTS)[number]

/** The upstream control plane: programs of the same version in one directory. */
export interface KubernetesBinaries {
  /** As `v1.35.4`. */
  version: string
  directory: string
}

/** The error for a directory with missing programs, mixed versions or another architecture. */
const unusable = (directory: string, reason: string, cause?: unknown) =>
  new UserError(`${directory}: ${reason}`, {
    hint: `Put ${COMPONENTS.join(', ')} of one version there, or omit the directory and run ${ownCommand('build-kubernetes')}`,
    cause,
  })

/** `v1.35` of `v1.35.7+rke2r1`. @throws Error for an invalid version */
export function minorOf(version: string): string {
  const minor = /^v\d+\.\d+(?=\.\d)/.exec(version)?.[0]
  if (!minor) throw new Error(`${version} is not a Kubernetes version`)
  return minor
}

/**
 * Runs each program in `directory` to get its version.
 * @throws UserError naming the directory and the problem
 */
export function inspectBinaries(directory: string): KubernetesBinaries {
  const missing = COMPONENTS.filter((component) => !existsSync(join(directory, component)))
  if (missing.length) throw unusable(directory, `${missing.join(', ')} missing`)
  const versions = COMPONENTS.map((component) => versionOf(directory, component))
  const [version = ''] = versions
  if (versions.some((other) => other !== version))
    throw unusable(
      directory,
      `versions are mixed: ${COMPONENTS.map((name, at) => `${name} ${versions[at]}`).join(', ')}`,
    )
  return { version, directory }
}

function versionOf(directory: string, component: Component): string {
  const program = join(directory, component)
  if (isForeign(program))
    throw unusable(directory, `${component} was not built for this machine's architecture, ${process.arch}`)
  let output: string
  try {
    output = execFileSync(program, ['--version'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] })
  } catch (error) {
    throw unusable(directory, `${component} ${explainError(error as NodeJS.ErrnoException)}`, error)
  }
  const version = /^Kubernetes (v\d+\.\d+\.\d+)/.exec(output)?.[1]
  if (!version)
    throw unusable(directory, `${component} printed "${output.trim().slice(0, 80)}" instead of its version`)
  return version
}

function explainError({ code, message }: NodeJS.ErrnoException): string {
  if (code === 'EACCES') return 'is not executable: run chmod +x'
  return `failed to run: ${message.split('\n')[0]}`
}

/** ELF machine numbers (elf.h: EM_X86_64, EM_AARCH64). */
const ELF_MACHINES: Readonly<Record<string, number>> = { x64: 62, arm64: 183 }

/** Checked in the file itself: a shell would run what the kernel rejects, and report a syntax error. */
function isForeign(program: string): boolean {
  const header = Buffer.alloc(20)
  const file = openSync(program, 'r')
  readSync(file, header)
  closeSync(file)
  if (header.toString('latin1', 0, 4) !== '\x7fELF') return false
  const isLittleEndian = header[5] === 1
  const machine = isLittleEndian ? header.readUInt16LE(18) : header.readUInt16BE(18)
  return machine !== ELF_MACHINES[process.arch]
}
