/** The vote as the sheet shows it. Each round's ideas appear only once the learner has met them. */
import type {
  Arrival,
  Model,
  NodeId,
  Obstacle,
  Phrasebook,
  ProtocolTypes,
  SheetAct,
  SheetLens,
} from "../../../protocols/core/index.ts";
import { agreement } from "../../../protocols/properties/index.ts";
import type { Line, Table } from "../rule.ts";
import type { Trial } from "../runs.ts";
import {
  fundVote,
  names,
  plans,
  proposers,
  voters,
  wantedBy,
  type FundVote,
  type Vote,
  type VoteRules,
} from "./protocol.ts";
import { rulesFrom, voteRules } from "./rules.ts";

/** The attempt numbers of Colaba, and those of Dadar. */
export type Attempts = readonly (readonly number[])[];

/** Proposers ask first from the third rule on, and attempts have visible numbers from the fourth. */
export const asksWith = (ruleCount: number): boolean => ruleCount >= 3;
const isNumberedWith = (ruleCount: number): boolean => ruleCount >= 4;

export const requestOf = (node: NodeId, attempt: number) =>
  ({ kind: "request", node, request: { attempt, value: wantedBy(node) } }) as const;

/** @param ruleCount how many of the rules the learner has supplied. */
export function voteModel(rules: VoteRules, ruleCount: number, attempts: Attempts): Model<FundVote> {
  return {
    protocol: fundVote(rules, { asks: asksWith(ruleCount) }),
    nodes: names,
    requests: proposers.flatMap((node, index) =>
      attempts[index]!.map((attempt) => ({ node, request: requestOf(node, attempt).request })),
    ),
    requestOrder: "listed",
    properties: [agreement()],
    phrases: phrasesFor(rules, isNumberedWith(ruleCount)),
  };
}

/** A tempting repair that needs no numbers: a voter votes only for the proposer whose question has reached it last. */
export function lastCallerModel(rules: VoteRules): Model<FundVote> {
  const loyal: VoteRules = { ...rules, mayVote: (attempt, _, answered) => attempt === answered };
  const { protocol, ...model } = voteModel(loyal, 3, [[1], [2]]);
  const step: typeof protocol.step = (state, input, context) => {
    const isAsked = input.kind === "message" && input.message.kind === "question";
    return protocol.step(isAsked ? { ...state, answered: 0 } : state, input, context);
  };
  return { ...model, protocol: { ...protocol, step } };
}

/** The last of the learner's rules, in the model of an attack on it. */
export function trialOf(tables: readonly Table[], attempts: Attempts): Trial<FundVote> {
  const [rules, rule] = [rulesFrom(tables, "missing"), voteRules[tables.length - 1]!];
  const modelWith = (line: Line) =>
    withCrashes(voteModel({ ...rules, [rule.name]: line }, tables.length, attempts));
  return { rule, line: rules[rule.name], modelWith };
}

/** The checker may crash a voter and a proposer. */
export const withCrashes = <V extends ProtocolTypes>(model: Model<V>): Model<V> => ({
  ...model,
  crashes: { most: 2, strikes: "between steps" },
});

function phrasesFor(rules: VoteRules, isNumbered: boolean): Phrasebook<FundVote> {
  const inAttempt = ({ attempt }: Pick<Vote, "attempt">): string =>
    isNumbered ? ` in attempt ${attempt}` : "";
  const answer = (vote: Vote | null): string =>
    vote ? `“I voted for the ${vote.plan}${inAttempt(vote)}”` : "“I have not voted”";
  return {
    letter(message) {
      if (message.kind === "question") return `the question${inAttempt(message)}`;
      if (message.kind === "answer") return `the answer ${answer(message.vote)}`;
      return `${message.kind === "vote" ? "a vote for" : "the proposal of"} the ${message.plan}${inAttempt(message)}`;
    },
    act(message) {
      if (message.kind === "question") return `asks about earlier votes${inAttempt(message)}`;
      if (message.kind === "answer") return `answers ${answer(message.vote)}`;
      return `${message.kind === "vote" ? "votes for" : "proposes"} the ${message.plan}${inAttempt(message)}`;
    },
    wish: ({ value }) => `to try for the ${value}`,
    decision: ({ value }) => `signs for the ${value}`,
    picture: {
      // The game never shows the stage, so its nodes need no cards.
      disk: () => ({}),
      memory: () => ({}),
      face: ({ kind }) => ({ word: kind, glyphs: [] }),
      obstacles: (arrival) => obstaclesTo(arrival, isNumbered),
      sheet: lensFor(rules, isNumbered),
    },
  };
}

function lensFor({ enough, voteAgain }: VoteRules, isNumbered: boolean): SheetLens<FundVote["message"]> {
  const isFinal = plans.every((earlier) => plans.every((plan) => !voteAgain(earlier, plan)));
  return {
    voters,
    read: (message) => [actIn(message)],
    isChosenBy: (members) => members.length > 0 && enough(members.map((node) => names[node]!)),
    label: (attempt) => (isNumbered ? `#${attempt as number}` : ""),
    closes: isNumbered ? "left" : isFinal ? "row" : "nothing",
    isMeeting: true,
  };
}

function actIn(message: FundVote["message"]): SheetAct {
  const ballot = message.attempt;
  if (message.kind === "question") return { kind: "ask", ballot };
  if (message.kind !== "answer")
    return { kind: message.kind === "vote" ? "vote" : "propose", ballot, value: message.plan };
  return {
    kind: "promise",
    ballot,
    last: message.vote && { ballot: message.vote.attempt, value: message.vote.plan },
  };
}

function obstaclesTo(
  { state, message }: Arrival<FundVote>,
  isNumbered: boolean,
): readonly (Obstacle<FundVote> | false)[] {
  if (!("answered" in state)) {
    const fresh = { ...state, attempt: message.attempt, isAsking: true, answers: [], signed: [] };
    return [
      {
        text: message.kind === "vote" ? "I have already signed." : "I have stopped asking.",
        without: { state: fresh },
      },
    ];
  }
  const { answered, vote } = state;
  return [
    vote !== null && {
      text: `I have already voted for the ${vote.plan}.`,
      without: { state: { answered, vote: null } },
    },
    isNumbered && {
      text: `I have answered attempt ${answered}.`,
      without: { state: { answered: 0, vote: null } },
    },
  ];
}
