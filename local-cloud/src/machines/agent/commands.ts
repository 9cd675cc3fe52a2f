import { spawn } from 'node:child_process'
import { messageOf } from '../../../../src/runtime/errors.ts'
import { startTimeOf } from '../../../../src/runtime/start-time.ts'
import type { AgentApi, Message } from './agent-api.ts'
import type { CommandState, CommandStore } from './command-state.ts'
import { type CommandDocument, readCommand, type Step } from './document.ts'
import { resolveParameters } from './resolve-parameters.ts'
import { isKnown, type RunningStep, startStep, watchStep } from './run-step.ts'
import {
  documentStatus,
  failedStep,
  reportStep,
  type StepResult,
  type StepStatus,
  skippedStep,
} from './step-result.ts'
import { createWorkerPool } from './worker-pool.ts'

export interface CommandsOptions {
  api: AgentApi
  store: CommandStore
  /** Additional environment variables for scripts. */
  environment: Readonly<Record<string, string>>
  speed: number
  /** Called when a script requests a reboot: polling must stop. */
  onReboot: () => void
}

export interface Commands {
  handle(message: Message): Promise<void>
  cancel(message: Message, target: string): Promise<void>
  /** Resumes unfinished commands after a restart of the agent. */
  resume(): Promise<void>
}

/** The real agent's waits, in seconds: for a free worker, for a lost worker, before a reboot. */
const ROOM_SECONDS = 10
const LOST_WORKER_SECONDS = 60
const REBOOT_SECONDS = 15
const LOST_WORKER =
  'document process failed unexpectedly: ipc messaging received timeout signal, check [ssm-document-worker]/[ssm-session-worker] log for crash reason'

/** Identifies the boot of the machine, because pids are not valid across boots. */
const bootMark = () => startTimeOf(1) ?? ''

const payloadOf = (status: StepStatus, steps: Readonly<Record<string, StepResult>>, trace = '') => ({
  additionalInfo: {
    agent: { lang: 'en-US', name: 'amazon-ssm-agent', os: '', osver: '', ver: '' },
    dateTime: new Date().toISOString(),
    runId: '',
    runtimeStatusCounts: {},
  },
  documentStatus: status,
  documentTraceOutput: trace,
  runtimeStatus: steps,
})

/** Runs the commands sent by Run Command: each one once, at most five in parallel. */
export function createCommands({ api, store, environment, speed, onReboot }: CommandsOptions): Commands {
  const pool = createWorkerPool()
  const cancels = new Map<string, AbortController>()
  const pause = (seconds: number) => new Promise((resolve) => setTimeout(resolve, (seconds * 1000) / speed))

  const accept = async (messageId: string) => {
    await api.reply(messageId, payloadOf('InProgress', {}))
    await api.acknowledge(messageId)
  }
  const enqueue = (command: CommandDocument, state: CommandState) => {
    const cancel = new AbortController()
    cancels.set(state.messageId, cancel)
    pool.submit(() =>
      run(command, state, cancel.signal)
        .catch((error: unknown) => console.error(`command ${command.commandId}:`, error))
        .finally(() => cancels.delete(state.messageId)),
    )
  }

  const run = async (command: CommandDocument, state: CommandState, cancel: AbortSignal): Promise<void> => {
    for (const step of command.steps.slice(state.results.length)) {
      const result = await runStep(command, step, state, cancel)
      if (result.status === 'SuccessAndReboot') return reboot(command, state)
      state.results.push({ name: step.name, result })
      state.running = undefined
      await store.save(command.commandId, state)
      if (command.steps.length > 1)
        await api.reply(state.messageId, payloadOf('InProgress', { [step.name]: result }))
    }
    const results = state.results.map(({ result }) => result)
    const [only] = state.results
    const last = only && command.steps.length === 1 ? { [only.name]: only.result } : {}
    await api.reply(state.messageId, payloadOf(documentStatus(results), last))
    await store.finish(command.commandId)
  }

  const runStep = async (command: CommandDocument, step: Step, state: CommandState, cancel: AbortSignal) => {
    if (step.skipped !== undefined) return skippedStep(step.skipped, Date.now())
    const directory = store.stepDirectory(command.commandId, step.id)
    try {
      const running = await workerOf(command, step, state, directory)
      return running ? reportStep(await watchStep({ step, running, cancel })) : await lostStep()
    } catch (error) {
      return failedStep(messageOf(error), Date.now())
    }
  }
  /** Starts a worker, or finds the one started before the agent was restarted; undefined when that one is lost. */
  const workerOf = async (
    command: CommandDocument,
    step: Step,
    state: CommandState,
    directory: string,
  ): Promise<RunningStep | undefined> => {
    const { running, rebooting } = state
    if (running && !rebooting) {
      const found = {
        pid: running.boot === bootMark() ? running.pid : 0,
        directory,
        startedAt: running.startedAt,
      }
      return isKnown(found) ? found : undefined
    }
    const started = await startStep(step, directory, { ...environment, SSM_COMMAND_ID: command.commandId })
    const { pid, startedAt } = started
    Object.assign(state, { running: { pid, startedAt, boot: bootMark() }, rebooting: false })
    await store.save(command.commandId, state)
    return started
  }
  const lostStep = async (): Promise<StepResult> => {
    await pause(LOST_WORKER_SECONDS)
    return failedStep(LOST_WORKER, Date.now(), { inOutput: true })
  }
  const reboot = async (command: CommandDocument, state: CommandState) => {
    await store.save(command.commandId, { ...state, rebooting: true })
    await api.reply(state.messageId, payloadOf('SuccessAndReboot', {}))
    onReboot()
    await pause(REBOOT_SECONDS)
    spawn('/sbin/shutdown', ['-r', '+1'], { stdio: 'ignore' })
  }

  return {
    async handle(message) {
      const payload = await resolveParameters(message.Payload, api.getParameters)
      const command = readCommand(payload)
      if (await store.has(command.commandId)) return accept(message.MessageId)
      // Without an acknowledgement the message is delivered again.
      if (!(await pool.room((ROOM_SECONDS * 1000) / speed))) return
      const state: CommandState = { messageId: message.MessageId, payload, results: [] }
      await store.save(command.commandId, state)
      await accept(message.MessageId)
      enqueue(command, state)
    },
    async cancel(message, target) {
      cancels.get(target)?.abort()
      await accept(message.MessageId)
    },
    async resume() {
      for (const [, state] of await store.unfinished()) enqueue(readCommand(state.payload), state)
    },
  }
}
