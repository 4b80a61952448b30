import {
  milliseconds,
  nodes,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StateMachine,
  type StepResult,
} from "../../../protocols/core/index.ts";
import { raft } from "../../../protocols/raft/index.ts";
import { decide, send } from "../../scenarios/effects.ts";
import {
  answered,
  call,
  callAgain,
  callerAt,
  clientServer,
  isAwaited,
  type Call,
  type Caller,
  type ClientServer,
  type Front,
  type Reply,
} from "../client-server/index.ts";
import { withCall } from "../shared.ts";

const servers = 3;

/** The machines; their nodes come after the servers. */
export const machines = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba", "Malad"] as const;

const nodeCount = servers + machines.length;

/** Three servers that replicate a catalogue with Raft, and machines that monitor each other by gossip. */
export function consul(rules: HealthRules = untilFailed): Protocol<Consul> {
  return clientServer({
    servers,
    log: raft({ members: nodes(servers), service: catalogue }),
    front: serverFront(rules),
    tick: milliseconds(20),
    programs: { name: "Consul", initial: newAgent, step: agentStep },
  });
}

export interface HealthRules {
  /** Whether the catalogue should list a machine that has this gossip status. */
  readonly isHealthy: (status: Status) => boolean;
}

/** Keeps a suspected machine in the catalogue, because it may only be slow. */
export const untilFailed: HealthRules = { isHealthy: (status) => status !== "failed" };

/**
 * Servers listen to the gossip. The leader compares it with the catalogue and commits any differences to the
 * log (Consul documentation, *Anti-entropy* and *Gossip*).
 */
const serverFront = ({
  isHealthy,
}: HealthRules): Front<Beliefs, Catalogue, CatalogueCommand, Message, Decision> => ({
  initial: {},
  onMessage(beliefs, client, message, { service }) {
    if (message.kind === "find") {
      return {
        front: beliefs,
        send: [{ to: client, message: { kind: "instances", machines: healthyIn(service) } }],
      };
    }
    if (message.kind !== "ping") return { front: beliefs };
    const mergedBeliefs = merged(beliefs, message.beliefs, null);
    return { front: mergedBeliefs, send: [{ to: client, message: { kind: "ack", beliefs: mergedBeliefs } }] };
  },
  onChange: (beliefs, _, { service }) => ({
    front: beliefs,
    announce: { kind: "catalogue", healthy: healthyIn(service) },
  }),
  onTick(beliefs, { isLeader, service }) {
    const updates = Object.entries(beliefs).flatMap(([id, { status }]) => {
      const known = service[Number(id)];
      return known === undefined || known === isHealthy(status) ? [] : [[id, isHealthy(status)]];
    });
    const isBehind = isLeader && updates.length > 0;
    return {
      front: beliefs,
      command: isBehind ? { kind: "health", healthy: Object.fromEntries(updates) } : null,
    };
  },
});

const severity: Readonly<Record<Status, number>> = { alive: 0, suspect: 1, failed: 2 };

/**
 * Whether a belief overrides the known one: a higher incarnation wins, and within an incarnation the worse
 * status.
 */
export function isNews({ status, incarnation }: Belief, known: Belief | undefined): boolean {
  if (known === undefined || incarnation !== known.incarnation)
    return incarnation > (known?.incarnation ?? -1);
  return severity[status] > severity[known.status];
}

/**
 * Merges another member's beliefs into one's own. Serf's gossip follows SWIM (Das, Gupta and Motivala,
 * *SWIM*, 2002, section 4.2).
 *
 * @param self - This member, which refutes any suspicion of itself. Null for a listener that is not a member.
 */
function merged(mine: Beliefs, theirs: Beliefs, self: NodeId | null): Beliefs {
  const updates = Object.entries(theirs).filter(([member, belief]) => isNews(belief, mine[Number(member)]));
  if (updates.length === 0) return mine;
  const all: Beliefs = { ...mine, ...Object.fromEntries(updates) };
  const own = self === null ? undefined : all[self];
  if (self === null || own === undefined || own.status === "alive") return all;
  return { ...all, [self]: { status: "alive", incarnation: own.incarnation + 1 } };
}

type Result = StepResult<Agent, Effect<Programs>>;

/** The number of ping intervals after which an agent declares a suspected member failed. */
const suspicionIntervals = 6;

function newAgent(self: NodeId): Agent {
  const alive: Belief = { status: "alive", incarnation: 0 };
  const beliefs = Object.fromEntries(machines.map((_, index) => [servers + index, alive]));
  return { caller: callerAt(self % servers), beliefs, pinged: null, next: self, suspectFor: {} };
}

function agentStep(agent: Agent, input: Input<Programs>, { self, now }: Context): Result {
  const { caller } = agent;
  switch (input.kind) {
    case "start":
      return withCall(agent, call(caller, { kind: "register", machine: self }, now), pingTimer);
    case "request":
      if (input.request.find !== "stale") return withCall(agent, call(caller, { kind: "find" }, now));
      return { state: agent, effects: [send(caller.server, { kind: "find" })] };
    case "timer":
      return input.timer === "ping" ? ping(agent, self) : withCall(agent, callAgain(caller, servers));
    case "message":
      return onMessage(agent, input.from, input.message, self);
  }
}

/**
 * Marks the member that did not answer the previous ping as suspect, and pings the next. Unlike SWIM, it tries no indirect pings.
 */
function ping(agent: Agent, self: NodeId): Result {
  const { pinged, beliefs } = agent;
  const known = pinged === null ? undefined : beliefs[pinged];
  const isSilent = pinged !== null && known?.status === "alive";
  const suspicions: Beliefs = isSilent ? { [pinged]: { ...known, status: "suspect" } } : {};
  const suspects = Object.entries(beliefs).flatMap(([id, { status }]) =>
    status === "suspect" ? [Number(id)] : [],
  );
  const suspectFor = Object.fromEntries(suspects.map((id) => [id, (agent.suspectFor[id] ?? 0) + 1]));
  const failures = suspects
    .filter((id) => suspectFor[id]! > suspicionIntervals)
    .map((id) => [id, { ...beliefs[id]!, status: "failed" }] as const);
  const updates = { ...suspicions, ...Object.fromEntries(failures) };
  const { state, effects } = applyGossip({ ...agent, suspectFor }, updates, self);
  const next = (agent.next + 1) % nodeCount;
  const target = next === self ? (next + 1) % nodeCount : next;
  const probe = send(target, { kind: "ping", beliefs: state.beliefs });
  return { state: { ...state, next: target, pinged: target }, effects: [...effects, probe, pingTimer] };
}

function onMessage(agent: Agent, from: NodeId, message: Programs["message"], self: NodeId): Result {
  switch (message.kind) {
    case "ping": {
      const { state, effects } = applyGossip(agent, message.beliefs, self);
      return { state, effects: [...effects, send(from, { kind: "ack", beliefs: state.beliefs })] };
    }
    case "ack":
      return applyGossip(
        { ...agent, pinged: agent.pinged === from ? null : agent.pinged },
        message.beliefs,
        self,
      );
    case "instances": {
      const found = { kind: "found", mode: "stale", machines: message.machines } as const;
      return { state: agent, effects: [decide(found)] };
    }
    case "reply": {
      if (!isAwaited(agent.caller, message)) return { state: agent, effects: [] };
      const isRead = agent.caller.waiting?.kind === "find";
      const found = decide({ kind: "found", mode: "consistent", machines: message.result });
      return withCall(agent, answered(agent.caller), ...(isRead ? [found] : []));
    }
    default:
      return { state: agent, effects: [] };
  }
}

/** Merges updates into the agent's beliefs, and announces each change of status. */
function applyGossip(agent: Agent, updates: Beliefs, self: NodeId): Result {
  const beliefs = merged(agent.beliefs, updates, self);
  const changes = Object.entries(beliefs).flatMap(([id, { status }]) => {
    const about = Number(id);
    return agent.beliefs[about]?.status === status ? [] : [{ kind: "hears", about, status } as const];
  });
  return { state: { ...agent, beliefs }, effects: changes.map((decision) => decide(decision)) };
}

const pingTimer: Effect<Programs> = {
  kind: "set-timer",
  timer: "ping",
  after: { min: milliseconds(40), max: milliseconds(60) },
};

export type Message =
  | Call<CatalogueCommand>
  | Reply<readonly NodeId[]>
  /** A liveness probe, with the sender's beliefs piggybacked on it. */
  | { readonly kind: "ping"; readonly beliefs: Beliefs }
  | { readonly kind: "ack"; readonly beliefs: Beliefs }
  /** A stale read: any server answers from its own copy. */
  | { readonly kind: "find" }
  | { readonly kind: "instances"; readonly machines: readonly NodeId[] };

/** How to read the catalogue. */
export type ReadMode = "stale" | "consistent";

export type Decision =
  /** An agent has learned of a member's status by gossip. */
  | { readonly kind: "hears"; readonly about: NodeId; readonly status: Status }
  /** A server has applied a change to the catalogue. */
  | { readonly kind: "catalogue"; readonly healthy: readonly NodeId[] }
  | { readonly kind: "found"; readonly mode: ReadMode; readonly machines: readonly NodeId[] };

export interface Agent {
  readonly caller: Caller<CatalogueCommand>;
  readonly beliefs: Beliefs;
  /** The member whose acknowledgement is outstanding. */
  readonly pinged: NodeId | null;
  /** The round-robin position: the next ping goes to the node after this one. */
  readonly next: number;
  /** The number of ping intervals for which each member has been suspected. */
  readonly suspectFor: Readonly<Record<NodeId, number>>;
}

/** The machines around Consul's servers. Each of them runs an agent and one instance of the service. */
export interface Programs {
  readonly state: Agent;
  readonly message: Message;
  readonly request: { readonly find: ReadMode };
  readonly persisted: never;
  readonly timer: "ping" | "call";
  readonly decision: Decision;
}

export type Consul = ClientServer<Catalogue, Beliefs, Programs>;

/** What one member believes about another. */
export interface Belief {
  readonly status: Status;
  /** Only the member itself increments this, to refute a suspicion. */
  readonly incarnation: number;
}

export type Status = "alive" | "suspect" | "failed";

/** A belief about each member. Members' beliefs are only eventually consistent. */
export type Beliefs = Readonly<Record<NodeId, Belief>>;

/** Whether each machine's instance of the service is healthy. */
export type Catalogue = Readonly<Record<NodeId, boolean>>;

export type CatalogueCommand =
  | { readonly kind: "register"; readonly machine: NodeId }
  /** Health changes that the leader has learned of by gossip. */
  | { readonly kind: "health"; readonly healthy: Catalogue }
  /** A read that goes through the log. */
  | { readonly kind: "find" };

const catalogue: StateMachine<Catalogue, CatalogueCommand, readonly NodeId[]> = {
  name: "catalogue",
  initial: {},
  apply(state, command) {
    if (command.kind === "find") return { state, result: healthyIn(state) };
    const updates = command.kind === "register" ? { [command.machine]: true } : command.healthy;
    const next = { ...state, ...updates };
    return { state: next, result: healthyIn(next) };
  },
};

function healthyIn(state: Catalogue): readonly NodeId[] {
  return Object.entries(state).flatMap(([machine, isHealthy]) => (isHealthy ? [Number(machine)] : []));
}
