import { committee, family, type Family } from "../core/family.ts";
import { nodes, type Effect, type NodeId, type Property, type Protocol } from "../core/index.ts";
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
import type { Raft, Role, ServerState } from "./vocabulary.ts";

/** Three wards with one ledger. The first leader receives a command, and each leader begins with a no-op. */
export const raftFamily = family({
  name: "raft",
  title: "Raft: three wards with one account book, entry by entry",
  knobs: [
    { name: "slots", meaning: "how long the log may grow", usual: 2, least: 1, most: 3 },
    { name: "proposers", meaning: "nodes that may lead, in turn", usual: 2, least: 1, most: 3 },
    { name: "ballots", meaning: "how many terms there are", usual: 2, least: 1, most: 6 },
    { name: "crashes", meaning: "crashes in a run, each with a restart", usual: 1, least: 0, most: 3 },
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
      candidates: nodes(ballots).map((nth) => [nth % proposers]),
      crashes,
    });
    return { ...model, phrases: raftPhrases };
  },
});

/** The servers of an election have no log, which a card would show. */
const { card: _, ...electionPhrases } = raftPhrases;

const election = (name: string, title: string, timeouts: Timeouts): Family =>
  family({
    name,
    title,
    knobs: [
      { name: "nodes", meaning: "servers", usual: 3, least: 2, most: 5 },
      { name: "ballots", meaning: "by how many terms servers may be apart", usual: 2, least: 1, most: 5 },
    ],
    model: ({ nodes: servers, ballots: terms }) => ({
      ...electionModel({ timeouts, servers, terms }),
      phrases: electionPhrases,
    }),
  });

/** An election may go on for ever without a leader; with enough patience it does not. */
export const electionFamilies = [
  election("election", "Raft: an election with timeouts that are too short", "too short"),
  election("patient-election", "The same with timeouts that are long enough", "long enough"),
] as const;

/** A model with a short log and few terms, so that a search can try all orders of events. */
export interface RaftBounds<S, C, R> extends CommonBounds<C> {
  /** For each term, beginning with term 1, the servers that may be candidates. */
  readonly candidates: readonly (readonly NodeId[])[];
  /**
   * For a complete search: one entry in each message, no leader stickiness, and no immediate announcement of
   * commits.
   */
  readonly protocol: Protocol<Raft<S, C, R>>;
  /** The longest log, including the no-op at the beginning of each term. */
  readonly entries: number;
  /** Election safety, besides the properties of every replicated log. */
  readonly properties?: readonly Property<Raft<S, C, R>>[];
}

/**
 * A model of Raft within the given bounds. It omits heartbeats, forwarded commands and retransmissions, which hides
 * no safety violation because any message may be delayed for ever. As a consequence, only a server that leads at
 * some point can receive a command.
 */
export function raftModel<S, C, R>(bounds: RaftBounds<S, C, R>): Model<Raft<S, C, R>> {
  const { protocol, entries, candidates, properties = [] } = bounds;
  const common = logModel<Raft<S, C, R>>(bounds, logEventIn);
  return {
    protocol: raftEssence(protocol, bounds),
    ...common,
    properties: [...common.properties, electionSafety<S, C, R>(), ...properties],
    sometimes: expected(bounds),

    within: {
      name: `${entries === 1 ? "1 entry" : `${entries} entries`}, ${candidates.map((who, nth) => `term ${nth + 1} of ${who.join(" or ")}`).join(", ")}`,
      state: ({ currentTerm, log }) => lastIndex(log) <= entries && currentTerm <= candidates.length,
    },
  };
}

/** What must have happened at least once in a complete search. */
function expected<S, C, R>({
  entries,
  candidates,
}: RaftBounds<S, C, R>): readonly Sometimes<Raft<S, C, R>>[] {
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
 * Raft with far fewer states, for a model with these limits: no heartbeat or forwarded request
 * arrives, no server prefers its present leader, and only these servers are candidates. Each part that is left
 * out cannot hide a violation of the log:
 *
 * - *The leader that a follower knows.* It affects only forwarding and the preference for a leader.
 * - *Election timers of servers that may not begin the next term*: outside the bounds.
 * - *The servers that a leader has heard from, and the messages that it considers lost.* Only the heartbeat
 *   timer reads them, and it does not ring here. A repeated message is the same as one that was delayed.
 * - *Answers to clients*: no property of logs reads them.
 */
function raftEssence<S, C, R>(
  protocol: Protocol<Raft<S, C, R>>,
  { candidates }: RaftBounds<S, C, R>,
): Protocol<Raft<S, C, R>> {
  return reduced(protocol, {
    unsaid: ["forward", "reconfigure", "transfer", "read-index"],
    plain: (state, { self }) => ({ ...state, role: plain(state.role, self) }),
    patience: "election",
    mayGiveUp: ({ role, currentTerm }, { self }) =>
      role.kind !== "leader" && candidates[currentTerm]?.includes(self) === true,
  });
}

function plain(role: Role, self: NodeId): Role {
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

/** Raft's election alone: its servers have empty logs, so this is all that they remember. */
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
  /** By how many terms servers may be apart. */
  readonly terms: number;
}

/** Servers that elect a leader, and the question whether there is ever one. */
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

/** Nothing is written to the logs, so no server has to tell the others what is in its own. */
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
    initial: (self) => small(protocol.initial(self)),
    step(state, input, context) {
      const whole = { ...protocol.initial(context.self), ...state };
      const { state: next, effects } = protocol.step(whole, input, context);
      return { state: small(next), effects: effects.filter(isPart) as readonly Effect<Election>[] };
    },
  };
}
