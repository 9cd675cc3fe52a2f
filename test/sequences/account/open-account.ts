import { randomUUID } from 'node:crypto'
import { authorityOf } from '../../../local-cloud/src/services/authority.ts'
import { createServices } from '../../../local-cloud/src/services/create-services.ts'
import type { Answer } from '../../../local-cloud/src/services/recorded-agent.ts'
import { recordPing } from '../../../local-cloud/src/services/ssm/instance-information.ts'
import { answer as answerAws } from '../../../local-cloud/src/wire/create-wire.ts'
import { LostAnswer } from '../../../local-cloud/src/wire/service.ts'
import type { Bucket } from '../../../local-cloud/src/world/bucket.ts'
import { createWorld } from '../../../local-cloud/src/world/world.ts'
import type { Request, Response } from '../process/current.ts'
import type { VirtualTime } from '../process/virtual-time.ts'
import { backupScripts } from './backup-scripts.ts'
import { answerIfS3, BUCKET } from './bucket.ts'
import { changeScripts } from './change-scripts.ts'
import { checkScripts } from './check-scripts.ts'
import { commandScripts } from './command-scripts.ts'
import { nameOfCall } from './direct-calls.ts'
import { imageScripts } from './image-scripts.ts'
import { answerOthers } from './internet.ts'
import { converge } from './kubernetes.ts'
import type { Fleet } from './machine.ts'
import { refusalOf } from './node-role.ts'
import { placementScripts } from './placement-scripts.ts'
import { poweredMachines } from './power.ts'
import { recoveryScripts } from './recovery-scripts.ts'
import { redirectScripts } from './redirect-scripts.ts'
import { type Scripts, scriptFailure } from './script.ts'
import { scriptOf, settingsOf, unsetIn } from './script-settings.ts'
import { settingsScripts } from './settings-scripts.ts'
import { siteScripts } from './site-scripts.ts'
import { startScripts } from './start-scripts.ts'

export interface SentScript {
  readonly name: string
  readonly instanceId: string
  readonly settings: Readonly<Record<string, string>>
}

export type Account = ReturnType<typeof openAccount>

// AWS takes a tenth of a second for a launch, so a run asks once or twice.
const SPEED = 100

/** An account in the local cloud, with recorded machines that have a state, and a bucket. */
export function openAccount(time: VirtualTime) {
  const closed = new AbortController()
  const world = createWorld({ clock: time, speed: SPEED, signal: closed.signal })
  const fleet: Fleet = { machines: {}, datastores: {}, images: {} }
  const bucket: Bucket = { region: world.region, objects: new Map(), uploads: new Map() }
  world.buckets.set(BUCKET, bucket)
  const scripts = {
    ...startScripts,
    ...changeScripts,
    ...placementScripts,
    ...recoveryScripts,
    ...redirectScripts,
    ...backupScripts,
    ...imageScripts,
    ...checkScripts,
    ...settingsScripts,
    ...siteScripts,
    ...commandScripts,
  }
  const sent: SentScript[] = []
  /** Mistakes of the local cloud and of the recorded machines. */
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
    Promise.resolve(handlers.ssm?.['PutParameter']?.(input, { ...call, ...caller })).catch((error) =>
      errors.push(error),
    )
  }

  const runScript: Answer = ({ instanceId, comment, commands }) => {
    const name = comment.replace('rke2-action ', '')
    const text = scriptOf(commands[0] ?? '')
    const settings = settingsOf(text)
    const machine = fleet.machines[instanceId]
    try {
      if (!machine?.isOn) throw scriptFailure('document process failed unexpectedly')
      sent.push({ name, instanceId, settings })
      const script = scripts[name]
      if (!script) throw new Error(`recorded machines don’t know the script ${name}`)
      const [unset] = unsetIn(text, settings)
      if (unset) throw scriptFailure(`${unset}: parameter null or not set`)
      const answer = script({
        text,
        fleet,
        machine,
        settings,
        bucket,
        now: time.now(),
        readParameter(Name) {
          assertAllowed(instanceId, 'ssm:GetParameter', { Name, WithDecryption: true })
          return readParameter(Name)
        },
        writeParameter: (...given) => writeParameter(instanceId, ...given),
      })
      converge(fleet)
      return { exitCode: 0, stdout: `${JSON.stringify(answer)}\n` }
    } catch (error) {
      if (!error.exitCode) errors.push(error)
      return { exitCode: 1, stdout: error.message }
    }
  }

  const power = poweredMachines(world, fleet, runScript)
  const handlers = createServices(world, power.hypervisor, { report: (error) => errors.push(error) })
  power.recorded.connect(handlers)
  const tick = () => {
    for (const { instanceId, isOn } of Object.values(fleet.machines)) if (isOn) recordPing(world, instanceId)
    power.runTimers()
    time.after(1000, tick)
  }
  tick()

  /** @param onCall gets each call to AWS once it has had its effect: `RunInstances`, or `SendCommand join-agent` */
  async function serve(request: Request, onCall: (call: string) => void): Promise<Response> {
    const { method, path: url, headers, body } = request
    if (!headers['authorization']) return answerOthers(fleet, request)
    const ofS3 = answerIfS3(world, request, onCall)
    if (ofS3) return ofS3
    const observe = ({ operation }, { error }) => {
      if (error && !(error instanceof LostAnswer)) errors.push(error)
      // EC2 is asked for permissions with the calls that would change something.
      if (String(body).includes('DryRun=true')) return
      onCall(nameOfCall(operation, /"Comment":"(.*?)"/.exec(String(body))?.[1]))
    }
    const origin = { requestId: randomUUID(), sourceAddress: '127.0.0.1', host: headers['host'] }
    const options = { authority: authorityOf(world), observe }
    const reply = await answerAws(handlers, options, { method, url, headers, body }, origin)
    if (!reply) throw Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' })
    return { status: reply.status, headers: { 'content-type': reply.contentType }, body: reply.body }
  }

  return {
    ...{ world, handlers, fleet, bucket, power, sent, errors, serve, readParameter, runScript },
    /** A test may replace a script. */
    scripts: scripts as Record<string, Scripts[string]>,
    close: () => closed.abort(),
  }
}
