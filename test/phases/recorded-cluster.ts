import { afterAll, afterEach } from '@jest/globals'
import { authorityOf } from '../../local-cloud/src/services/authority.ts'
import { createServices } from '../../local-cloud/src/services/create-services.ts'
import { recordHypervisor } from '../../local-cloud/src/services/record-hypervisor.ts'
import { serveS3 } from '../../local-cloud/src/services/s3/serve-s3.ts'
import type { AwsFault, Handlers } from '../../local-cloud/src/wire/service.ts'
import { createWorld, type World } from '../../local-cloud/src/world/world.ts'
import { directHandler } from '../../local-cloud/test/wire/direct-handler.ts'
import { startWireServer } from '../../local-cloud/test/wire/wire-server.ts'
import type { Context } from '../../src/context/context.ts'
import { openContext } from '../../src/context/open-context.ts'
import { resolveSettings } from '../../src/context/resolve-settings.ts'
import { keptNames } from '../../src/decisions/settings/kept-settings.ts'
import { clusterSpec } from '../../src/decisions/settings/spec.ts'
import { prepareRestore } from '../../src/features/backups/phases/prepare-restore.ts'
import { reportChanges } from '../../src/operations/frame/operation.ts'
import { systemClock } from '../../src/runtime/clock.ts'
import { createLog, formatEntry, type Log } from '../../src/runtime/log.ts'
import { countCalls, type Machines, nodeAnswer } from './recorded-machines.ts'
import { skipWaits } from './skip-waits.ts'
import { skipWire } from './skip-wire.ts'

const closing: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closing.splice(0)) await close()
})

const before = { ...process.env }
afterAll(() => {
  process.env = before
})

/** A cluster with recorded machines behind the real HTTP API of the local cloud, and a context to work on it. */
export async function recordedCluster(
  settings: Record<string, unknown> = {},
  watch: (world: World, handlers: Handlers) => Handlers = (_, handlers) => handlers,
) {
  skipWaits()
  const controller = new AbortController()
  const world = createWorld({ clock: systemClock, speed: 200, signal: controller.signal })
  const machines: Machines = { started: new Set(), ran: [], answers: {} }
  const calls = new Map<string, number>()
  const refusals = new Map<string, () => AwsFault>()
  const hypervisor = recordHypervisor({ world, answer: (command) => nodeAnswer(machines, command) })
  const handlers = createServices(world, hypervisor, { report: () => {} })
  hypervisor.connect(handlers)
  const served = countCalls(watch(world, handlers), calls, refusals)
  const options = { authority: authorityOf(world) }
  const server = await startWireServer(served, options, (wire) => serveS3(world, wire))
  closing.push(async () => {
    controller.abort()
    await server.close()
  })
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: server.endpoint,
    AWS_ACCESS_KEY_ID: world.userKey.accessKeyId,
    AWS_SECRET_ACCESS_KEY: world.userKey.secretAccessKey,
    // An unreachable proxy, so that no test sends requests to the internet.
    HTTPS_PROXY: 'http://127.0.0.1:9',
  })
  const direct = directHandler(served, options)
  const connect = skipWire(server.endpoint, { handlers: served, ...options })
  const lines: string[] = []
  const open = (more: Record<string, unknown>, usual: Record<string, unknown>) => {
    const read = clusterSpec({
      'cluster-name': 'pr-42',
      'aws-region': world.region,
      'rke2-version': 'v1.35.4+rke2r1',
      'artifact-url': 'https://mirror.internal/rke2',
      timeout: 20,
      ...usual,
      ...more,
    })
    if ('faults' in read) throw new Error(JSON.stringify(read.faults))
    const signal = new AbortController().signal
    const context = openContext(read.spec, { clock: systemClock, log: logTo(lines), signal, env: {} })
    const { region: _, standIns: __, ...clients } = context.aws
    for (const client of Object.values(clients)) {
      Object.assign(client.config, { requestHandler: direct })
      connect(client)
    }
    return { context, requested: { chosen: read.chosen, names: keptNames } }
  }
  const contextOf = (more: Record<string, unknown> = {}): Context => open(more, settings).context
  /** What another run with only these settings works with. */
  const nextRun = async (more: Record<string, unknown> = {}): Promise<Context> => {
    const { context, requested } = open(more, {})
    const next = await resolveSettings(context, requested)
    reportChanges(next)
    return next
  }
  const restoreRun = async (more: Record<string, unknown>) => {
    const { context, requested } = open(more, {})
    const prepared = await prepareRestore(context, requested)
    return { context: await resolveSettings(context, prepared), restore: prepared.restore }
  }
  /** From now on this operation fails. */
  const failCall = (operation: string, fault: () => AwsFault) => refusals.set(operation, fault)
  return {
    world,
    handlers,
    machines,
    calls,
    lines,
    failCall,
    context: contextOf(),
    contextOf,
    nextRun,
    restoreRun,
    endpoint: server.endpoint,
  }
}

const logTo = (lines: string[]): Log =>
  createLog(
    { write: (entry) => lines.push(`${entry.level} ${formatEntry(entry)}`), mask: () => {} },
    systemClock.now,
  )
