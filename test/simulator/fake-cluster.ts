import { afterAll, afterEach } from '@jest/globals'
import { Client } from '@smithy/core/client'
import { directHandler } from '../../local-cloud/test/simulated-aws/wire/direct-handler.ts'
import type { Context } from '../../src/context/context.ts'
import { openContext } from '../../src/context/open-context.ts'
import { prepareRestore } from '../../src/features/backups/prepare-restore.ts'
import { reportChanges } from '../../src/operations/operation.ts'
import { systemClock } from '../../src/runtime/clock.ts'
import { createLog, formatEntry, type Log } from '../../src/runtime/log.ts'
import { resolve } from '../../src/settings/resolve/resolve.ts'
import { resolveSettings } from '../../src/settings/resolve-settings.ts'
import { keptNames } from '../../src/settings/stored/kept-settings.ts'
import { clusterSpec } from '../../src/settings/table/spec.ts'
import { saveEnv } from '../save-env.mjs'
import { observedNothing } from '../settings/observed.ts'
import { openAccount } from './account/open-account.ts'
import { joinSite, type OwnMachine, turnOffOwn, turnOnOwn } from './account/site.ts'
import { type DirectCloud, sendDirectly } from './direct-calls.ts'
import { serveAccount, type Watch } from './fake-cloud.ts'
import { closeInVirtualTime, skipWaits } from './skip-waits.ts'

const opened: Awaited<ReturnType<typeof serveAccount>>[] = []
const cloudOfClient = new WeakMap<object, DirectCloud | undefined>()
const original = Object.getOwnPropertyDescriptor(Client.prototype, 'send') as PropertyDescriptor

afterEach(() => {
  Object.defineProperty(Client.prototype, 'send', original)
  const [mistake] = opened.splice(0).flatMap(({ errors }) => errors)
  if (mistake) throw mistake
})

/** The SDK's `send` during a test. A client keeps the cloud that AWS_ENDPOINT_URL named at its first call. */
async function send(this, command, options) {
  const { serviceId, isCustomEndpoint } = this.config
  if (!cloudOfClient.has(this) && !isCustomEndpoint) {
    const found = opened.find(({ endpoint }) => endpoint === process.env['AWS_ENDPOINT_URL'])
    cloudOfClient.set(this, found && { ...found, handlers: found.served })
  }
  const hasOwnEndpoint = `AWS_ENDPOINT_URL_${serviceId.toUpperCase().replaceAll(' ', '_')}` in process.env
  const cloud = hasOwnEndpoint ? undefined : cloudOfClient.get(this)
  const output = cloud && (await sendDirectly(cloud, this, command, options))
  return output ?? original.get?.call(this).call(this, command, options)
}

afterAll(saveEnv())

/** An account with contexts for the cluster pr-42, for a test that calls phases itself. */
export async function fakeCluster(settings: Record<string, unknown> = {}, watch?: Watch) {
  const { now, sleep } = skipWaits()
  // Nothing fires after the test, so the account's waits need no signal.
  const clock = { now, sleep: (milliseconds: number) => sleep(milliseconds) }
  // These tests move the clock of one run, not that of the machines.
  const cloud = await serveAccount(openAccount(clock, { speed: 200, hasTimers: false }), watch)
  const { world, fleet, served, authority } = cloud
  opened.push(cloud)
  closeInVirtualTime(cloud.stop)
  Object.defineProperty(Client.prototype, 'send', { ...original, get: () => send })
  Object.assign(process.env, {
    AWS_ENDPOINT_URL: cloud.endpoint,
    AWS_ACCESS_KEY_ID: world.userKey.accessKeyId,
    AWS_SECRET_ACCESS_KEY: world.userKey.secretAccessKey,
    // An unreachable proxy, so that no test sends requests to the internet.
    HTTPS_PROXY: 'http://127.0.0.1:9',
  })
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
    const { region: _, standIns: __, policy: ___, ...clients } = context.aws
    for (const client of Object.values(clients)) {
      Object.assign(client.config, { requestHandler: directHandler(served, { authority }) })
      cloudOfClient.set(client, { ...cloud, handlers: served })
    }
    return { context, requested: { chosen: read.chosen, names: keptNames } }
  }
  /** What the first run works with. It knows nothing of what earlier phases of the test have created. */
  const contextOf = (more: Record<string, unknown> = {}): Context => {
    const { context, requested } = open(more, settings)
    const { changes } = resolve(requested, observedNothing({ now: now() }), 'create')
    return { ...context, changes }
  }
  /** What another run with only these settings works with. */
  const nextRun = async (more: Record<string, unknown> = {}): Promise<Context> => {
    const { context, requested } = open(more, {})
    const next = await resolveSettings(context, requested, 'create')
    reportChanges(next)
    return next
  }
  const restoreRun = async (more: Record<string, unknown>) => {
    const { context, requested } = open(more, {})
    const prepared = await prepareRestore(context, requested)
    return { context: await resolveSettings(context, prepared, 'create'), restore: prepared.restore }
  }
  return {
    ...cloud,
    ...{ lines, context: contextOf(), contextOf, nextRun, restoreRun },
    /** The scripts that have run, in their order: `join-server i-…`. */
    ran: (names = /./) =>
      cloud.sent.flatMap(({ name, instanceId }) => (names.test(name) ? `${name} ${instanceId}` : [])),
    /** One of the user's own machines runs the command of its invitation. @returns its id */
    async join(hostname: string, role: OwnMachine['role']) {
      const machine = await joinSite(cloud, { cluster: 'pr-42', role, hostname }, { isReinstalled: true })
      if (!machine) throw new Error(`${hostname} is not invited`)
      return machine.instanceId
    },
    turnOff: (id: string) => turnOffOwn(cloud, fleet.machines[id]),
    turnOn: (id: string) => turnOnOwn(cloud, fleet.machines[id]),
  }
}

const logTo = (lines: string[]): Log =>
  createLog(
    { write: (entry) => lines.push(`${entry.level} ${formatEntry(entry)}`), mask: () => {} },
    systemClock.now,
  )
