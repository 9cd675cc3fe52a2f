import { listExistingResources } from '../../local-cloud/src/simulated-aws/world/existing-resources.ts'
import { copyOf, loadCopy } from '../simulator/account/copy-account.ts'
import { type Play, play } from '../simulator/play.ts'
import type { Request } from '../simulator/process/current.ts'
import { loadProgram } from '../simulator/process/load-program.ts'
import { slowDown } from './many-expired.ts'

const UP = 'up shop --servers 3 --agents 1 --checks api --ttl 1d'

/** Each command, and what runs before it. */
export const COMMANDS = {
  up: [UP],
  upgrade: [`${UP} --rke2-version v1.35`, 'upgrade shop --rke2-version v1.36 --checks api'],
  scale: [UP, 'scale shop --servers 5 --agents 2'],
  down: [UP, 'down shop'],
} as const

export interface Outage {
  /** The first call of this kind has its effect, but loses its answer: `RunInstances`, `SendCommand join-agent`. */
  readonly at: string
  /** For so long all further calls fail, in turn with status 500 and with a reset connection. */
  readonly seconds: number
}

const reset = () => Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' })

const operationIn = ({ headers, body }: Request): string =>
  headers['x-amz-target']?.split('.')[1] ?? new URLSearchParams(String(body)).get('Action') ?? ''

/** Only calls that are sent as requests meet the outage. */
export function injectOutage({ account, time }: Play, { at, seconds }: Outage) {
  const { serve } = account
  let end: number | undefined
  /** The operations that have failed from its first second on. */
  const stalled = new Set<string>()
  let failures = 0
  account.serve = async (request, onCall) => {
    if (request.headers['authorization'] && time.now() < (end ?? 0)) {
      if (time.now() < (end ?? 0) - (seconds - 1) * 1000) stalled.add(operationIn(request))
      if (failures++ % 2) throw reset()
      return { status: 500, headers: { 'x-amzn-requestid': String(failures) } }
    }
    let isLost = false
    const response = await serve(request, (call) => {
      onCall(call)
      isLost ||= end === undefined && call === at
      if (isLost) end ??= time.now() + seconds * 1000
    })
    if (isLost) throw reset()
    return response
  }
  return { stalled, end: () => end }
}

/** How many resources of each kind exist. */
export function countResources({ world }: Play): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const { kind } of listExistingResources(world)) counts[kind] = (counts[kind] ?? 0) + 1
  return counts
}

/**
 * Prepares the account for the last of `lines`, once.
 * @returns a function that runs that command in a copy, at AWS's pace and under its rate limits
 */
export async function prepare(lines: readonly string[], source?: string) {
  const program = await loadProgram(source)
  const first = await play({ program })
  for (const line of lines.slice(0, -1)) await first.run(line)
  const copy = copyOf(first.account)
  return async (outage?: Outage) => {
    // Requests take ten times as long as direct calls, so only those around the outage are sent.
    const sendsAll = (operation: string) =>
      operation === outage?.at.split(' ')[0] || user.time.now() < (injected?.end() ?? 0) + 25_000
    const user = await play({ program, sendsAll })
    await loadCopy(user.account, user.time, copy)
    slowDown(user)
    const injected = outage && injectOutage(user, outage)
    const result = await user.run(lines.at(-1) ?? '')
    // Until terminated machines have released their volumes.
    await user.wait('2m')
    const resources = countResources(user)
    user.close()
    return {
      ...result,
      resources,
      hadOutage: injected?.end() !== undefined,
      stalled: injected?.stalled ?? [],
    }
  }
}
