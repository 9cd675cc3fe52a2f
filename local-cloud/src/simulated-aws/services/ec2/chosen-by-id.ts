import { AwsFault } from '../../wire/service.ts'

/** Selects records by id; all without ids. @throws AwsFault for a missing id */
export function chosenById<Item extends { id: string }>(
  items: readonly Item[],
  ids: readonly string[] | undefined,
  kind: string,
  code: string,
): readonly Item[] {
  const missing = ids?.find((id) => !items.some((item) => item.id === id))
  if (missing !== undefined) throw new AwsFault(code, `The ${kind} ID '${missing}' does not exist`)
  return ids?.length ? items.filter(({ id }) => ids.includes(id)) : items
}
