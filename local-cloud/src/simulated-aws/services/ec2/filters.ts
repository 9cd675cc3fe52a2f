import type { Filter } from '@aws-sdk/client-ec2'
import { AwsFault } from '../../wire/service.ts'
import type { World } from '../../world/world.ts'

/** Filter name → function that returns a record's values. */
export type FilterTable<Item> = Readonly<Record<string, (item: Item) => readonly (string | undefined)[]>>

/**
 * Selects the records that match every filter. The values of one filter are alternatives, `*` and `?` are wildcards.
 * `tag:KEY` and `tag-key` work for all resources with an id.
 * @throws AwsFault InvalidParameterValue for an unsupported filter, FilterLimitExceeded
 */
export function applyFilters<Item extends { id: string }>(
  world: World,
  items: Iterable<Item>,
  filters: readonly Filter[] | undefined,
  table: FilterTable<Item>,
): Item[] {
  // The model has no such limit (gjbae1212/gossm, issue 31).
  if ((filters ?? []).flatMap(({ Values = [] }) => Values).length > 200)
    throw new AwsFault(
      'FilterLimitExceeded',
      'The maximum number of filter values specified on a single call is 200',
    )
  const tests = (filters ?? []).map((filter) => testOf(world, filter, table))
  return [...items].filter((item) => tests.every((test) => test(item)))
}

function testOf<Item extends { id: string }>(
  world: World,
  { Name, Values }: Filter,
  table: FilterTable<Item>,
) {
  const valuesOf = readerOf(world, Name ?? '', table)
  const patterns = (Values ?? []).map(toPattern)
  return (item: Item) =>
    valuesOf(item).some((value) => value !== undefined && patterns.some((pattern) => pattern.test(value)))
}

function readerOf<Item extends { id: string }>(
  world: World,
  name: string,
  table: FilterTable<Item>,
): (item: Item) => readonly (string | undefined)[] {
  const tagsOf = ({ id }: Item) => world.tags.get(id) ?? {}
  if (name.startsWith('tag:')) return (item) => [tagsOf(item)[name.slice(4)]]
  if (name === 'tag-key') return (item) => Object.keys(tagsOf(item))
  const reader = Object.hasOwn(table, name) ? table[name] : undefined
  if (!reader) throw new AwsFault('InvalidParameterValue', `The filter '${name}' is invalid`)
  return reader
}

const WILDCARDS: Readonly<Record<string, string>> = { '*': '.*', '?': '.' }

/** A backslash makes a wildcard or another backslash literal (EC2 user guide, "Find your Amazon EC2 resources"). */
function toPattern(value: string): RegExp {
  const source = value.replace(
    /\\[\\*?]|[*?.+^${}()|[\]\\]/g,
    (found) => WILDCARDS[found] ?? `\\${found.at(-1)}`,
  )
  return new RegExp(`^${source}$`, 's')
}
