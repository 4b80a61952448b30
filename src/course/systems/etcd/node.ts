import {
  milliseconds,
  nodes,
  type Duration,
  type Effect,
  type NodeId,
  type Protocol,
  type StateMachine,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { raft } from "../../../protocols/raft/index.ts";
import { send } from "../../scenarios/effects.ts";
import {
  checked,
  clientServer,
  renewed,
  type Call,
  type ClientServer,
  type Front,
  type Leases,
  type Reply,
} from "../client-server/index.ts";

export type Message = Call<StoreCommand> | Reply<StoreResult> | Question | Answer;

export type Question =
  /** Renews the client's lease. */
  | { readonly kind: "keep-alive" }
  /** A serializable read, in etcd's sense: the member answers from its own copy, which may be stale. */
  | { readonly kind: "list" }
  /** Subscribes to all changes after this revision, including those that have already happened. */
  | { readonly kind: "watch"; readonly after: number };

export type Answer =
  | { readonly kind: "entries"; readonly entries: Store["entries"] }
  | { readonly kind: "changes"; readonly changes: readonly Change[] };

export interface Entry {
  readonly value: string;
  /** The store's revision when this key was last modified. */
  readonly revision: number;
  /** The client whose lease the key is attached to. The key is deleted when that lease expires. */
  readonly lease: NodeId | null;
}

export interface Store {
  /** Incremented by every change. */
  readonly revision: number;
  readonly entries: Readonly<Record<string, Entry>>;
  /** Every change, in order. Real etcd compacts old ones from time to time. */
  readonly history: readonly Change[];
}

/** One change to a key. A null `entry` means that the key was deleted. */
export interface Change {
  readonly revision: number;
  readonly key: string;
  readonly entry: Entry | null;
}

export type StoreCommand =
  | {
      readonly kind: "put";
      readonly key: string;
      /** Null deletes the key. */
      readonly value: string | null;
      /**
       * Compare-and-swap: write only if the key was last modified at this revision, where 0 means that it
       * does not exist. Null writes unconditionally.
       */
      readonly ifRevision: number | null;
      readonly lease: NodeId | null;
    }
  /** Deletes the keys attached to these expired leases. */
  | { readonly kind: "revoke"; readonly leases: readonly NodeId[] };

export interface StoreResult {
  readonly isDone: boolean;
  readonly revision: number;
}

/**
 * The etcd key-value store, which gives each change a revision (etcd documentation, *Data model* and *API*).
 */
export const store: StateMachine<Store, StoreCommand, StoreResult> = {
  name: "keys and values",
  initial: { revision: 0, entries: {}, history: [] },
  apply(state, command) {
    if (command.kind === "revoke") {
      const { leases } = command;
      const expired = Object.entries(state.entries).filter(
        ([, { lease }]) => lease !== null && leases.includes(lease),
      );
      const next = expired.reduce((store, [key]) => applyChange(store, key, null), state);
      return { state: next, result: { isDone: true, revision: next.revision } };
    }
    const { key, value, ifRevision, lease } = command;
    const current = state.entries[key]?.revision ?? 0;
    if (ifRevision !== null && ifRevision !== current) {
      return { state, result: { isDone: false, revision: state.revision } };
    }
    const next = applyChange(state, key, value === null ? null : { value, lease });
    return { state: next, result: { isDone: true, revision: next.revision } };
  },
};

function applyChange(
  { revision: last, entries, history }: Store,
  key: string,
  content: Omit<Entry, "revision"> | null,
): Store {
  const revision = last + 1;
  const entry = content && { ...content, revision };
  return {
    revision,
    entries: withEntry(entries, key, entry),
    history: [...history, { revision, key, entry }],
  };
}

export function withEntry(entries: Store["entries"], key: string, entry: Entry | null): Store["entries"] {
  if (entry !== null) return { ...entries, [key]: entry };
  return Object.fromEntries(Object.entries(entries).filter(([other]) => other !== key));
}

export const members = 3;

/** A member's volatile state about its clients. */
export interface Clients {
  readonly leases: Leases;
  /** The clients that are notified of each new change. */
  readonly watchers: readonly NodeId[];
}

/**
 * The protocol types of etcd's clients. In real Kubernetes only the API server talks to etcd, on behalf of all other programs.
 */
export interface Programs extends ProtocolTypes {
  readonly message: Message;
  readonly persisted: never;
  readonly timer: "watch" | "call";
}

export type Etcd<P extends Programs> = ClientServer<Store, Clients, P>;

const lease = milliseconds(250);

const front: Front<Clients, Store, StoreCommand, Message> = {
  initial: { leases: null, watchers: [] },
  onMessage(clients, client, message, server) {
    switch (message.kind) {
      case "keep-alive":
        return { front: { ...clients, leases: renewed(clients.leases, client, lease, server) } };
      case "list": {
        const { entries } = server.service;
        return { front: clients, send: [{ to: client, message: { kind: "entries", entries } }] };
      }
      case "watch": {
        const changes = server.service.history.slice(message.after);
        const watchers = clients.watchers.includes(client) ? clients.watchers : [...clients.watchers, client];
        return {
          front: { ...clients, watchers },
          send: [{ to: client, message: { kind: "changes", changes } }],
        };
      }
      default:
        return { front: clients };
    }
  },
  onChange(clients, before, { service }) {
    const message: Message = { kind: "changes", changes: service.history.slice(before.revision) };
    return { front: clients, send: clients.watchers.map((to) => ({ to, message })) };
  },
  onTick(clients, server) {
    const holders = Object.values(server.service.entries).flatMap((entry) => entry.lease ?? []);
    const { leases, ended } = checked(clients.leases, holders, lease, server);
    const command: StoreCommand | null = ended.length === 0 ? null : { kind: "revoke", leases: ended };
    return { front: { ...clients, leases }, command };
  },
};

/** Three etcd members that replicate the store with Raft. All other nodes run `programs`. */
export function etcd<P extends Programs>(programs: Protocol<P>): Protocol<Etcd<P>> {
  return clientServer({
    servers: members,
    log: raft({ members: nodes(members), service: store }),
    front,
    tick: milliseconds(20),
    programs,
  });
}

/** How often a program renews its watch. The reply doubles as a sign that the member is up. */
export const watchEvery: Duration = milliseconds(100);

type Step = Exclude<Effect<Programs>, { readonly kind: "decide" }>;

export function ask(member: NodeId, message: Question): Step {
  return send(member, message);
}

/** Renews this client's lease. It is sent to every member, so that it reaches the leader. */
export const keepAlive: readonly Step[] = nodes(members).map((member) => ask(member, { kind: "keep-alive" }));
