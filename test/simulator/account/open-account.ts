import { randomUUID } from 'node:crypto'
import { authorityOf } from '../../../local-cloud/src/simulated-aws/services/authority.ts'
import { createServices } from '../../../local-cloud/src/simulated-aws/services/create-services.ts'
import type { Answer } from '../../../local-cloud/src/simulated-aws/services/fake-agent.ts'
import {
  answer as answerAws,
  answerHeaders,
} from '../../../local-cloud/src/simulated-aws/wire/create-wire.ts'
import { LostAnswer } from '../../../local-cloud/src/simulated-aws/wire/service.ts'
import type { Bucket } from '../../../local-cloud/src/simulated-aws/world/bucket.ts'
import { createWorld, type WorldOptions } from '../../../local-cloud/src/simulated-aws/world/world.ts'
import type { Clock } from '../../../src/runtime/clock.ts'
import type { DirectCloud } from '../direct-calls.ts'
import { allScripts } from '../nodes/all-scripts.ts'
import { converge } from '../nodes/kubernetes.ts'
import type { Fleet, Machine } from '../nodes/machine.ts'
import { openCommand } from '../nodes/open-command.ts'
import { AGENT_CRASH, type OnMachine, type Scripts, scriptFailure } from '../nodes/script.ts'
import { settingsOf, unsetIn } from '../nodes/script-settings.ts'
import type { Request, Response } from '../process/current.ts'
import { answerIfS3 } from './bucket.ts'
import { answerOthers } from './internet.ts'
import { refusalOf } from './node-role.ts'
import { poweredMachines } from './power.ts'

export interface SentScript {
  readonly name: string
  readonly instanceId: string
  readonly settings: Readonly<Record<string, string>>
}

export type Account = ReturnType<typeof openAccount>

export interface AccountOptions extends Partial<Pick<WorldOptions, 'speed' | 'onFault' | 'throttles'>> {
  /** Whether a machine that starts after its expiry shuts itself down. */
  readonly hasTimers?: boolean
}

// AWS takes a tenth of a second for a launch, so a run asks once or twice.
const SPEED = 100

const WORKER_LOST = 'document process failed unexpectedly'

const outputOf = (answer: unknown) =>
  Buffer.isBuffer(answer) ? String(answer) : `${JSON.stringify(answer)}\n`

/** An account in the local cloud, with fake machines that have a state. */
export function openAccount(clock: Clock, { hasTimers = true, ...options }: AccountOptions = {}) {
  const closed = new AbortController()
  const world = createWorld({ clock, speed: SPEED, signal: closed.signal, ...options })
  const fleet: Fleet = { machines: {}, datastores: {}, images: {} }
  const bucket: Bucket = { region: world.region, objects: new Map(), uploads: new Map() }
  /** A test may replace a script. */
  const scripts: Record<string, Scripts[string]> = { ...allScripts }
  /** From now on a script answers as usual, except for what `change` returns. */
  const amend = (name: string, change: (on: OnMachine) => object | false | undefined) => {
    scripts[name] = (on) => ({ ...(allScripts[name]?.(on) as object), ...change(on) })
  }
  const sent: SentScript[] = []
  /** Mistakes of the local cloud and of the fake machines. */
  const errors: unknown[] = []

  function readParameter(name: string): string {
    const parameter = world.parameters.get(name)
    if (!parameter) throw scriptFailure(`cannot read parameter ${name}`)
    return parameter.type === 'SecureString' ? world.cipher.decrypt(parameter.value) : parameter.value
  }

  function assertAllowed(instanceId: string, action: string, input: object): void {
    const refusal = refusalOf(world, instanceId, action, input)
    if (refusal) throw scriptFailure(refusal)
  }

  let writing: Promise<unknown> | undefined

  function writeParameter(
    instanceId: string,
    Name: string,
    Value: string,
    tags: string,
    kmsKey?: string,
  ): void {
    const Tags = tags.split('\n').map((tag) => ({ Key: tag.split('=')[0], Value: tag.split(/=(.*)/)[1] }))
    const input = {
      Name,
      Value,
      Type: 'SecureString',
      KeyId: kmsKey || undefined,
      ...(world.parameters.has(Name) ? { Overwrite: true } : { Tags }),
    }
    assertAllowed(instanceId, 'ssm:PutParameter', input)
    const call = { service: 'ssm', operation: 'PutParameter', region: world.region, requestId: '' } as const
    const caller = { accessKeyId: undefined, sourceAddress: undefined }
    const put = async () => handlers.ssm?.['PutParameter']?.(input, { ...call, ...caller })
    // A real script answers only after its write, so the next one never overlaps it.
    const written = (writing ? writing.then(put) : put())
      .catch((error) => errors.push(error))
      .finally(() => {
        if (writing === written) writing = undefined
      })
    writing = written
  }

  /** Scripts that only look change nothing, and they are most of them. */
  const convergeAfter = (script: string) => /^(ready|await-|check-)/.test(script) || converge(fleet)

  const runScript: Answer = ({ instanceId, comment, commands }) => {
    const machine = fleet.machines[instanceId]
    if (!machine?.isOn) return { exitCode: 1, stdout: WORKER_LOST }
    const opened = openCommand(machine, commands[0] ?? '')
    if ('key' in opened) return { exitCode: 0, stdout: opened.key }
    const { exitCode, stdout } = runOn(machine, comment.replace('rke2-action ', ''), opened.text)
    // The agent itself reports a lost worker.
    return { exitCode, stdout: stdout.startsWith(WORKER_LOST) ? stdout : opened.print(stdout) }
  }

  function runOn(machine: Machine, name: string, text: string) {
    const { instanceId } = machine
    const settings = settingsOf(text)
    try {
      sent.push({ name, instanceId, settings })
      const script = scripts[name]
      if (!script) throw new Error(`fake machines don’t know the script ${name}`)
      const [unset] = unsetIn(text, settings)
      if (unset) throw scriptFailure(`${unset}: parameter null or not set`)
      const answer = script({
        text,
        fleet,
        machine,
        settings,
        bucket,
        now: clock.now(),
        readParameter(Name) {
          assertAllowed(instanceId, 'ssm:GetParameter', { Name, WithDecryption: true })
          return readParameter(Name)
        },
        writeParameter: (...given) => writeParameter(instanceId, ...given),
      })
      convergeAfter(name)
      return { exitCode: 0, stdout: outputOf(answer) }
    } catch (error) {
      if (error === AGENT_CRASH) throw error
      if (!error.exitCode) errors.push(error)
      return { exitCode: 1, stdout: error.message }
    }
  }

  const power = poweredMachines(world, fleet, runScript, hasTimers)
  const handlers = createServices(world, power.hypervisor, { report: (error) => errors.push(error) })
  power.fake.connect(handlers)
  const authority = authorityOf(world)

  /** @param onCall gets each call to AWS once it has had its effect: `RunInstances`, or `SendCommand join-agent` */
  const observed = (onCall: (call: string) => void) =>
    ({
      world,
      handlers,
      authority,
      onCall(operation, { DryRun, Comment }, error) {
        if (error && !(error instanceof LostAnswer)) errors.push(error)
        // EC2 is asked for permissions with the calls that would change something.
        if (DryRun) return
        onCall(
          operation === 'SendCommand'
            ? `${operation} ${String(Comment).replace('rke2-action ', '')}`
            : operation,
        )
      },
    }) satisfies DirectCloud

  /** Answers a request of a simulated process. */
  async function serve(request: Request, onCall: (call: string) => void): Promise<Response> {
    const { method, path: url, headers, body } = request
    if (!headers['authorization']) return answerOthers(fleet, request)
    const ofS3 = answerIfS3(world, request, onCall)
    if (ofS3) return ofS3
    const input = {
      DryRun: String(body).includes('DryRun=true'),
      Comment: /"Comment":"(.*?)"/.exec(String(body))?.[1],
    }
    const observe = ({ operation }, { error }) => observed(onCall).onCall(operation, input, error)
    const origin = { requestId: randomUUID(), sourceAddress: '127.0.0.1', host: headers['host'] }
    const reply = await answerAws(handlers, { authority, observe }, { method, url, headers, body }, origin)
    if (!reply) throw Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' })
    return { status: reply.status, headers: answerHeaders(reply, origin, { authority }), body: reply.body }
  }

  return {
    ...{ world, handlers, authority, fleet, bucket, power, scripts, sent, errors },
    ...{ amend, observed, serve, readParameter, runScript },
    close: () => closed.abort(),
  }
}
