import { committee, family } from "../core/family.ts";
import { milliseconds, nodes, type Effect, type NodeId, type Protocol } from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { requirePersistFirst } from "../properties/log/model.ts";
import { lowestBallots } from "../single-decree/model.ts";
import { paxosCommit } from "./node.ts";
import { paxosCommitPhrases } from "./phrases.ts";
import type { NodeState, PaxosCommit } from "./vocabulary.ts";
import { paxosCommitSafety } from "./observers.ts";

export const paxosCommitFamily = family({
  name: "paxos-commit",
  title: "Paxos Commit: atomic commit for two resource managers, even if a leader crashes",
  knobs: [
    { name: "nodes", meaning: "acceptors", byDefault: 3, min: 1, max: 5 },
    { name: "proposers", meaning: "leaders; the first starts the commit", byDefault: 2, min: 1, max: 3 },
    {
      name: "ballots",
      meaning: "number of ballots for leaders, besides the resource managers' own",
      byDefault: 2,
      min: 1,
      max: 6,
    },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 1, min: 0, max: 3 },
  ],
  model: ({ nodes: acceptors, proposers: leaders, ballots, crashes }) => ({
    ...paxosCommitModel({ acceptors, leaders, ballots, crashes }),
    phrases: paxosCommitPhrases,
  }),
});

type V = PaxosCommit<string>;

export interface PaxosCommitBounds {
  readonly acceptors: number;
  /** The number of leaders. The first receives the request to commit, and the others take over in order. */
  readonly leaders: number;
  /** The number of ballots for leaders, counted from their lowest. The resource managers' own ballot is not included. */
  readonly ballots: number;
  readonly crashes?: number;
  /** The ids (0 or 1) of the resource managers that vote to abort. By default none. */
  readonly unwilling?: readonly NodeId[];
  /**
   * With the default, `a clerk`, a dedicated learner decides the outcome in place of the leaders, which gives far fewer
   * states (see `reducePaxosCommit` below).
   */
  readonly learns?: "a clerk" | "leaders";
  /**
   * Selects the variant with fewer messages. Its acceptors report the initial votes only to the first leader and not to the
   * clerk, so the leaders must be the learners.
   */
  readonly bundled?: boolean;
  /** Modifies the protocol, for example to plant a bug. */
  readonly change?: (protocol: Protocol<V>) => Protocol<V>;
}

const resourceManagers: readonly NodeId[] = [0, 1];

const value = "the fund";

/**
 * A model of Paxos Commit up to a given ballot, with separate nodes for two resource managers, the acceptors and the
 * leaders.
 */
export function paxosCommitModel(bounds: PaxosCommitBounds): Model<V> {
  const {
    ballots,
    crashes = 0,
    unwilling = [],
    bundled = false,
    learns = bundled ? "leaders" : "a clerk",
    change = (protocol) => protocol,
  } = bounds;
  const acceptors = nodes(bounds.acceptors).map((index) => resourceManagers.length + index);
  const leaders = nodes(bounds.leaders).map((index) => resourceManagers.length + acceptors.length + index);
  const clerk = leaders.at(-1)! + 1;
  const lowest = lowestBallots(ballots, leaders);
  const whole = change(
    paxosCommit<string>({
      resourceManagers,
      acceptors,
      leaders: learns === "a clerk" ? [...leaders, clerk] : leaders,
      unwilling,
      patience: milliseconds(100),
      bundled,
    }),
  );
  return {
    protocol: learns === "a clerk" ? reducePaxosCommit(whole, { leaders, clerk, value }) : whole,
    nodes: [
      ...committee.slice(0, resourceManagers.length),
      ...acceptors.map((_, index) => `acceptor ${index + 1}`),
      ...leaders.map((_, index) => `leader ${index + 1}`),
      ...(learns === "a clerk" ? ["the clerk"] : []),
    ],
    ...(learns === "a clerk" ? { listeners: [clerk] } : {}),
    requests: [{ node: leaders[0]!, request: { kind: "propose", value } }],
    properties: paxosCommitSafety({ resourceManagers, acceptors }),
    sometimes: goals(bounds),
    crashes: { most: crashes, strikes: learns === "a clerk" ? "between steps" : "within steps" },
    // A crash during a broadcast breaks the symmetry, because only some acceptors receive the message. So does bundling,
    // with which some acceptors receive no votes.
    ...(acceptors.length > 1 && !bundled && (crashes === 0 || learns === "a clerk")
      ? { symmetry: { nodes: acceptors, idsUnder: ["promises", "acceptors", "voters"] } }
      : {}),
    within: {
      name: `${lowest.name} of leaders, nobody asks how it ended`,
      message: (message) =>
        message.kind !== "inquire" &&
        (!("ballot" in message) || message.ballot === null || lowest.message({ ballot: message.ballot })),
    },
  };
}

/** Events that an exhaustive search must reach, to show that the model is not vacuous. */
function goals({ unwilling = [], ballots }: PaxosCommitBounds): readonly Sometimes<V>[] {
  const ends = (outcome: "commit" | "abort"): Sometimes<V> => ({
    name: `somebody learns: ${outcome}`,
    event: (_, event) => event.kind === "decide" && event.decision.outcome === outcome,
  });
  const finds: Sometimes<V> = {
    name: "a leader that takes over finds both prepared",
    event: (_, event) =>
      event.kind === "send" &&
      event.message.kind === "2a" &&
      event.message.ballot !== null &&
      event.message.verdicts.every(({ verdict }) => verdict === "prepared"),
  };
  if (unwilling.length > 0) return [ends("abort")];
  return ballots === 0 ? [ends("commit")] : [ends("commit"), ends("abort"), finds];
}

interface Roles {
  readonly leaders: readonly NodeId[];
  /** An additional leader that acts only as a learner. */
  readonly clerk: NodeId;
  readonly value: string;
}

/**
 * Reduces the state space of Paxos Commit. None of the changes can hide two different outcomes:
 *
 * - *Leaders do not learn or announce the outcome*; a dedicated learner decides it instead. Announcements may be delayed
 *   forever, and a leader or resource manager that knows the outcome only does less than before. One learner is enough,
 *   because the outcome is fixed by the time it is learned.
 * - *Later leaders know of the transaction from the start*, but need not act before they would have heard of it.
 * - *Inquiries about the outcome* are omitted, because their answers only repeat an earlier message.
 */
function reducePaxosCommit(protocol: Protocol<V>, { leaders, clerk, value }: Roles): Protocol<V> {
  const isKept = (effect: Effect<V>): boolean => {
    if (effect.kind !== "send") return true;
    const { kind } = effect.message;
    return kind !== "inquire" && (kind !== "2b" || effect.to === clerk);
  };
  return {
    ...protocol,
    initial(self) {
      const state = protocol.initial(self);
      return leaders.includes(self) ? { ...state, leader: { ...state.leader, value } } : state;
    },
    step(state, input, context) {
      const { state: next, effects } = protocol.step(state, input, context);
      requirePersistFirst(effects);
      if (context.self === clerk) return { state: next, effects: decisionOf(next, state) };
      const kept = effects.filter(isKept);
      const wakes = input.kind === "start" && leaders.includes(context.self);
      return { state: next, effects: wakes ? [...kept, takeOverTimer] : kept };
    },
  };
}

const takeOverTimer: Effect<V> = { kind: "set-timer", timer: "take over", after: { min: 0, max: 0 } };

function decisionOf({ leader }: NodeState<string>, before: NodeState<string>): readonly Effect<V>[] {
  const { outcome, value } = leader;
  if (outcome === null || value === null || outcome === before.leader.outcome) return [];
  return [{ kind: "decide", decision: { outcome, value } }];
}
