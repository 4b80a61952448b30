import {
  emptyArray,
  itemAt,
  itemsFrom,
  withItem,
  withoutItem,
  type Sessions,
  type SparseArray,
} from "../core/index.ts";
import type { SealedRequest } from "./blocks.ts";

/** The mempool: the latest unexecuted request of each client, oldest first. */
export interface Pool<C = unknown> {
  readonly commands: SparseArray<SealedRequest<C>>;
  /** The index in `commands` of each client's request. */
  readonly places: SparseArray<number>;
  readonly end: number;
}

export const emptyPool: Pool<never> = { commands: emptyArray, places: emptyArray, end: 0 };

export const isEmpty = ({ commands }: Pool): boolean => commands.root === null;

export const pooled = ({ commands }: Pool): readonly SealedRequest[] =>
  itemsFrom(commands).map(({ item }) => item);

/**
 * Adds a request, unless it has been executed or its client has sent a later one. If the client has retried it at another
 * node, that node becomes its proxy.
 */
export function withCommand(pool: Pool, command: SealedRequest, sessions: Sessions): Pool {
  const { client, sequence } = command;
  if ((itemAt(sessions, client)?.sequence ?? -1) >= sequence) return pool;
  const index = itemAt(pool.places, client);
  const known = index === null ? null : itemAt(pool.commands, index);
  if (known !== null && (known.sequence > sequence || known.seal === command.seal)) return pool;
  if (known?.sequence === sequence) return { ...pool, commands: withItem(pool.commands, index!, command) };
  const { commands, places, end } = index === null ? pool : without(pool, client, index);
  return {
    commands: withItem(commands, end, command),
    places: withItem(places, client, end),
    end: end + 1,
  };
}

/** The client's request, if the pool has one. */
export function requestOf({ commands, places }: Pool, client: number): SealedRequest | null {
  const index = itemAt(places, client);
  return index === null ? null : itemAt(commands, index);
}

/** For each client of these commands, removes its request from the pool if the sessions show that it has been executed. */
export function withoutExecuted(pool: Pool, commands: readonly SealedRequest[], sessions: Sessions): Pool {
  let rest = pool;
  for (const { client } of commands) {
    const index = itemAt(rest.places, client);
    const session = itemAt(sessions, client);
    if (index === null || session === null) continue;
    if (itemAt(rest.commands, index)!.sequence <= session.sequence) rest = without(rest, client, index);
  }
  return rest;
}

/** Removes a client's request. An emptied pool becomes `emptyPool`, so that all empty pools are equal as data. */
function without({ commands, places, end }: Pool, client: number, index: number): Pool {
  const rest = withoutItem(commands, index);
  return rest.root === null ? emptyPool : { commands: rest, places: withoutItem(places, client), end };
}
