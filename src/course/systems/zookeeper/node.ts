import {
  broadcast,
  milliseconds,
  nodes,
  type Duration,
  type Effect,
  type NodeId,
  type Protocol,
  type StateMachine,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { zab } from "../../../protocols/zab/index.ts";
import { send, setTimer } from "../../scenarios/effects.ts";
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

export type Message = Call<ZnodeCommand> | Reply<ZnodeResult> | Question | Answer;

export type Question =
  /** A session heartbeat. */
  | { readonly kind: "ping" }
  | { readonly kind: "get-children"; readonly path: string }
  /** Reads the znode's version and sets a watch on it. */
  | { readonly kind: "watch"; readonly path: string };

export type Answer =
  | { readonly kind: "children"; readonly children: readonly string[] }
  /** A null version means that the znode does not exist. */
  | { readonly kind: "version"; readonly path: string; readonly version: number | null }
  /** A watch has fired. The event does not say what changed, and the watch will not fire again. */
  | { readonly kind: "event"; readonly path: string };

export interface Znode {
  /** For an ephemeral znode, the client whose session it belongs to. Null for a persistent one. */
  readonly owner: NodeId | null;
  readonly version: number;
}

export interface Znodes {
  /** The znodes, by path. */
  readonly tree: Readonly<Record<string, Znode>>;
  /** The sequence number for the next sequential znode. */
  readonly next: number;
}

export type ZnodeCommand =
  | {
      readonly kind: "create";
      /** For a sequential znode, the server appends a number to this path. */
      readonly path: string;
      readonly isSequential: boolean;
      readonly owner: NodeId | null;
    }
  /** Updates the znode's data, which increments its version. */
  | { readonly kind: "set"; readonly path: string }
  /** These clients' sessions have expired, so their ephemeral znodes are deleted. */
  | { readonly kind: "close"; readonly clients: readonly NodeId[] };

/** The path of the znode if one was created, and otherwise null. */
export type ZnodeResult = string | null;

/** ZooKeeper's data model, a tree of znodes (Hunt et al., 2010, section 2.1). */
export const znodes: StateMachine<Znodes, ZnodeCommand, ZnodeResult> = {
  name: "znodes",
  initial: { tree: {}, next: 0 },
  apply(state, command) {
    const { tree, next } = state;
    switch (command.kind) {
      case "create": {
        const { owner, isSequential } = command;
        const path = isSequential ? `${command.path}${next}` : command.path;
        if (tree[path] !== undefined) return { state, result: null };
        const after = { tree: { ...tree, [path]: { owner, version: 0 } }, next: next + Number(isSequential) };
        return { state: after, result: path };
      }
      case "set": {
        const node = tree[command.path];
        if (node === undefined) return { state, result: null };
        const changed = { ...node, version: node.version + 1 };
        return { state: { ...state, tree: { ...tree, [command.path]: changed } }, result: null };
      }
      case "close": {
        const { clients } = command;
        const stays = ({ owner }: Znode): boolean => owner === null || !clients.includes(owner);
        const rest = Object.entries(tree).filter(([, node]) => stays(node));
        return { state: { ...state, tree: Object.fromEntries(rest) }, result: null };
      }
    }
  },
};

function ownersIn({ tree }: Znodes): readonly NodeId[] {
  return [...new Set(Object.values(tree).flatMap(({ owner }) => owner ?? []))];
}

/** The sequential znodes with this path prefix, in ascending order. */
function sequenceOf({ tree }: Znodes, path: string): readonly string[] {
  const number = (full: string): number => Number(full.slice(path.length));
  return Object.keys(tree)
    .filter((full) => full.startsWith(path))
    .toSorted((a, b) => number(a) - number(b));
}

export const servers = 3;

/** The clients of ZooKeeper. */
export interface Clients extends ProtocolTypes {
  readonly message: Message;
  readonly persisted: never;
  readonly timer: "ping" | "call";
}

export type ZooKeeper<P extends Clients> = ClientServer<Znodes, Connections, P>;

/** Three servers that replicate the znodes with Zab. All other nodes are clients. */
export function ensemble<P extends Clients>(
  clients: Protocol<P>,
  rules: WatchRules = watchOnce,
): Protocol<ZooKeeper<P>> {
  return clientServer({
    servers,
    log: zab({ processes: servers, service: znodes }),
    front: serverFront(rules),
    tick: milliseconds(20),
    programs: clients,
  });
}

/** Each client is connected to one server, which gets all its requests. */
export const serverOf = (client: NodeId): NodeId => client % servers;

export const ask = (client: NodeId, message: Question) => send(serverOf(client), message);

const pingEvery: Duration = milliseconds(50);

/**
 * A real client pings its own server, which relays to the leader. For simplicity, this one pings every
 * server.
 */
export function ping(): readonly Exclude<Effect<Clients>, { readonly kind: "decide" }>[] {
  const pings = broadcast(nodes(servers), { kind: "ping" as const });
  return [...pings, setTimer("ping", pingEvery)];
}

/** A server's volatile state about its clients. */
export interface Connections {
  readonly leases: Leases;
  readonly watches: readonly Watch[];
}

interface Watch {
  readonly path: string;
  readonly client: NodeId;
}

export interface WatchRules {
  /** The watches that remain set after those in `fired` have fired. */
  readonly remaining: (watches: readonly Watch[], fired: readonly Watch[]) => readonly Watch[];
}

/** A watch fires once (section 2.1). */
export const watchOnce: WatchRules = {
  remaining: (watches, fired) => watches.filter((watch) => !fired.includes(watch)),
};

const sessionTimeout = milliseconds(200);

/** Each server serves reads and watches from its own copy, without going through the log (section 4.4). */
function serverFront({ remaining }: WatchRules): Front<Connections, Znodes, ZnodeCommand, Message> {
  return {
    initial: { leases: null, watches: [] },
    onMessage(front, client, message, server) {
      switch (message.kind) {
        case "ping":
          return { front: { ...front, leases: renewed(front.leases, client, sessionTimeout, server) } };
        case "get-children": {
          const children = sequenceOf(server.service, message.path);
          return { front, send: [{ to: client, message: { kind: "children", children } }] };
        }
        case "watch": {
          const { path } = message;
          const version = server.service.tree[path]?.version ?? null;
          return {
            front: { ...front, watches: [...front.watches, { path, client }] },
            send: [{ to: client, message: { kind: "version", path, version } }],
          };
        }
        default:
          return { front };
      }
    },
    onChange(front, before, { service }) {
      const fired = front.watches.filter(({ path }) => !isSame(before.tree[path], service.tree[path]));
      return {
        front: { ...front, watches: remaining(front.watches, fired) },
        send: fired.map(({ client, path }) => ({ to: client, message: { kind: "event", path } })),
      };
    },
    onTick(front, server) {
      const { leases, ended } = checked(front.leases, ownersIn(server.service), sessionTimeout, server);
      const command: ZnodeCommand | null = ended.length === 0 ? null : { kind: "close", clients: ended };
      return { front: { ...front, leases }, command };
    },
  };
}

const isSame = (a: Znode | undefined, b: Znode | undefined): boolean =>
  a?.version === b?.version && a?.owner === b?.owner;
