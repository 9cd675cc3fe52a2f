import { parseArgs } from 'node:util'
import { messageOf } from '../../../../src/runtime/errors.ts'
import { fail, type Reply, succeed } from './reply.ts'

export type PowerKind = 'poweroff' | 'reboot'

const OPTIONS = {
  reboot: { type: 'boolean', short: 'r' },
  poweroff: { type: 'boolean', short: 'P' },
  h: { type: 'boolean', short: 'h' },
  halt: { type: 'boolean', short: 'H' },
  cancel: { type: 'boolean', short: 'c' },
  'no-wall': { type: 'boolean' },
} as const

export interface ScheduledShutdown {
  kind: PowerKind
  /** Minutes from now. */
  minutes: number
}

/**
 * Parses the arguments of `shutdown -r +1 "reason"`; undefined for `-c`.
 * @throws Error for an unsupported option or time format, such as 23:55.
 */
export function parseShutdown(args: string[]): ScheduledShutdown | undefined {
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true })
  if (values.cancel) return undefined
  const when = positionals[0] ?? '+1'
  const minutes = when === 'now' ? 0 : Number(when.match(/^\+?(\d+)$/)?.[1] ?? Number.NaN)
  if (Number.isNaN(minutes)) throw new Error(`the local cloud does not support the time ${when}`)
  return { kind: values.reboot ? 'reboot' : 'poweroff', minutes }
}

/** Implements `shutdown`. Its delay is shortened by `speed`. */
export function createShutdown(speed: number, power: (kind: PowerKind) => void) {
  let timer: NodeJS.Timeout | undefined
  return (args: string[]): Reply => {
    try {
      const wanted = parseShutdown(args)
      clearTimeout(timer)
      if (wanted) timer = setTimeout(() => power(wanted.kind), (wanted.minutes * 60_000) / speed)
      return succeed()
    } catch (error) {
      return fail(`shutdown: ${messageOf(error)}`)
    }
  }
}
