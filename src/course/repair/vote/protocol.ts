/** One vote, with five rules as parameters. With the right five, it is single-decree Paxos. */
import {
  broadcast,
  unchanged,
  withNode,
  type NodeId,
  type NodeSet,
  type Protocol,
  type Transition,
} from "../../../protocols/core/index.ts";

export const names = ["Colaba", "Bandra", "Kurla", "Andheri", "Dadar"] as const;
export const [colaba, bandra, kurla, andheri, dadar] = [0, 1, 2, 3, 4];
export const voters: readonly NodeId[] = [bandra, kurla, andheri];
export const proposers: readonly NodeId[] = [colaba, dadar];

export const wantedBy = (proposer: NodeId): string => (proposer === colaba ? "drains" : "pumps");
export const plans: readonly string[] = proposers.map(wantedBy);

export interface Vote {
  readonly attempt: number;
  readonly plan: string;
}

/** The five rules of "Beat the checker". A rule that picks a plan returns null to give up. */
export interface VoteRules {
  /** Whether the votes, or the answers, of these voters are enough. */
  readonly enough: (voters: readonly string[]) => boolean;
  /** Whether a voter that last voted for `earlier` may vote for `plan`. */
  readonly voteAgain: (earlier: string, plan: string) => boolean;
  /** What to propose if the answers mention at most one plan. */
  readonly propose: (own: string, heard: string | null) => string | null;
  /** Whether to vote, given the highest attempt that the voter has answered or voted in, and its last vote. */
  readonly mayVote: (attempt: number, plan: string, answered: number, vote: Vote | null) => boolean;
  /** What to propose if the answers, in the order of their arrival, are votes for different plans. */
  readonly follow: (own: string, a: Vote, b: Vote) => string | null;
}

export interface Voter {
  readonly answered: number;
  readonly vote: Vote | null;
}

export interface Proposer {
  readonly attempt: number;
  readonly isAsking: boolean;
  readonly answers: readonly { readonly from: NodeId; readonly vote: Vote | null }[];
  readonly proposed: string | null;
  /** The voters that it has counted, by attempt. */
  readonly votes: Readonly<Record<number, NodeSet>>;
  readonly signed: readonly string[];
}

type Message =
  | { readonly kind: "question"; readonly attempt: number }
  | { readonly kind: "answer"; readonly attempt: number; readonly vote: Vote | null }
  | (Vote & { readonly kind: "proposal" | "vote" });

export interface FundVote {
  readonly state: Voter | Proposer;
  readonly message: Message;
  readonly request: { readonly attempt: number; readonly value: string };
  readonly persisted: never;
  readonly timer: never;
  readonly decision: { readonly value: string };
}

interface Options {
  /** Whether an attempt begins by asking about earlier votes. */
  readonly asks: boolean;
  /** Whether a proposer is done once it has proposed. A search then counts the votes with a monitor, in a quarter of the states. */
  readonly isLean?: boolean;
  /** The names of the nodes, for a larger meeting. All but the two proposers are voters. */
  readonly members?: readonly string[];
}

type Setup = VoteRules & Options & Required<Pick<Options, "members">> & { readonly voters: NodeSet };

const idle: Proposer = { attempt: 0, isAsking: false, answers: [], proposed: null, votes: {}, signed: [] };

export function fundVote(rules: VoteRules, options: Options): Protocol<FundVote> {
  const { members = names } = options;
  const setup = {
    ...rules,
    ...options,
    members,
    voters: [...members.keys()].filter((node) => !proposers.includes(node)),
  };
  return {
    name: "the vote",
    initial: (self) => (proposers.includes(self) ? idle : { answered: 0, vote: null }),
    step(state, input, { self }) {
      if (input.kind === "request") return begin(state as Proposer, input.request, setup);
      if (input.kind !== "message") return unchanged(state);
      const { from, message } = input;
      if ("answered" in state) return asVoter(state, from, message, setup);
      if (message.kind === "answer") return onAnswer(state, wantedBy(self), from, message, setup);
      return message.kind === "vote" ? onVote(state, from, message, setup) : unchanged(state);
    },
  };
}

function asVoter(state: Voter, from: NodeId, message: Message, setup: Setup): Transition<FundVote> {
  const { vote } = state;
  const answered = setup.asks ? Math.max(state.answered, message.attempt) : 0;
  const reply = (sent: Message) => [{ kind: "send", to: from, message: sent } as const];
  if (message.kind !== "proposal")
    return { state: { answered, vote }, effects: reply({ kind: "answer", attempt: message.attempt, vote }) };
  const { attempt, plan } = message;
  if (vote !== null && !setup.voteAgain(vote.plan, plan)) return unchanged(state);
  if (setup.asks && !setup.mayVote(attempt, plan, state.answered, vote)) return unchanged(state);
  return { state: { answered, vote: { attempt, plan } }, effects: reply({ kind: "vote", attempt, plan }) };
}

function begin(state: Proposer, { attempt, value }: FundVote["request"], setup: Setup): Transition<FundVote> {
  // Requests come in order anyway, but this lets the checker see that answers to earlier attempts can be discarded.
  if (attempt <= state.attempt) return unchanged(state);
  const fresh = { ...state, attempt, isAsking: true, answers: [], proposed: null };
  if (!setup.asks) return propose(fresh, value, setup);
  return { state: fresh, effects: broadcast(setup.voters, { kind: "question", attempt }) };
}

const propose = (state: Proposer, plan: string | null, setup: Setup): Transition<FundVote> => ({
  state: { ...state, isAsking: false, ...(setup.isLean ? { answers: [] } : { proposed: plan }) },
  effects: plan === null ? [] : broadcast(setup.voters, { kind: "proposal", attempt: state.attempt, plan }),
});

const isEnough = (nodes: NodeSet, { enough, members }: Setup): boolean =>
  enough(nodes.map((node) => members[node]!));

/** The newest of the votes for each plan, in the order in which the plans were first reported. */
const newestOfEachPlan = (votes: readonly Vote[]): readonly Vote[] =>
  [...Map.groupBy(votes, ({ plan }) => plan).values()].map((same) =>
    same.reduce((a, b) => (b.attempt > a.attempt ? b : a)),
  );

function onAnswer(
  state: Proposer,
  own: string,
  from: NodeId,
  { attempt, vote }: Message & { readonly kind: "answer" },
  setup: Setup,
): Transition<FundVote> {
  if (attempt !== state.attempt || !state.isAsking) return unchanged(state);
  const next = { ...state, answers: [...state.answers, { from, vote }] };
  if (
    !isEnough(
      next.answers.map((answer) => answer.from).toSorted((a, b) => a - b),
      setup,
    )
  )
    return unchanged(next);
  const [a, b] = newestOfEachPlan(next.answers.flatMap((answer) => answer.vote ?? []));
  const plan = a && b ? setup.follow(own, a, b) : setup.propose(own, a?.plan ?? null);
  return propose(next, plan, setup);
}

function onVote(state: Proposer, from: NodeId, { attempt, plan }: Vote, setup: Setup): Transition<FundVote> {
  if (setup.isLean || state.signed.includes(plan)) return unchanged(state);
  const counted = withNode(state.votes[attempt] ?? [], from);
  if (!isEnough(counted, setup))
    return unchanged({ ...state, votes: { ...state.votes, [attempt]: counted } });
  return {
    state: { ...state, signed: [...state.signed, plan] },
    effects: [{ kind: "decide", decision: { value: plan } }],
  };
}
