import { createHash } from 'node:crypto'
import { deflateSync } from 'node:zlib'
import * as z from 'zod'
import { interpreterOf } from '../../decisions/values/script.ts'
import { defineScript, pythonFunction } from './define-script.ts'
import { filePart } from './file-parts.ts'
import type { NodeAddress } from './node-runner.ts'
import execProgram from './scripts/shared/exec.py'
import execBody from './scripts/shared/exec.sh'
import nodeSetupProgram from './scripts/shared/node-setup.py'
import nodeSetupBody from './scripts/shared/node-setup.sh'

/** What lib/command.py runs. */
export interface CommandRequest {
  /** Unique for a run. A node runs the command of an id once, however often it gets the request. */
  readonly id: string
  /** The program first. No shell reads them. */
  readonly arguments: readonly string[]
  /** The path of a file with this text is the last argument. */
  readonly script?: string
  readonly timeoutSeconds: number
  /** How much is kept of the end of stdout, and of stderr. */
  readonly outputBytes: number
  /** Whether stdin is a pipe, which stays open until `joinInput` has run. Otherwise it is /dev/null. */
  readonly hasInput?: boolean
  /** Whether the node has answered this request before. It then starts nothing, even if it has lost all traces of the command. */
  readonly hasStarted?: boolean
}

/** `lost`: the machine went down, or the supervisor of the command was killed. */
const ending = z.enum(['exited', 'timed-out', 'cancelled', 'lost'])
const exitCode = z.int().min(0).max(255).nullable()

/** The file that `execCommand` returns, unpacked. A command that a signal has killed has the exit code that a shell would give it. */
export const commandResult = z.object({
  ending,
  code: exitCode,
  stdout: z.string().default(''),
  stderr: z.string().default(''),
  /** These replace the text if a stream is not UTF-8. */
  stdoutBase64: z.string().optional(),
  stderrBase64: z.string().optional(),
  omittedBytes: z.number().default(0),
  readInput: z.boolean().default(false),
})

// Run Command gives up on a dead node only after the timeout of a script, so no script waits for long.
const WAIT_SECONDS = 20

/** Compresses a request, because quotes and escapes could make a script several times as long. */
const encode = (request: object) =>
  deflateSync(JSON.stringify({ ...request, waitSeconds: WAIT_SECONDS })).toString('base64')

const USER_COMMAND = pythonFunction('user_command', execProgram)

/** Part 0 starts a command if necessary, and waits for a while. Returns a part of the packed result; no parts while the command runs. */
export const execCommand = (request: CommandRequest, part: number) =>
  defineScript({
    name: 'exec',
    body: `${part ? '' : USER_COMMAND}${execBody}`,
    answer: filePart,
    settings: { COMMAND_ID: request.id, PART: String(part), ...(part ? {} : { REQUEST: encode(request) }) },
    timeoutSeconds: 2 * WAIT_SECONDS,
  })

/** Ends a command with SIGTERM, and 5 s later with SIGKILL. A request that arrives later starts nothing. */
export const stopCommand = (id: string) =>
  defineScript({
    name: 'stop-command',
    body: `${USER_COMMAND}source lib/command-directory.sh\nuser_command stop`,
    answer: z.object({ stopped: z.boolean() }),
    settings: { COMMAND_ID: id, REQUEST: encode({ id }) },
    timeoutSeconds: WAIT_SECONDS,
  })

export const MAX_REBOOTS = 3
/** Enough for cloud-init, or for the reboot of a bare-metal machine. */
export const REBOOT_SECONDS = 1200

const setupStatus = z.union([
  /** `too-late`: RKE2 has started on this machine without this script. */
  z.object({ state: z.enum(['running', 'rebooting', 'done', 'done-before', 'too-late']) }),
  z.object({ state: z.literal('failed'), ending, code: exitCode, tail: z.string() }),
])
export type SetupStatus = z.output<typeof setupStatus>

/** Starts a script of `node-setup` if necessary, and waits for a while. After the answer `rebooting`, it reboots the machine first. */
export const nodeSetup = (
  request: Pick<CommandRequest, 'id' | 'timeoutSeconds'> & {
    readonly script: string
    readonly isOfGroup?: boolean
  },
  nodes: readonly (NodeAddress & { readonly role: string; readonly group: string })[],
) =>
  defineScript({
    name: 'node-setup',
    body: `${pythonFunction('set_up_node', nodeSetupProgram)}${nodeSetupBody}`,
    answer: setupStatus,
    settings: {
      NODES: nodes
        .map(({ instanceId, name, role, group }) => `${instanceId} ${name} ${role} ${group}`)
        .join('\n'),
      REQUEST: encode({
        ...request,
        arguments: interpreterOf(request.script),
        hash: createHash('sha256').update(request.script).digest('hex'),
        maxReboots: MAX_REBOOTS,
        mergesOutput: true,
        outputBytes: 262_144,
      }),
    },
    timeoutSeconds: REBOOT_SECONDS,
    keepsProbes: true,
  })
