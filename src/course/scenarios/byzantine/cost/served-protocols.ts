import { byzantineGroup, type Authentication } from "../../../../protocols/byzantine/index.ts";
import {
  majority,
  nodes,
  seconds,
  unchanged,
  type Duration,
  type Effect,
  type Execute,
  type Input,
  type NodeId,
  type Protocol,
  type Time,
  type Transition,
  type ProtocolTypes,
} from "../../../../protocols/core/index.ts";
import { hotStuff, sessionsOf, type HotStuff } from "../../../../protocols/hotstuff/index.ts";
import { multiPaxos, type MultiPaxos } from "../../../../protocols/multi-paxos/index.ts";
import { pbft, sessionsOf as pbftSessionsOf, type Pbft } from "../../../../protocols/pbft/index.ts";
import type { Scheduled, TraceEvent } from "../../../../engine/sim/index.ts";
import { decide, send } from "../../effects.ts";
import { counter } from "../../monitoring/clients.ts";
import { outage, submit } from "../../schedule.ts";
import { SignatureMeter } from "./signature-costs.ts";

/** A replicated counter whose clients run on a node that is not a replica. */
export interface ServedProtocol<V extends ProtocolTypes> {
  readonly name: string;
  readonly tolerates: "crashes" | "lies";
  /** The number of replicas needed to tolerate f faults. */
  readonly replicasFor: (f: number) => number;
  readonly protocol: (replicas: number, options: ServedOptions) => Protocol<V>;
  readonly answered: (decision: V["decision"]) => Answer | null;
  /** Faults scheduled before the first request in order to make a known node the leader. */
  readonly opening: (replicas: number) => readonly Scheduled<V>[];
}

export interface ServedOptions {
  readonly authentication: Authentication;
  /** The leader timeout. It must be long enough that a busy leader is not suspected. */
  readonly patience: Duration;
  /** The maximum number of commands in a slot, a batch or a block. */
  readonly batch: number;
}

export interface Answer {
  readonly client: number;
  readonly sequence: number;
}

/**
 * The maximum number of slots or batches in flight. HotStuff needs no such limit: its blocks form a chain.
 */
const window = 16;

/**
 * Sets up the replicas plus one extra node that hosts the clients, with a meter that counts all signatures.
 */
export function servedGroup<V extends ProtocolTypes>(
  served: ServedProtocol<V>,
  replicas: number,
  options: Omit<ServedOptions, "authentication">,
) {
  const meter = new SignatureMeter();
  const protocol = served.protocol(replicas, { ...options, authentication: meter.authentication });
  return {
    meter,
    setup: { protocol: meter.watching(protocol), nodes: replicas + 1, trace: "off" as const },
    ask: (at: Time, client: number, sequence = 0): Scheduled<V> =>
      submit(replicas, { kind: "execute", client, sequence, command: 1 }, at),
    /** The answer that this event delivers to a client, if any. */
    answerIn: (event: TraceEvent<V>): Answer | null =>
      event.kind === "decide" && event.node === replicas ? served.answered(event.decision) : null,
  };
}

/** The time of the first request. A leader has been elected by then. */
export const opening = seconds(2);

export const servedPaxos: ServedProtocol<ServedPaxos> = {
  name: "Multi-Paxos",
  tolerates: "crashes",
  replicasFor: (f) => 2 * f + 1,
  protocol: paxosWithClients,
  answered: (decision) => (decision.kind === "answered" ? decision : null),
  opening: (replicas) =>
    nodes(replicas)
      .slice(leader + 1)
      .flatMap((node) => outage(node, 0, seconds(0.5))),
};

export const servedPbft: ServedProtocol<Pbft<number, number, number>> = {
  name: "PBFT",
  tolerates: "lies",
  replicasFor: (f) => 3 * f + 1,
  protocol: (replicas, { authentication, patience, batch }) =>
    pbft({
      group: byzantineGroup(replicas),
      service: counter,
      batchSize: batch,
      window,
      authentication,
      // Nothing is lost here, so retries would only add messages.
      timing: { patience, retry: patience, status: 10 * patience },
    }),
  answered: pbftSessionsOf<number, number, number>().answered,
  opening: () => [],
};

export const servedHotStuff = createServedHotStuff("HotStuff", "leader");

/** HotStuff with votes sent straight to the next leader, which saves one message delay per view. */
export const servedQuickHotStuff = createServedHotStuff("HotStuff, votes to the next leader", "next leader");

function createServedHotStuff(
  name: string,
  votesTo: "leader" | "next leader",
): ServedProtocol<HotStuff<number, number, number>> {
  return {
    name,
    tolerates: "lies",
    replicasFor: (f) => 3 * f + 1,
    protocol: (replicas, { authentication, patience, batch }) =>
      hotStuff({
        group: byzantineGroup(replicas),
        service: counter,
        batch,
        authentication,
        votesTo,
        timing: { timeout: patience, retry: patience },
      }),
    answered: sessionsOf<number, number>().answered,
    opening: () => [],
  };
}

type CounterPaxos = MultiPaxos<number, number, number>;

/** Messages between a client and the leader. PBFT and HotStuff have such messages of their own. */
type ClientMessage =
  | { readonly kind: "ask"; readonly command: Execute<number> }
  | { readonly kind: "answer"; readonly client: number; readonly sequence: number; readonly result: number };

type ServedPaxos = Omit<CounterPaxos, "message"> & {
  readonly message: CounterPaxos["message"] | ClientMessage;
};

/** Node 0 becomes leader: the others start after it, and their election timers are too long to compete. */
const leader: NodeId = 0;

/**
 * Multi-Paxos with its clients on a separate node, numbered after the last replica, so that client messages
 * cost the same as in PBFT and HotStuff.
 */
function paxosWithClients(replicas: number, { batch }: ServedOptions): Protocol<ServedPaxos> {
  const inner = multiPaxos({
    quorums: majority(nodes(replicas)),
    service: counter,
    batch: { size: batch, delay: 0 },
    window,
    isSticky: false,
    timing: { heartbeat: seconds(0.05), patience: seconds(1), spread: 0, retry: seconds(1) },
  });
  return {
    name: inner.name,
    initial: (self) => inner.initial(self),
    step(state, input, context) {
      if (context.self === replicas) return stepClientNode(state, input);
      const { state: next, effects } = inner.step(state, toReplicaInput(input), context);
      return { state: next, effects: effects.map((effect) => sendAnswer(effect, replicas)) };
    },
  };
}

function stepClientNode(state: CounterPaxos["state"], input: Input<ServedPaxos>): Transition<ServedPaxos> {
  if (input.kind === "request" && input.request.kind === "execute") {
    return { state, effects: [send(leader, { kind: "ask", command: input.request })] };
  }
  if (input.kind !== "message" || input.message.kind !== "answer") return unchanged(state);
  return { state, effects: [decide({ ...input.message, kind: "answered" })] };
}

function toReplicaInput(input: Input<ServedPaxos>): Input<CounterPaxos> {
  if (input.kind !== "message") return input;
  const { from, message } = input;
  if (message.kind === "ask") return { kind: "request", request: message.command };
  if (message.kind === "answer") throw new Error("A replica received an answer.");
  return { kind: "message", from, message };
}

function sendAnswer(effect: Effect<CounterPaxos>, clientNode: NodeId): Effect<ServedPaxos> {
  if (effect.kind !== "decide" || effect.decision.kind !== "answered") return effect;
  const { client, sequence, result } = effect.decision;
  return send(clientNode, { kind: "answer", client, sequence, result });
}
