/** Sorts ids, so that every run sees the same order: AWS returns resources in any order. */
export const sortIds = (ids: readonly (string | undefined)[]): string[] =>
  ids.flatMap((id) => id ?? []).toSorted()
