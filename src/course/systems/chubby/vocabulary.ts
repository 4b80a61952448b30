import type { Call, Caller, ClientServer, Leases, Reply } from "../client-server/index.ts";
import type { NodeId, StateMachine } from "../../../protocols/core/index.ts";

/** The protocol types of the nodes around a Chubby cell: its clients and the ledger. */
export interface Programs {
  readonly state: Office | Ledger;
  readonly message: Message;
  readonly request: { readonly kind: "pay"; readonly amount: number };
  readonly persisted: never;
  readonly timer: "keep-alive" | "call" | "poll" | "work";
  readonly decision: { readonly kind: "paid"; readonly amount: number };
}

export type Chubby = ClientServer<Locks, Leases, Programs>;

/**
 * A client that pays out of the fund: it acquires the lock, reads the balance, computes, and writes the new
 * balance.
 */
export interface Office {
  readonly kind: "office";
  readonly caller: Caller<LockCommand>;
  /** The payment that is not in the ledger yet. */
  readonly amount: number | null;
  readonly sequencer: Sequencer | null;
  /** The balance that it has read. */
  readonly balance: number | null;
}

/** A file server that stores a single number, the fund's balance. */
export interface Ledger {
  readonly kind: "ledger";
  readonly balance: number;
  /** The highest lock generation seen in any request. */
  readonly generation: number;
}

export type Message = Call<LockCommand> | Reply<LockResult> | KeepAlive | LedgerRequest | LedgerAnswer;

/**
 * Renews a client's session. The client does not know which server is the master, so it sends this to all of
 * them.
 */
export interface KeepAlive {
  readonly kind: "keep-alive";
}

/** A request to the ledger, which is not part of Chubby. It carries the sender's sequencer. */
export type LedgerRequest =
  | { readonly kind: "read"; readonly sequencer: Sequencer }
  | { readonly kind: "write"; readonly sequencer: Sequencer; readonly balance: number };

export type LedgerAnswer =
  | { readonly kind: "balance"; readonly balance: number }
  | { readonly kind: "written" }
  /** The ledger has already seen a later sequencer. */
  | { readonly kind: "refused" };

/**
 * Chubby's fencing token, which a client presents to prove that it holds a lock. The generation increases
 * each time the lock is acquired (Burrows, section 2.4).
 */
export interface Sequencer {
  readonly lock: string;
  readonly generation: number;
}

export type LockCommand =
  | { readonly kind: "acquire"; readonly lock: string; readonly client: NodeId }
  | ({ readonly kind: "release" } & Sequencer)
  /** These clients' sessions have expired, so they lose their locks. */
  | { readonly kind: "expire"; readonly clients: readonly NodeId[] };

/** The sequencer if a lock was acquired, and otherwise null. */
export type LockResult = Sequencer | null;

/** For each lock name, its holder and the number of times that it has been acquired. */
export type Locks = Readonly<Record<string, { readonly holder: NodeId | null; readonly generation: number }>>;

export const lockService: StateMachine<Locks, LockCommand, LockResult> = {
  name: "locks",
  initial: {},
  apply(locks, command) {
    switch (command.kind) {
      case "acquire": {
        const { lock, client } = command;
        const { holder, generation } = locks[lock] ?? { holder: null, generation: 0 };
        if (holder !== null) return { state: locks, result: null };
        const next = { holder: client, generation: generation + 1 };
        return { state: { ...locks, [lock]: next }, result: { lock, generation: next.generation } };
      }
      case "release": {
        const { lock, generation } = command;
        // A delayed release must not take the lock away from its next holder.
        if (locks[lock]?.generation !== generation) return { state: locks, result: null };
        return { state: { ...locks, [lock]: { holder: null, generation } }, result: null };
      }
      case "expire":
        return { state: releaseLocksOf(locks, command.clients), result: null };
    }
  },
};

function releaseLocksOf(locks: Locks, clients: readonly NodeId[]): Locks {
  const hasExpired = (holder: NodeId | null): boolean => holder !== null && clients.includes(holder);
  return Object.fromEntries(
    Object.entries(locks).map(([name, lock]) => [
      name,
      hasExpired(lock.holder) ? { ...lock, holder: null } : lock,
    ]),
  );
}

export function holdersIn(locks: Locks): readonly NodeId[] {
  return [...new Set(Object.values(locks).flatMap(({ holder }) => holder ?? []))];
}
