import type { Item } from "./frame.ts";
import type { StageLayout } from "./layout.ts";

/** The place of each item in its node's tray, by key. An item for which there is no room has none. */
export type Places = ReadonlyMap<string, number>;

/** When a tray is full, an item takes the place of a less important one. */
function importanceOf({ status, isOffered, delay, emphasis }: Item): number {
  if (isOffered && status !== "stale") return 3;
  if (emphasis || (delay === 0 && status === "past")) return 2;
  if (status === "stale" || status === "past") return 0;
  return status === "waiting" || delay ? 1 : 2;
}

/**
 * Invariant: an item keeps its place for as long as it is shown, so that no target moves under the finger. The copies of a
 * broadcast share a column if they can, and preferably have it to themselves, which keeps their wire clear.
 */
export function placeItems(
  items: readonly Item[],
  { rows, isNarrow }: StageLayout,
  previous: Places,
): Places {
  const trays = new Map(
    [...rows].map(([lane, row]) => [lane, Array.from<Item | undefined>({ length: row.columns * row.lines })]),
  );
  const added: Item[] = [];
  for (const item of items) {
    const tray = trays.get(item.lane);
    const place = previous.get(item.key) ?? Infinity;
    if (tray && place < tray.length && !tray[place]) tray[place] = item;
    else if (tray) added.push(item);
  }
  const byImportance = added.toSorted((a, b) => importanceOf(b) - importanceOf(a));
  for (const [group, copies] of Map.groupBy(byImportance, (item) => item.group)) {
    const free = [...trays.get(copies[0]!.lane)!.keys()].filter((place) =>
      copies.every(({ lane }) => place < trays.get(lane)!.length && !trays.get(lane)![place]),
    );
    const isClear = (place: number): boolean =>
      [...trays.values()].every((tray) => tray[place]?.status !== "waiting" || tray[place].group === group);
    const shared = (isNarrow || copies[0]!.status !== "waiting" ? undefined : free.find(isClear)) ?? free[0];
    for (const item of copies) {
      const tray = trays.get(item.lane)!;
      const ranks = tray.map((other) => (other ? importanceOf(other) : -1));
      const place = shared !== undefined && !tray[shared] ? shared : ranks.indexOf(Math.min(...ranks));
      if (ranks[place]! < importanceOf(item)) tray[place] = item;
    }
  }
  return new Map(
    [...trays.values()].flatMap((tray) => tray.flatMap((item, place) => (item ? [[item.key, place]] : []))),
  );
}
