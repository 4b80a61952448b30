import {
  broadcast,
  majoritySize,
  nodes,
  unchanged,
  withNode,
  type NodeId,
  type NodeSet,
  type Property,
  type Protocol,
  type Transition,
} from "../../../../protocols/core/index.ts";
import { logAgreement } from "../../../../protocols/properties/index.ts";
import { decide, send } from "../../../../course/scenarios/effects.ts";

/** Whether a leader may commit, given how many followers have acknowledged, and how many followers there are. */
export type MayCommit = (acks: number, followers: number) => boolean;

/** A leader, node 0, proposes one transaction to its followers. */
export interface Broadcast {
  readonly state: { readonly acks: NodeSet; readonly isCommitted: boolean };
  readonly message: { readonly kind: "propose" | "ack" };
  readonly request: { readonly kind: "write" };
  readonly persisted: never;
  readonly timer: never;
  readonly decision: "committed";
}

export function broadcasting(servers: number, mayCommit: MayCommit): Protocol<Broadcast> {
  const followers = nodes(servers).slice(1);
  return {
    name: "a leader that counts acknowledgements",
    initial: () => ({ acks: [], isCommitted: false }),
    step(state, input) {
      if (input.kind === "request")
        return { state, effects: broadcast(followers, { kind: "propose" as const }) };
      if (input.kind !== "message" || state.isCommitted) return unchanged(state);
      if (input.message.kind === "propose") {
        return { state, effects: [send(input.from, { kind: "ack" })] };
      }
      const acks = withNode(state.acks, input.from);
      const isCommitted = mayCommit(acks.length, followers.length);
      return { state: { acks, isCommitted }, effects: isCommitted ? [decide("committed")] : [] };
    },
  };
}

/**
 * Gives the ballot and slot in which a leader proposes its value number `index`. If there is no slot, learners append the value
 * to their logs in the order in which they learn it.
 */
export type Numbering = (ballot: number, index: number) => Numbered;

export interface Numbered {
  readonly ballot: number;
  readonly slot?: number;
}

/** A leader that has completed phase 1 and proposes several values. */
export interface Sequence {
  readonly state: {
    readonly promised: number;
    readonly votes: readonly { readonly sent: Sent; readonly voters: NodeSet }[];
    /** The number of values in this node's log. */
    readonly length: number;
  };
  readonly message: Sent & { readonly kind: "accept" | "accepted" };
  readonly request: { readonly kind: "propose"; readonly values: readonly string[] };
  readonly persisted: never;
  readonly timer: never;
  readonly decision: { readonly slot: number; readonly value: string };
}

interface Sent extends Numbered {
  readonly value: string;
}

type State = Sequence["state"];

/**
 * Every node is an acceptor, and the first two are also learners that keep a log. The node that receives the
 * request leads ballot 1, which all acceptors have already promised.
 */
export function sequence(nodeCount: number, numbering: Numbering): Protocol<Sequence> {
  const acceptors = nodes(nodeCount);
  const learners = acceptors.slice(0, 2);
  return {
    name: "a leader with several values",
    initial: () => ({ promised: 1, votes: [], length: 0 }),
    step(state, input) {
      if (input.kind === "request") {
        const sent = input.request.values.map((value, index) => ({ ...numbering(1, index), value }));
        return {
          state,
          effects: sent.flatMap((item) => broadcast(acceptors, { kind: "accept" as const, ...item })),
        };
      }
      if (input.kind !== "message") return unchanged(state);
      const { kind, ...sent } = input.message;
      if (kind === "accepted") return countVote(state, input.from, sent, nodeCount);
      if (sent.ballot < state.promised) return unchanged(state);
      return {
        state: { ...state, promised: sent.ballot },
        effects: broadcast(learners, { kind: "accepted" as const, ...sent }),
      };
    },
  };
}

/** Counts a vote, and appends the value to the log once a majority has accepted it. */
function countVote(state: State, from: NodeId, sent: Sent, nodeCount: number): Transition<Sequence> {
  const before = state.votes.find((votes) => votes.sent.value === sent.value);
  const voters = withNode(before?.voters ?? [], from);
  if (voters === before?.voters) return unchanged(state);
  const votes = [...state.votes.filter((item) => item !== before), { sent, voters }].sort((a, b) =>
    a.sent.value < b.sent.value ? -1 : 1,
  );
  if (voters.length !== majoritySize(nodeCount)) return { state: { ...state, votes }, effects: [] };
  return {
    state: { ...state, votes, length: state.length + 1 },
    effects: [decide({ slot: sent.slot ?? state.length, value: sent.value })],
  };
}

/** No two nodes have different values in the same slot. */
export const sameLogs: Property<Sequence> = logAgreement<Sequence>(({ slot, value }) => ({
  kind: "applied",
  slot,
  entry: value,
  executed: [],
}));
