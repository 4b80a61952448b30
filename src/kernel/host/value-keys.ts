import type { KeysAt } from "../service/member-access.ts";
import type { CellSupervisor } from "./cell-supervisor.ts";

/**
 * How long completion waits for the cell thread, in milliseconds. A cell that awaits lets the thread answer at once, but
 * one that computes does not. Between cells, the thread may be listing a large object or running a timer.
 */
const timeoutsMs = { running: 250, idle: 2_000 } as const;

/** Returns a function that asks the cell thread for the keys of a value. It finds none if the thread is busy. */
export function valueKeys(cells: CellSupervisor): KeysAt {
  let lastId = 0;
  const waiting = new Map<number, (keys: readonly string[]) => void>();
  cells.listen((event) => {
    if (event.kind === "keys") waiting.get(event.id)?.(event.keys);
  });
  return async (path, prefix) => {
    const id = (lastId += 1);
    const { promise, resolve } = Promise.withResolvers<readonly string[]>();
    waiting.set(id, resolve);
    const timer = setTimeout(resolve, cells.isRunning ? timeoutsMs.running : timeoutsMs.idle, []);
    cells.send({ kind: "keys", id, path, prefix });
    const keys = await promise;
    clearTimeout(timer);
    waiting.delete(id);
    return keys;
  };
}
