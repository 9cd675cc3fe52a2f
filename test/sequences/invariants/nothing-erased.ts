import { type CommandLine, parseLine } from '../../simulator/command-line.ts'
import { observe, type Seen } from '../../simulator/observe.ts'
import { isChange, millisecondsOf, type Play, type Result } from '../../simulator/play.ts'
import {
  chosenEnd,
  isForeign,
  type Member,
  NO_END,
  newOrders,
  type Orders,
  ordersAfter,
  ordersErasure,
  setsLifetime,
} from './orders.ts'
import { isDryRun, operationOf, type Violation } from './turn.ts'

/** Times in tags have whole seconds. */
const ROUNDING_MS = 1000
/** No recorded `up` took longer. */
const RECORDING_MS = 10 * 60_000
/** A cluster begins with one of these, and has an owner as long as one is left. */
const FOUNDATIONS = ['security-group', 'role', 'instance']

const exists = ({ resources }: Seen, cluster: string) =>
  resources.some((one) => one.cluster === cluster && FOUNDATIONS.includes(one.kind))

/** An EC2 machine is erased with its disk, and one of the user's own with our RKE2. */
const isIntact = ({ machines, hosts }: Seen, { id }: Member): boolean =>
  hosts.find(({ instanceId }) => instanceId === id)?.hasOurs ??
  machines.some(({ instanceId }) => instanceId === id)

interface Running {
  readonly line: CommandLine
  readonly worked: boolean
}

/**
 * Nothing is erased without a chosen lifetime or an order, and no workflow changes another repository's cluster without naming the owner.
 * Unlike the invariants of a turn, this watches every command and every wait of `user`.
 * @param readConfig returns the settings in the user's config file
 */
export function watchErasures(user: Play, readConfig: () => object | undefined) {
  const violations: Violation[] = []
  const clusters = new Map<string, Orders>()
  const members = new Map<string, Member>()
  /** Several while one is suspended. */
  const running = new Set<Running>()
  let earlierTtl = NO_END

  /** Machines that were lost since the last look are not the product's doing. */
  function look(): Seen {
    const seen = observe(user.account)
    for (const member of members.values()) if (!isIntact(seen, member)) members.delete(member.id)
    for (const { instanceId: id, name, cluster, role, group, isReady } of seen.machines)
      if (isReady) members.set(id, { id, name, cluster, role, group })
    return seen
  }

  function isAllowed(member: Member, now: number): boolean {
    const { endsAt = NO_END, unfinished = [] } = clusters.get(member.cluster) ?? {}
    const orders = [...running, ...unfinished.map((line) => ({ line, worked: true }))]
    return (
      endsAt <= now + ROUNDING_MS || orders.some(({ line, worked }) => ordersErasure(line, member, worked))
    )
  }

  function judge(): void {
    const seen = observe(user.account)
    const erased = [...members.values()].filter((one) => !isIntact(seen, one) && !isAllowed(one, seen.now))
    if (erased.length)
      violations.push([
        'a machine was erased without a chosen lifetime or an order',
        erased.map(({ name }) => name).join(', '),
      ])
    look()
  }

  /** A command that fails may have applied its end, so that counts from its start. Only a success surely extends the former one. */
  async function obey(line: CommandLine, before: Seen, work: () => Promise<Result>): Promise<Result> {
    const { cluster = '', options } = line
    const orders = (exists(before, cluster) && clusters.get(cluster)) || newOrders(line)
    const worked = [...members.values()].some((one) => one.cluster === cluster && one.role === 'server')
    const end = chosenEnd(line, orders, { now: before.now, isNew: !worked, earlierTtl })
    if (setsLifetime(line) && options['ttl'])
      earlierTtl = Math.min(earlierTtl, millisecondsOf(options['ttl']))
    clusters.set(cluster, {
      ...orders,
      endsAt: Math.min(orders.endsAt, end ?? NO_END),
      isProtected: orders.isProtected && options['protect'] !== 'false',
    })
    const command = { line, worked }
    running.add(command)
    const result = await work()
    judge()
    running.delete(command)
    clusters.set(
      cluster,
      ordersAfter(clusters.get(cluster) ?? orders, line, { end, exitCode: result.exitCode }),
    )
    return result
  }

  const run: Play['run'] = async (text, ...rest) => {
    const typed = parseLine(text)
    const line = { ...typed, options: { ...(typed.options['config'] && readConfig()), ...typed.options } }
    const before = look()
    const orders = exists(before, line.cluster ?? '') ? clusters.get(line.cluster ?? '') : undefined
    const isStranger = orders && isForeign(line, orders)
    if (line.cluster && !isStranger && !isDryRun({ line, operation: operationOf(line) }))
      return obey(line, before, () => user.run(text, ...rest))
    const result = await user.run(text, ...rest)
    judge()
    if (isStranger && (result.exitCode === 0 || result.calls.some(isChange)))
      violations.push(['a workflow has used another repository’s cluster', text])
    return result
  }

  const wait: Play['wait'] = async (duration) => {
    look()
    await user.wait(duration)
    judge()
  }

  /** Takes note of the command that has created a recorded cluster, some minutes ago. */
  function adopt(line: CommandLine): void {
    const now = user.time.now() - RECORDING_MS
    const endsAt = chosenEnd(line, newOrders(line), { now, isNew: true, earlierTtl }) ?? NO_END
    if (line.options['ttl']) earlierTtl = millisecondsOf(line.options['ttl'])
    clusters.set(line.cluster ?? '', { ...newOrders(line), endsAt })
  }

  return { run, wait, adopt, violations }
}
