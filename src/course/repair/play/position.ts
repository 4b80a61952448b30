/** What the player can tap in a position of the vote, what has happened in it, and where it can still lead. */
import type { NodeId, Script } from "../../../protocols/core/index.ts";
import { deliver, take, type BoardRun } from "../../../tools/board/index.ts";
import { requestOf } from "../vote/model.ts";
import { colaba, dadar, voters, type FundVote, type Proposer, type Vote } from "../vote/protocol.ts";

export type Position = BoardRun<FundVote>;
export type Tap = Script<FundVote>;
type Step = Position["steps"][number];

export const after = (position: Position, tap: Tap): Position => tap.reduce(take<FundVote>, position);

/** Every message so far, with its sender. */
export const sentIn = ({ steps }: Position) =>
  steps.flatMap(({ outcome }) =>
    outcome.seen.flatMap(({ node, event }) => (event.kind === "send" ? { node, ...event.message } : [])),
  );

/** The plans that have been signed, in order, each with the attempt that won. */
const signaturesIn = ({ steps }: Position): readonly Vote[] =>
  steps.flatMap(({ action, outcome }) =>
    action.kind === "deliver" &&
    action.message.kind === "vote" &&
    outcome.seen.some(({ event }) => event.kind === "decide")
      ? action.message
      : [],
  );

/** Whether a voter that is up would vote for a proposal now, or once it has answered that attempt's question. */
export function wouldVote(
  { model: { protocol }, state }: Position,
  self: NodeId,
  { attempt, plan }: Vote,
  isAskedFirst = false,
): boolean {
  const receive = (before: FundVote["state"], message: FundVote["message"]) =>
    protocol.step(before, { kind: "message", from: colaba, message }, { self, now: 0 });
  const now = state.nodes[self]!.state!;
  const voter = isAskedFirst ? receive(now, { kind: "question", attempt }).state : now;
  return receive(voter, { kind: "proposal", attempt, plan }).effects.length > 0;
}

/** The messages to live voters from the latest attempt of each live proposer, unless that is signed. No other is ever offered. */
function waitingIn(position: Position): Position["state"]["inFlight"] {
  const { nodes, inFlight } = position.state;
  const signatures = signaturesIn(position);
  return inFlight.filter(
    ({ from, to, message: { attempt } }) =>
      voters.includes(to) &&
      nodes[to]!.isUp &&
      nodes[from]!.isUp &&
      attempt === (nodes[from]!.state as Proposer).attempt &&
      !signatures.some((signature) => signature.attempt === attempt),
  );
}

/**
 * A box offers one message, until it has a vote. That is the proposal, even if it will be refused, or else the question. A late
 * question comes first only if it wins the voter over.
 */
export function tapsAt(position: Position): readonly Tap[] {
  if (position.broken !== null) return [];
  const waiting = waitingIn(position);
  const deliveries = waiting.filter(({ from, to, message }) => {
    const { attempt, proposed } = position.state.nodes[from]!.state as Proposer;
    if (proposed === null) return true;
    const inBox = waiting.filter((other) => other.from === from && other.to === to);
    if (inBox.length === 1) return message.kind === "proposal";
    const proposal = { attempt, plan: proposed };
    const asksFirst = !wouldVote(position, to, proposal) && wouldVote(position, to, proposal, true);
    return asksFirst === (message.kind === "question");
  });
  return [
    ...deliveries.map((envelope) => deliver(position, envelope, [envelope.to], true)),
    ...retriesIn(position),
  ];
}

/** A proposer that has not signed may begin its next attempt, if the model has one. */
const retriesIn = ({ model, state: { nodes } }: Position): readonly Tap[] =>
  model.requests!.flatMap(({ node, request }) => {
    const own = nodes[node]!.state as Proposer;
    const isDue = nodes[node]!.isUp && own.attempt > 0 && own.attempt < request.attempt;
    return isDue && own.signed.length === 0 ? [[requestOf(node, request.attempt)]] : [];
  });

/** What the script may ask about a position. */
export interface Facts {
  /** The plan of each signature, in order. */
  readonly signatures: readonly string[];
  /** The distinct plans among them. */
  readonly signed: readonly string[];
  readonly colaba: Proposer;
  readonly dadar: Proposer;
  /** The attempts in which a proposal that the player delivered has been refused. */
  readonly refused: readonly number[];
  /** How many questions the player has delivered after their proposer had stopped asking. */
  readonly lateAnswers: number;
  /** Whether the player has moved, nothing is signed, and whatever is left to tap would be refused. */
  readonly isJammed: () => boolean;
  readonly isExhausted: () => boolean;
}

export type Test = (facts: Facts) => boolean;

const refusedIn = ({ action, outcome }: Step): number | readonly never[] =>
  action.kind === "deliver" &&
  action.message.kind === "proposal" &&
  !outcome.seen.some(({ event }) => event.kind === "send")
    ? action.message.attempt
    : [];

const isLateQuestion = ({ action, before }: Step): boolean =>
  action.kind === "deliver" &&
  action.message.kind === "question" &&
  !(before.nodes[action.from]!.state as Proposer).isAsking;

export function factsOf(position: Position): Facts {
  const { model, steps, state } = position;
  const own = steps.slice(model.startAfter?.length);
  const signatures = signaturesIn(position).map(({ plan }) => plan);
  const proposerAt = (node: NodeId) => (state.nodes[node]!.state ?? model.protocol.initial(node)) as Proposer;
  const isRefused = (tap: Tap): boolean =>
    after(position, tap).steps.slice(steps.length).flatMap(refusedIn).length > 0;
  return {
    signatures,
    signed: [...new Set(signatures)],
    colaba: proposerAt(colaba),
    dadar: proposerAt(dadar),
    refused: own.flatMap(refusedIn),
    lateAnswers: own.filter(isLateQuestion).length,
    isJammed: () => own.length > 0 && signatures.length === 0 && tapsAt(position).every(isRefused),
    isExhausted: () => tapsAt(position).length === 0,
  };
}

/** Leaves out what cannot matter any more: answers that have been acted on, votes in earlier attempts, and abandoned messages. */
function keyOf(position: Position): string {
  const states = position.state.nodes.map(({ state }) => {
    if (!state || "answered" in state) return state;
    const { attempt, isAsking, answers, proposed, votes, signed } = state;
    return [attempt, isAsking && answers, proposed, signed.length === 0 && votes[attempt], signed];
  });
  const waiting = waitingIn(position).map(({ to, message }) => [to, message.kind, message.attempt]);
  return JSON.stringify([states, waiting, factsOf(position).refused.length > 0]);
}

/**
 * The taps that lead to a position which passes the test, or null if there are none.
 * @param order the search for any way is depth first, and much quicker if there is one.
 */
export function wayTo(start: Position, test: Test, order: "shortest" | "any"): readonly Tap[] | null {
  const seen = new Set<string>();
  const open: { position: Position; way: readonly Tap[] }[] = [{ position: start, way: [] }];
  while (open.length > 0) {
    const { position, way } = (order === "shortest" ? open.shift() : open.pop())!;
    if (test(factsOf(position))) return way;
    for (const tap of tapsAt(position)) {
      const next = after(position, tap);
      const key = keyOf(next);
      if (!seen.has(key)) open.push({ position: next, way: [...way, tap] });
      seen.add(key);
    }
  }
  return null;
}
