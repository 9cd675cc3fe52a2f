import { stripVTControlCharacters } from 'node:util'
import { describeError } from '../../runtime/errors.ts'
import { printableText, withoutWorkflowCommands } from '../../runtime/printable-text.ts'
import { wrapLines } from './screen/wrap.ts'
import { secrets } from './secrets.ts'

/** In a step of a workflow, the runner reads the output for commands. */
function forPipe(text: string): string {
  const plain = stripVTControlCharacters(text)
  return process.env['GITHUB_ACTIONS'] ? withoutWorkflowCommands(plain) : plain
}

/** Returns a function that prints a line, without colors if the output is no terminal. */
export const printerOf =
  (stream: NodeJS.WriteStream) =>
  (text: string): void => {
    const shown = secrets.redact(text)
    stream.write(`${stream.isTTY ? shown : forPipe(shown)}\n`)
  }

/** Prints the error of a run, or of the command line itself, to stderr. A secret is masked before a line break can split it. */
export const printError = (error: unknown): void =>
  printerOf(process.stderr)(
    wrapLines(secrets.redact(printableText(describeError(error))), process.stderr.columns || Infinity),
  )
