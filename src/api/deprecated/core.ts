/** `Map.groupBy`, without the index as the callback's second argument. */
export function groupedBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, Item[]> {
  return Map.groupBy(items, (item) => keyOf(item));
}
