import { committee, family, type Family } from "../core/family.ts";
import {
  nodes,
  type Effect,
  type NodeId,
  type Picture,
  type Property,
  type Protocol,
} from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { logModel, reduced, type CommonBounds } from "../properties/log/model.ts";
import {
  payments,
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../services/index.ts";
import type { Timeouts } from "../single-decree/duel-model.ts";
import { electionSafety } from "./safety/index.ts";
import { lastIndex } from "./log.ts";
import { logEventIn } from "./observers.ts";
import { raft } from "./node.ts";
import { raftPhrases } from "./phrases.ts";
import { electionPicture } from "./picture.ts";
import type { Raft, Role, ServerState } from "./vocabulary.ts";

/** Three servers replicate a ledger. Each leader begins with a no-op, and the first leader also receives a command. */
export const raftFamily = family({
  name: "raft",
  title: "Raft: three servers replicate a ledger",
  knobs: [
    { name: "slots", meaning: "maximum length of the log", byDefault: 2, min: 1, max: 3 },
    { name: "proposers", meaning: "servers that take turns as candidate", byDefault: 2, min: 1, max: 3 },
    { name: "ballots", meaning: "number of terms", byDefault: 2, min: 1, max: 6 },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 1, min: 0, max: 3 },
  ],
  model({ slots, proposers, ballots, crashes }) {
    const protocol = raft({
      members: nodes(3),
      service: wardLedger,
      batchSize: 1,
      window: 1,
      isSticky: false,
      tellsCommit: false,
    });
    const model = raftModel({
      protocol,
      nodes: committee.slice(0, 3),
      entries: slots,
      asked: slots === 1 ? [] : [{ node: 0, command: payments[0]! }],
      candidates: nodes(ballots).map((index) => [index % proposers]),
      crashes,
    });
    return { ...model, phrases: raftPhrases };
  },
});

/** The election models have no log, so they cannot use the state card, which shows one. */
const { card: _, ...electionPhrases } = raftPhrases;

const election = (name: string, title: string, timeouts: Timeouts): Family =>
  family({
    name,
    title,
    knobs: [
      { name: "nodes", meaning: "servers", byDefault: 3, min: 2, max: 5 },
      {
        name: "ballots",
        meaning: "maximum difference between the servers' terms",
        byDefault: 2,
        min: 1,
        max: 5,
      },
    ],
    model: ({ nodes: servers, ballots: terms }) => ({
      ...electionModel({ timeouts, servers, terms }),
      phrases: electionPhrases,
    }),
  });

/** Split votes can prevent an election from ever finishing, unless the timeouts are long enough. */
export const electionFamilies = [
  election("election", "Raft's leader election with timeouts that are too short", "too short"),
  election("patient-election", "Raft's leader election with timeouts that are long enough", "long enough"),
] as const;

/** Limits the log length and the number of terms, so that a search can cover every order of events. */
export interface RaftBounds<S, C, R> extends CommonBounds<C> {
  /** The servers that may be candidates in each term, starting with term 1. */
  readonly candidates: readonly (readonly NodeId[])[];
  /**
   * To keep the search exhaustive, use one entry per message, no leader stickiness and no immediate commit announcements.
   */
  readonly protocol: Protocol<Raft<S, C, R>>;
  /** The maximum length of the log, including the no-op at the start of each term. */
  readonly entries: number;
  /** Properties to check in addition to Election Safety and those of every replicated log. */
  readonly properties?: readonly Property<Raft<S, C, R>>[];
}

/**
 * A model of Raft within the given bounds. It omits heartbeats, forwarded commands and retransmissions, which hides
 * no safety violation because any message may be delayed forever. As a consequence, only a server that leads at
 * some point can receive a command.
 */
export function raftModel<S, C, R>(bounds: RaftBounds<S, C, R>): Model<Raft<S, C, R>> {
  const { protocol, entries, candidates, properties = [] } = bounds;
  const common = logModel<Raft<S, C, R>>(bounds, logEventIn);
  return {
    protocol: reduceRaft(protocol, bounds),
    ...common,
    properties: [...common.properties, electionSafety<S, C, R>(), ...properties],
    sometimes: goals(bounds),

    within: {
      name: `${entries === 1 ? "1 entry" : `${entries} entries`}, ${candidates.map((who, index) => `term ${index + 1} of ${who.join(" or ")}`).join(", ")}`,
      state: ({ currentTerm, log }) => lastIndex(log) <= entries && currentTerm <= candidates.length,
    },
  };
}

/** Events that an exhaustive search must reach, to show that the model is not vacuous. */
function goals<S, C, R>({ entries, candidates }: RaftBounds<S, C, R>): readonly Sometimes<Raft<S, C, R>>[] {
  const applied: Sometimes<Raft<S, C, R>> = {
    name: "every entry is applied",
    event: (_node, event) =>
      event.kind === "decide" && event.decision.kind === "applied" && event.decision.index === entries,
  };
  const conflict: Sometimes<Raft<S, C, R>> = {
    name: "a follower's log conflicts with its leader's",
    event: (_node, event) =>
      event.kind === "send" &&
      event.message.kind === "append-entries-reply" &&
      event.message.outcome.kind === "conflict",
  };
  return candidates.length > 1 ? [applied, conflict] : [applied];
}

/**
 * Reduces Raft's state space for a model without heartbeats, forwarded requests or leader stickiness, in which only the
 * listed servers are candidates. None of the omissions can hide a violation of a log property:
 *
 * - *The leader that a follower knows* affects only forwarding and stickiness.
 * - *The election timers of servers that may not start the next term* lead only to states outside the bounds.
 * - *The leader's record of responsive servers and lost messages* is read only by the heartbeat timer, which never fires
 *   here. A retransmitted message is equivalent to a delayed one.
 * - *Replies to clients* are not read by any log property.
 */
function reduceRaft<S, C, R>(
  protocol: Protocol<Raft<S, C, R>>,
  { candidates }: RaftBounds<S, C, R>,
): Protocol<Raft<S, C, R>> {
  return reduced(protocol, {
    omitted: ["forward", "reconfigure", "transfer", "read-index"],
    normalise: (state, { self }) => ({ ...state, role: normalise(state.role, self) }),
    timer: "election",
    mayTimeOut: ({ role, currentTerm }, { self }) =>
      role.kind !== "leader" && candidates[currentTerm]?.includes(self) === true,
  });
}

function normalise(role: Role, self: NodeId): Role {
  switch (role.kind) {
    case "follower":
      return { kind: "follower", leader: null };
    case "pre-candidate":
    case "candidate":
      return role;
    case "leader":
      return { ...role, heard: [self], unheard: 0 };
  }
}

/** The protocol types of Raft's leader election on its own. Logs stay empty, so they are not part of the state. */
interface Election {
  readonly state: Pick<Server, "currentTerm" | "votedFor" | "role">;
  readonly message: Whole["message"];
  readonly request: never;
  readonly persisted: never;
  readonly timer: Whole["timer"];
  readonly decision: never;
}

type Whole = Raft<LedgerState, LedgerCommand, LedgerResult>;
type Server = ServerState<LedgerState, LedgerCommand, LedgerResult>;

export interface ElectionBounds {
  readonly timeouts: Timeouts;
  readonly servers: number;
  /** The maximum difference between the terms of two servers. */
  readonly terms: number;
}

/** A liveness model of leader election, which checks whether a leader is eventually elected. */
export function electionModel({ timeouts, servers, terms }: ElectionBounds): Model<Election> {
  return {
    protocol: electionOf(
      raft({ members: nodes(servers), service: wardLedger, hasNoOp: false, isSticky: false }),
    ),
    nodes: committee.slice(0, servers),
    eventually: [
      {
        name: "somebody leads",
        holds: ({ nodes }) => nodes.some(({ state }) => state?.role.kind === "leader"),
      },
    ],
    timers: timeouts === "long enough" ? "when quiet" : "any moment",
    counters: ["currentTerm", "term"],
    within: {
      name: `servers up to ${terms} terms apart`,
      state: ({ currentTerm }) => currentTerm <= terms,
    },
  };
}

/** Restricts Raft to its election. Since nothing is appended to the logs, only votes and election timers remain. */
function electionOf(protocol: Protocol<Whole>): Protocol<Election> {
  const small = ({ currentTerm, votedFor, role }: Server): Election["state"] => ({
    currentTerm,
    votedFor,
    role,
  });
  const isPart = (effect: Effect<Whole>): boolean => {
    if (effect.kind === "send") return effect.message.kind.startsWith("request-vote");
    return effect.kind === "set-timer" && effect.timer === "election";
  };
  return {
    name: "Raft's election",
    phrases: { picture: electionPicture(protocol.phrases!.picture as Picture<Raft>, protocol.initial(0)) },
    initial: (self) => small(protocol.initial(self)),
    step(state, input, context) {
      const whole = { ...protocol.initial(context.self), ...state };
      const { state: next, effects } = protocol.step(whole, input, context);
      return { state: small(next), effects: effects.filter(isPart) as readonly Effect<Election>[] };
    },
  };
}
