import {
  type Ballot,
  broadcast,
  compareBallots,
  type Duration,
  type Effect,
  highestBallot,
  majoritySize,
  needsMajority,
  nextBallot,
  type NodeId,
  type Protocol,
  type Transition,
  unchanged,
  withNode,
} from "../core/index.ts";
import type { Message, NaiveVote, Poll, RepairedVote, Vote, Voter } from "./vocabulary.ts";
import { naiveVotePhrases, repairedVotePhrases } from "./phrases.ts";
import { firstComePicture, plainMajorityPicture, repairedVotePicture } from "./picture.ts";

export interface PlainMajorityOptions<V = unknown> {
  readonly everyone: readonly NodeId[];
  /**
   * The timeout after which a proposer without a majority polls again, and undecided nodes may vote again. With null,
   * each node votes only once.
   */
  readonly askAgainAfter: Duration | null;
  /** The number of votes that decide. By default, a majority. */
  readonly enough?: number;
  /** Whether a node that has voted for `earlier` may vote for `proposed` in a later round. By default it may. */
  readonly mayVote?: (earlier: V, proposed: V) => boolean;
}

/**
 * "Every node votes for the first proposal that it receives, and a majority decides."
 *
 * Majorities alone are not enough. If votes are final, a split vote or a few missing voters prevent any decision, and if
 * nodes may vote again, a second majority may decide a different value.
 */
export function plainMajority<V>(options: PlainMajorityOptions<V>): Protocol<NaiveVote<V>> {
  const initial: Poll<V> = { voted: null, polling: null, decided: null };
  return {
    name: options.askAgainAfter === null ? "plain majority" : "plain majority, asked again",
    phrases: {
      ...naiveVotePhrases,
      picture: plainMajorityPicture(options.enough ?? majoritySize(options.everyone.length)),
    },
    initial: () => initial,
    needs: () => [needsMajority(options.everyone)],
    step(state, input) {
      switch (input.kind) {
        case "start":
          return unchanged(state);
        case "request":
          return poll(state, 1, input.request.value, options);
        case "timer": {
          const { polling, decided } = state;
          if (polling === null || decided !== null) return unchanged(state);
          return poll(state, polling.round + 1, polling.value, options);
        }
        case "message":
          return onMessage(state, input.from, input.message, options);
      }
    },
  };
}

function poll<V>(
  state: Poll<V>,
  round: number,
  value: V,
  { everyone, askAgainAfter }: PlainMajorityOptions<V>,
): Transition<NaiveVote<V>> {
  const ask: readonly Effect<NaiveVote<V>>[] = broadcast(everyone, { kind: "proposal", round, value });
  const again: readonly Effect<NaiveVote<V>>[] =
    askAgainAfter === null
      ? []
      : [{ kind: "set-timer", timer: "ask again", after: { min: askAgainAfter, max: askAgainAfter } }];
  return { state: { ...state, polling: { round, value, votes: [] } }, effects: [...ask, ...again] };
}

function onMessage<V>(
  state: Poll<V>,
  from: NodeId,
  message: Message<V>,
  { everyone, enough = majoritySize(everyone.length), mayVote = () => true }: PlainMajorityOptions<V>,
): Transition<NaiveVote<V>> {
  switch (message.kind) {
    case "proposal": {
      const { round, value } = message;
      const { voted, decided } = state;
      if (decided !== null) return unchanged(state);
      if (voted !== null && (round <= voted.round || !mayVote(voted.value, value))) return unchanged(state);
      const vote = { kind: "vote" as const, round, value };
      return {
        state: { ...state, voted: { round, value } },
        effects: [{ kind: "send", to: from, message: vote }],
      };
    }
    case "vote": {
      const { polling, decided } = state;
      if (polling === null || decided !== null || polling.round !== message.round) return unchanged(state);
      const votes = withNode(polling.votes, from);
      const counted = { ...state, polling: { ...polling, votes } };
      if (votes.length < enough) return { state: counted, effects: [] };
      const decision = { value: polling.value };
      return {
        state: { ...counted, decided: decision },
        effects: [
          { kind: "decide", decision },
          ...broadcast(everyone, { kind: "result" as const, value: polling.value }),
        ],
      };
    }
    case "result": {
      if (state.decided !== null) return unchanged(state);
      const decision = { value: message.value };
      return { state: { ...state, decided: decision }, effects: [{ kind: "decide", decision }] };
    }
  }
}

/**
 * "Every node decides the first proposal that it receives."
 *
 * This takes a single message delay but violates agreement, because concurrent proposals may reach different nodes in
 * different orders.
 */
export function firstCome<V>(everyone: readonly NodeId[]): Protocol<NaiveVote<V>> {
  const initial: Poll<V> = { voted: null, polling: null, decided: null };
  return {
    name: "first come, first served",
    phrases: { ...naiveVotePhrases, picture: firstComePicture },
    initial: () => initial,
    step(state, input) {
      switch (input.kind) {
        case "request": {
          const { value } = input.request;
          return { state, effects: broadcast(everyone, { kind: "proposal" as const, round: 1, value }) };
        }
        case "message": {
          if (input.message.kind !== "proposal" || state.decided !== null) return unchanged(state);
          const decided = { value: input.message.value };
          return { state: { ...state, decided }, effects: [{ kind: "decide", decision: decided }] };
        }
        case "start":
        case "timer":
          return unchanged(state);
      }
    },
  };
}

/** The rules that lesson 01 adds to a majority vote. Without any one of them, there is a run that decides two values. */
export interface VotingRules {
  /**
   * The value-selection rule: the value that a proposer proposes after a majority has reported its last votes.
   *
   * @param own the proposer's own value.
   * @param reported the value of the reported vote that counts, or null if no voter has voted.
   */
  readonly planToPropose: (own: string, reported: string | null) => string;
  /** The value-selection rule: whether `vote` takes precedence over `other` when voters report different values. */
  readonly counts: (vote: Vote, other: Vote) => boolean;
  /** The promise and accept rules: whether a voter that has responded in ballot `answered` may still respond or vote in ballot `attempt`. */
  readonly mayAnswer: (attempt: Ballot, answered: Ballot) => boolean;
}

/** None of the rules: a proposer insists on its own value, and voters always respond. */
export const noRules: VotingRules = {
  planToPropose: (own) => own,
  counts: () => true,
  mayAnswer: () => true,
};

export interface RepairedVoteOptions {
  readonly everyone: readonly NodeId[];
  /** An omitted rule is not enforced; see {@link noRules}. */
  readonly rules?: Partial<VotingRules>;
  /** The timeout after which a proposer without a majority starts another attempt. */
  readonly askAgainAfter: Duration;
}

type Step = Transition<RepairedVote>;

interface Settings extends RepairedVoteOptions {
  readonly rules: VotingRules;
}

/** A majority vote in which a proposer first asks for the previous votes, and which follows the given rules. */
export function repairedVote(options: RepairedVoteOptions): Protocol<RepairedVote> {
  const settings = { ...options, rules: { ...noRules, ...options.rules } };
  return {
    name: "a repaired vote",
    initial: () => ({ vote: null, answered: null, mine: null, decided: null }),
    needs: () => [needsMajority(settings.everyone)],
    phrases: { ...repairedVotePhrases, picture: repairedVotePicture(majoritySize(options.everyone.length)) },
    step(state, input, { self }) {
      if (input.kind === "request") return begin(state, self, input.request.value, settings);
      if (input.kind === "message") return onRepairedMessage(state, input.from, input.message, settings);
      if (input.kind !== "timer" || state.mine === null || state.decided !== null) return unchanged(state);
      return begin(state, self, state.mine.own, settings);
    },
  };
}

function begin(state: Voter, self: NodeId, own: string, { everyone, askAgainAfter }: Settings): Step {
  const attempt = nextBallot(self, highestBallot(state.answered, state.mine?.attempt ?? null));
  const after = { min: askAgainAfter, max: askAgainAfter };
  return {
    state: { ...state, mine: { attempt, own, reports: [], proposed: null, votes: [] } },
    effects: [
      ...broadcast(everyone, { kind: "ask", attempt } as const),
      { kind: "set-timer", timer: "ask again", after },
    ],
  };
}

function onRepairedMessage(
  state: Voter,
  from: NodeId,
  message: RepairedVote["message"],
  settings: Settings,
): Step {
  if (message.kind === "result") {
    if (state.decided !== null) return unchanged(state);
    const decision = { value: message.plan };
    return { state: { ...state, decided: message.plan }, effects: [{ kind: "decide", decision }] };
  }
  const { attempt } = message;
  if (message.kind === "report" || message.kind === "vote") {
    if (state.mine === null || compareBallots(state.mine.attempt, attempt) !== 0) return unchanged(state);
    if (message.kind === "vote") return onVote(state, from, message.plan, settings);
    return state.mine.proposed === null ? onReport(state, from, message.vote, settings) : unchanged(state);
  }
  if (state.answered !== null && !settings.rules.mayAnswer(attempt, state.answered)) return unchanged(state);
  const answered = highestBallot(state.answered, attempt);
  if (message.kind === "ask") {
    const report = { kind: "report", attempt, vote: state.vote } as const;
    return { state: { ...state, answered }, effects: [{ kind: "send", to: from, message: report }] };
  }
  const { plan } = message;
  return {
    state: { ...state, answered, vote: { attempt, plan } },
    effects: [{ kind: "send", to: from, message: { kind: "vote", attempt, plan } }],
  };
}

function onReport(state: Voter, from: NodeId, vote: Vote | null, { everyone, rules }: Settings): Step {
  const mine = state.mine!;
  const reports = [...mine.reports.filter((one) => one.from !== from), { from, vote }];
  if (reports.length < majoritySize(everyone.length))
    return { state: { ...state, mine: { ...mine, reports } }, effects: [] };
  const [first, ...others] = reports
    .toSorted((one, other) => one.from - other.from)
    .flatMap((one) => (one.vote === null ? [] : [one.vote]));
  // Find the reported vote that counts. Of two votes, the one listed first is kept only if it takes precedence over the other.
  const counted = first && others.reduce((best, next) => (rules.counts(best, next) ? best : next), first);
  const plan = rules.planToPropose(mine.own, counted?.plan ?? null);
  return {
    state: { ...state, mine: { ...mine, reports, proposed: plan } },
    effects: broadcast(everyone, { kind: "proposal", attempt: mine.attempt, plan } as const),
  };
}

function onVote(state: Voter, from: NodeId, plan: string, { everyone }: Settings): Step {
  const mine = state.mine!;
  const votes = withNode(mine.votes, from);
  const counted = { ...state, mine: { ...mine, votes } };
  if (votes.length < majoritySize(everyone.length) || state.decided !== null) return unchanged(counted);
  const others = everyone.filter((node) => node !== mine.attempt.node);
  return {
    state: { ...counted, decided: plan },
    effects: [
      { kind: "decide", decision: { value: plan } },
      ...broadcast(others, { kind: "result", plan } as const),
    ],
  };
}
