/** A beat of the opening game is one position with one goal. The player taps until the beat ends, or can no longer end. */
import type { Model, NodeId } from "../../../protocols/core/index.ts";
import { deliver, runOf } from "../../../tools/board/index.ts";
import { requestOf } from "../vote/model.ts";
import type { FundVote } from "../vote/protocol.ts";
import { after, factsOf, wayTo, type Position, type Tap, type Test } from "./position.ts";

export type Mood = "sly" | "glad" | "shocked" | "sour";

/** The checker's reaction to a position within a beat, and the goal from there on. */
interface Turn {
  readonly when: Test;
  readonly says?: string;
  readonly mood?: Mood;
  readonly goal?: string;
}

export interface BeatWords {
  readonly goal: string;
  /** What the checker says at the start. */
  readonly says: string;
  /** What the goal asks for. */
  readonly aim: Test;
  /** Where the beat ends, if its aim is out of reach. */
  readonly bounces?: Test;
  /** The last of those that apply is shown. */
  readonly turns?: readonly Turn[];
  /** What the checker says once the beat can no longer end. */
  readonly deadEnd?: string;
  /** The two lines of the closing headline. */
  readonly result: string;
  readonly verdict: string;
  /** What the checker says at the end. */
  readonly moral: string | ((end: Position) => string);
  /** The label of the button that leads on. */
  readonly onward: string;
}

export interface Beat extends BeatWords {
  readonly model: Model<FundVote>;
  /** Whether the beat shows a flaw, puts a good rule to the test, or defeats a wrong one. */
  readonly kind: "attack" | "test" | "defeat";
  /** A later position, as Colaba sees it. The first tap fills one of its unknown boxes, and the beat goes on from that past. */
  readonly hindsight?: Position;
}

const endOf = ({ aim, bounces }: BeatWords): Test => bounces ?? aim;

/** A node begins its next attempt, crashes, or has its latest question or proposal delivered to some voters. */
export type Move =
  | readonly [proposer: NodeId, kind: "begins"]
  | readonly [node: NodeId, kind: "crashes"]
  | readonly [proposer: NodeId, kind: "question" | "proposal", ...voters: NodeId[]];

function scriptOf(position: Position, [node, kind, ...voters]: Move): Tap {
  if (kind === "crashes") return [{ kind: "crash", node }];
  const begun = position.steps.filter(({ action }) => action.kind === "request").length;
  if (kind === "begins") return [requestOf(node, begun + 1)];
  // Under unusual rules, the message may never have been sent.
  const [sent] = position.state.inFlight
    .filter(({ from, message }) => from === node && message.kind === kind)
    .toSorted((a, b) => b.message.attempt - a.message.attempt);
  return sent ? deliver(position, sent, voters, true) : [];
}

/** The model with these moves as its start. */
export function startingWith(model: Model<FundVote>, moves: readonly Move[]): Model<FundVote> {
  const { steps } = moves.reduce((position, move) => after(position, scriptOf(position, move)), runOf(model));
  return { ...model, startAfter: steps.map(({ action }) => action) };
}

export const canEnd = (beat: Beat, position: Position = runOf(beat.model)): boolean =>
  wayTo(position, endOf(beat), "any") !== null;

/** A shortest way to the end of a beat, which must be within reach. */
export function solutionOf(beat: Beat, position: Position = runOf(beat.model)): readonly Tap[] {
  return wayTo(position, endOf(beat), "shortest")!;
}

/** What the screen says in a position of a beat. */
export interface Moment {
  readonly state: "playing" | "over" | "lost";
  readonly headline: readonly [string, string?];
  readonly says: string;
  readonly mood: Mood;
}

export function momentIn(beat: Beat, position: Position): Moment {
  const facts = factsOf(position);
  if (endOf(beat)(facts)) {
    const { result, verdict, moral, kind, bounces } = beat;
    const says = typeof moral === "string" ? moral : moral(position);
    const mood = kind === "test" || (kind === "attack" && bounces) ? "sour" : "glad";
    return { state: "over", headline: [result, verdict], says, mood };
  }
  if (!canEnd(beat, position)) {
    const says = beat.deadEnd ?? "There is no way on from here.";
    return { state: "lost", headline: ["Dead end.", "Undo one tap."], says, mood: "sour" };
  }
  const turn = beat.turns?.findLast(({ when }) => when(facts));
  return {
    state: "playing",
    headline: [turn?.goal ?? beat.goal],
    says: turn?.says ?? beat.says,
    mood: turn?.mood ?? "sly",
  };
}

/** The taps without the last one, and without any others that an earlier release let the player make in a lost position. */
export function undone(beat: Beat, taps: readonly Tap[]): readonly Tap[] {
  const before = taps.slice(0, -1);
  return before.length === 0 || canEnd(beat, runOf(beat.model, before.flat()))
    ? before
    : undone(beat, before);
}

export const bothSigned: Test = ({ signed }) => signed.length === 2;
export const oneSigned: Test = ({ signed }) => signed.length === 1;
