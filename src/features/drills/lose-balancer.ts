import type { CheckContext } from '../../actions/verify-ha/checks/probes/check-context.ts'
import { fail, pass, skip, type Verdict } from '../../actions/verify-ha/checks/verdict/check.ts'
import { throwIfAwsTrouble } from '../../platform/aws/aws-trouble.ts'
import type { BalancerSide } from '../../platform/balancer/balancer.ts'
import { describeError, UserError } from '../../runtime/errors.ts'
import { type Probe, waitFor } from '../../runtime/wait-for.ts'
import { loseSide } from '../own-machines/pair-scripts.ts'
import type { Drill } from './drill.ts'
import { type Timeline, type Writing, whileWriting } from './while-writing.ts'
import type { Writes } from './writer-scripts.ts'

export const loseBalancer: Drill = {
  name: 'lose-balancer',
  claim:
    'When the active load balancer machine fails, the standby takes over its address, and writes resume after a short gap.',
  run: loseActive,
}

/** Longer than the other machine needs to take over. */
const AWAY_SECONDS = 5
const RETURN_SECONDS = 60

async function loseActive(context: CheckContext, longestWriteGap: number): Promise<Verdict> {
  const [state, { servers }] = await Promise.all([context.balancer(), context.nodes()])
  if (!state?.sides) return skip('this drill requires a load balancer on your own machines')
  const victim = state.sides.find(({ answer }) => answer?.active)
  const successor = state.sides.find((side) => side !== victim && isUp(side))
  const writer = servers.find((server) => server.state === 'running')
  if (!victim || !successor || !writer)
    return fail(
      'no-standby',
      'not started: the load balancer must have one active machine and one ready standby',
      'Run the drill again when the balancer check passes.',
    )
  const address = state.dnsName
  const timeline: Timeline = { events: [] }
  try {
    const measured = await whileWriting(context, writer, { address, timeline }, (writing) =>
      measure(context, { victim, address }, writing),
    )
    return { ...judge(victim, successor, measured, longestWriteGap), ...timeline }
  } catch (error) {
    context.signal.throwIfAborted()
    throwIfAwsTrouble(error)
    return fail(
      'not-measured',
      `could not measure: ${describeError(error)}`,
      `Check that nginx and keepalived run on ${victim.name} and ${successor.name}.`,
      timeline,
    )
  }
}

const isUp = ({ answer }: BalancerSide) => answer?.nginx === true && answer.keepalived

interface BalancerDrillSetup {
  readonly victim: BalancerSide
  /** The floating address. */
  readonly address: string
}

interface BalancerMeasurement {
  readonly writes: Writes
  /** Name of the side that has the address afterwards. */
  readonly active: string | undefined
}

async function measure(
  context: CheckContext,
  { victim, address }: BalancerDrillSetup,
  { read, note }: Writing,
): Promise<BalancerMeasurement> {
  note(`disconnecting ${victim.name}, the active load balancer machine`)
  const [outcome] = await context.runner.run(loseSide(address, AWAY_SECONDS), [victim])
  if (!outcome?.ok)
    throw new UserError(`${victim.name}: ${outcome?.output.trim() || 'no answer'}`, { code: 'script-failed' })
  const active = await waitForBoth(context)
  note(`${victim.name} is back`)
  return { active, writes: await read() }
}

/** @returns name of the active side */
const waitForBoth = (context: CheckContext) =>
  waitFor({
    ...context,
    what: 'both load balancer machines',
    withinSeconds: RETURN_SECONDS,
    next: 'Read journalctl -u rke2-action-keepalived on both machines.',
    probe: async (): Promise<Probe<string>> => {
      const sides = (await context.balancer())?.sides ?? []
      const missing = sides.filter((side) => !isUp(side)).map(({ name }) => name)
      if (missing.length) return { notYet: `${missing.join(' and ')} not ready` }
      const [active, second] = sides.filter(({ answer }) => answer?.active)
      if (!active || second) return { notYet: `${second ? 'both have' : 'neither has'} the address` }
      return { done: active.name }
    },
  })

function judge(
  victim: BalancerSide,
  successor: BalancerSide,
  { active, writes: { accepted, refused, longestGapMs } }: BalancerMeasurement,
  longestWriteGap: number,
): Verdict {
  const gap = longestGapMs / 1000
  const more = {
    evidence: [`${accepted} writes accepted, ${refused} refused or timed out`],
    figures: [{ name: 'API away for', value: longestGapMs, unit: 'ms' as const }],
  }
  if (active !== successor.name)
    return fail(
      'no-takeover',
      `${successor.name} did not take over from ${victim.name}`,
      `Read journalctl -u rke2-action-keepalived on ${successor.name}. A machine only takes over if the API responds through its own nginx.`,
      more,
    )
  if (gap > longestWriteGap)
    return fail(
      'write-gap',
      `the API was unreachable for ${gap.toFixed(1)} s (limit ${longestWriteGap} s)`,
      `${successor.name} should take over within 3 s. Read journalctl -u rke2-action-keepalived there. If the takeover was on time, the network ignores the gratuitous ARP that moves the address.`,
      more,
    )
  return pass(
    `${successor.name} took over from ${victim.name}: the API was unreachable for ${gap.toFixed(1)} s (limit ${longestWriteGap} s)`,
    more,
  )
}
