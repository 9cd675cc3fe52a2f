import { mkdtemp } from 'node:fs/promises'
import { join } from 'node:path'
import { interpreterOf } from '../../decisions/values/script.ts'
import type { ActionIo } from '../../runtime/define-action.ts'
import { UserError } from '../../runtime/errors.ts'
import { writeTextFile } from '../../runtime/write-fault.ts'
import { type ExecOptions, execOnNodes } from './exec.ts'
import { describeFailures, exitCodeOfAll, linesOf } from './node-results.ts'

/** The action `exec`. @throws UserError unless the script has succeeded on every node */
export async function runExec(
  inputs: ExecOptions & { readonly run: string },
  io: ActionIo<'exit-code' | 'stdout' | 'results-path'>,
): Promise<void> {
  const script = `${inputs.run}\n`
  const results = await execOnNodes(inputs, { arguments: interpreterOf(script), script }, io)
  for (const { node, stdout, stderr } of results) {
    for (const line of linesOf(stdout)) io.log.info(`${node}: ${line}`)
    for (const line of linesOf(stderr)) io.log.info(`${node} (stderr): ${line}`)
  }
  const path = join(await mkdtemp(join(io.tempDirectory, 'rke2-exec-')), 'results.json')
  await writeTextFile(path, `${JSON.stringify(results, undefined, 2)}\n`)
  io.output('exit-code', String(exitCodeOfAll(results)))
  io.output('stdout', results.flatMap(({ stdout }) => linesOf(stdout)).join('\n'))
  io.output('results-path', path)
  const failures = describeFailures(results)
  if (failures) throw new UserError(`the script did not succeed on ${failures}`, { code: 'command-failed' })
}
