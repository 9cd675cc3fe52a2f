import type { AwsFault, Call } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'
import { createNewTags } from './new-tags.ts'
import { type Content, contentOf, TABLES, type Table } from './tables.ts'

/** "Retry for up to a minute" is AWS's advice for new resources (EC2 API, eventual consistency). */
const SPREADING_SECONDS = 60
// The minimum: calls run in real time, so on a busy machine there may be seconds between two calls.
const SHORTEST_SPREADING_SECONDS = 10

/** Simulates eventual consistency. Earlier states are recorded only while a fault may need them. */
export interface Consistency {
  /** Runs a call and records what it creates and changes. */
  record<T>(call: Call, work: () => Promise<T>): Promise<T>
  /** The "not found" error for a recently created resource of the call; undefined when there is none. */
  findUnknown(call: Call, input: Readonly<Record<string, unknown>>): AwsFault | undefined
  /** The state before the service's latest change; undefined when that was too long ago. */
  earlier(call: Call): World | undefined
  /** The state for evaluating policies, in which new resources have no tags yet. */
  policyView(): World
}

export function createConsistency(world: World): Consistency {
  const createdAt = new Map<string, number>()
  const before = new Map<Table['name'], { content: Content; at: number }>()
  const newTags = createNewTags(world)
  const seconds = Math.max(SPREADING_SECONDS / world.speed, SHORTEST_SPREADING_SECONDS)
  const isFresh = (at: number | undefined) => at !== undefined && world.clock.now() - at < seconds * 1000
  const note = (table: Table, content: Content) => {
    const at = world.clock.now()
    const now = contentOf(world, table)
    for (const key of now.keys()) if (!content.has(key)) createdAt.set(`${table.name} ${key}`, at)
    if (isChanged(content, now)) before.set(table.name, { content, at })
  }
  return {
    async record(call, work) {
      const { faults } = world
      const tables = faults.mayTrigger('not-found') || faults.mayTrigger('stale') ? tablesOf(call) : []
      const contents = tables.map((table) => contentOf(world, table))
      try {
        return await newTags.record(call, work)
      } finally {
        for (const [at, table] of tables.entries()) note(table, contents[at] ?? new Map())
      }
    },
    findUnknown(call, input) {
      if (!createdAt.size) return undefined
      for (const table of tablesOf(call)) {
        if (table.createOperations.includes(call.operation)) continue
        const id = namedIn(input, table).find((one) => isFresh(createdAt.get(`${table.name} ${one}`)))
        if (id !== undefined) return table.unknown?.(id)
      }
      return undefined
    },
    earlier(call) {
      if (!before.size) return undefined
      const known = tablesOf(call).flatMap(({ name }) => {
        const held = before.get(name)
        return held && isFresh(held.at) ? [[name, held.content]] : []
      })
      if (!known.length) return undefined
      const held = Object.fromEntries(known)
      return { ...world, ...held, network: { ...world.network, ...held } }
    },
    policyView: newTags.policyView,
  }
}

const tablesOf = ({ service }: Call): readonly Table[] => TABLES[service] ?? []

const namedIn = (input: Readonly<Record<string, unknown>>, { members }: Table): string[] =>
  members.flatMap((member) => input[member]).filter((one) => typeof one === 'string')

const isChanged = (content: Content, now: Content) =>
  content.size !== now.size || [...now].some(([key, value]) => content.get(key) !== value)
