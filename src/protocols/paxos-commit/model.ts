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
  title: "Paxos Commit: all or nothing for two resource managers, whichever of the leaders dies",
  knobs: [
    { name: "nodes", meaning: "acceptors", usual: 3, least: 1, most: 5 },
    { name: "proposers", meaning: "leaders, the first of whom begins", usual: 2, least: 1, most: 3 },
    {
      name: "ballots",
      meaning: "how many ballots leaders may begin, besides the resource managers' own",
      usual: 2,
      least: 1,
      most: 6,
    },
    { name: "crashes", meaning: "crashes in a run, each with a restart", usual: 1, least: 0, most: 3 },
  ],
  model: ({ nodes: acceptors, proposers: leaders, ballots, crashes }) => ({
    ...paxosCommitModel({ acceptors, leaders, ballots, crashes }),
    phrases: paxosCommitPhrases,
  }),
});

type V = PaxosCommit<string>;

export interface PaxosCommitBounds {
  readonly acceptors: number;
  /** The leaders, in the order in which they take over. The first receives the request to commit. */
  readonly leaders: number;
  /**
   * The number of ballots besides those of the resource managers: the lowest ones that the leaders can have.
   */
  readonly ballots: number;
  readonly crashes?: number;
  /** The resource managers, 0 or 1, that refuse to commit. By default none. */
  readonly unwilling?: readonly NodeId[];
  /**
   * By default `a clerk`: one more node learns the outcome in place of the leaders, which gives far fewer
   * states (see `paxosCommitEssence` below).
   */
  readonly learns?: "a clerk" | "leaders";
  /** The variant with fewer messages. Needs leaders that learn the outcome, because nobody tells a clerk. */
  readonly bundled?: boolean;
  /** The protocol with a planted bug. */
  readonly change?: (protocol: Protocol<V>) => Protocol<V>;
}

const resourceManagers: readonly NodeId[] = [0, 1];

const value = "the fund";

/**
 * Paxos Commit with separate nodes for two resource managers, acceptors and leaders, and all orders of events
 * up to some ballot.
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
  const acceptors = nodes(bounds.acceptors).map((nth) => resourceManagers.length + nth);
  const leaders = nodes(bounds.leaders).map((nth) => resourceManagers.length + acceptors.length + nth);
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
    protocol: learns === "a clerk" ? paxosCommitEssence(whole, { leaders, clerk, value }) : whole,
    nodes: [
      ...committee.slice(0, resourceManagers.length),
      ...acceptors.map((_, nth) => `acceptor ${nth + 1}`),
      ...leaders.map((_, nth) => `leader ${nth + 1}`),
      ...(learns === "a clerk" ? ["the clerk"] : []),
    ],
    ...(learns === "a clerk" ? { listeners: [clerk] } : {}),
    requests: [{ node: leaders[0]!, request: { kind: "propose", value } }],
    properties: paxosCommitSafety({ resourceManagers, acceptors }),
    sometimes: expected(bounds),
    crashes: { most: crashes, strikes: learns === "a clerk" ? "between steps" : "within steps" },
    // A crash during a broadcast makes acceptors different, because only some of them get the message.
    // With bundles, some acceptors get no votes.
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

/** What must have happened at least once in a complete search. */
function expected({ unwilling = [], ballots }: PaxosCommitBounds): readonly Sometimes<V>[] {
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

interface Apart {
  readonly leaders: readonly NodeId[];
  /** One more leader, which only learns what the acceptors accept. */
  readonly clerk: NodeId;
  readonly value: string;
}

/**
 * Paxos Commit with far fewer states. Each part that is left out cannot hide two different outcomes:
 *
 * - *Leaders learn the outcome and announce it.* Instead, a clerk learns and decides it. Announcements may be
 *   delayed for ever. A leader that knows the outcome, and a resource manager that has heard it, only do less
 *   than before. One clerk is enough, because the outcome is settled when it learns it.
 * - *Later leaders hear of the transaction.* Here they know it from the start, but need not use that before
 *   they would have heard of it.
 * - *Questions about the outcome*: their answer repeats an earlier message.
 */
function paxosCommitEssence(protocol: Protocol<V>, { leaders, clerk, value }: Apart): Protocol<V> {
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
      return { state: next, effects: wakes ? [...kept, patience] : kept };
    },
  };
}

const patience: Effect<V> = { kind: "set-timer", timer: "take over", after: { min: 0, max: 0 } };

function decisionOf({ leader }: NodeState<string>, before: NodeState<string>): readonly Effect<V>[] {
  const { outcome, value } = leader;
  if (outcome === null || value === null || outcome === before.leader.outcome) return [];
  return [{ kind: "decide", decision: { outcome, value } }];
}
