/** `Map.groupBy`, with a type which says that no group is empty. */
export const groupBy = <Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key) =>
  Map.groupBy(items, (item) => keyOf(item)) as Map<Key, [Item, ...Item[]]>
