import { execFile } from 'node:child_process'
import { mkdir, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import type { ClusterNode } from '../../decisions/state/nodes.ts'
import { messageOf } from '../../runtime/errors.ts'
import { withPath, writeFault, writeTextFile } from '../../runtime/write-fault.ts'
import type { CollectedFiles } from './collect-files.ts'
import { diagnosisLines, type NodeDiagnosis } from './diagnosis.ts'

const SUMMARY = 'summary.txt'
/** The folder with the state of the cluster, next to those of its nodes. */
export const CLUSTER_FOLDER = 'cluster'

export async function writeDiagnoses(
  directory: string,
  cluster: string,
  found: readonly NodeDiagnosis[],
  aboutPods: readonly string[] = [],
): Promise<void> {
  await Promise.all(found.map((one) => writeTexts(join(directory, one.machine.name), textsOf(one))))
  await writeTextFile(
    join(directory, SUMMARY),
    `${[...diagnosisLines(cluster, found), ...aboutPods].join('\n')}\n`,
  )
}

const textsOf = ({ machine, log, pods, console, fault }: NodeDiagnosis): CollectedFiles['files'] => [
  ['node.log', log || `${fault}\n`],
  ...(pods ? [['pods.log', `${pods}\n`] as const] : []),
  ...(console ? [['console.log', console] as const] : []),
  ['machine.json', `${JSON.stringify(describe(machine, fault), null, 2)}\n`],
]

const describe = (machine: ClusterNode, fault: string | undefined) => ({
  ...machine,
  expiresAt: Number.isNaN(machine.expiresAt) ? undefined : new Date(machine.expiresAt).toISOString(),
  fault,
})

export async function writeTexts(folder: string, files: CollectedFiles['files']): Promise<void> {
  await withPath(folder, () => mkdir(folder, { recursive: true }))
  for (const [path, text] of files) {
    await withPath(folder, () => mkdir(dirname(join(folder, path)), { recursive: true }))
    await writeTextFile(join(folder, path), text)
  }
}

/**
 * Packs the files of this diagnosis, which may share the directory with those of another cluster.
 * @returns the path of the archive, in the same directory
 * @throws UserError if the disk is full, and Error if tar fails otherwise
 */
export async function packDiagnoses(
  directory: string,
  cluster: string,
  found: readonly NodeDiagnosis[],
): Promise<string> {
  const folder = basename(directory)
  const archive = `diagnosis-${cluster}.tar.gz`
  const names = [SUMMARY, CLUSTER_FOLDER, ...found.map(({ machine }) => machine.name)]
  // Relative paths, since GNU tar takes the colon of C:\ for a remote machine.
  const paths = [archive, ...names].map((name) => `${folder}/${name}`)
  const path = join(directory, archive)
  const options = { cwd: dirname(directory), env: { ...process.env, LC_MESSAGES: 'C' } }
  try {
    await promisify(execFile)('tar', ['-czf', ...paths], options)
    return path
  } catch (error) {
    // Part of an archive must not be taken for all of it.
    await rm(path, { force: true })
    throw messageOf(error).includes('No space left on device') ? writeFault(path, { code: 'ENOSPC' }) : error
  }
}
