/** The challenges that end the opening game: take one rule away, and break Paxos. A link names one, with the sender's score. */
import { formatCount } from "../../../text/index.ts";
import { voteModel } from "../vote/model.ts";
import { rulesFrom, voteRules } from "../vote/rules.ts";
import { bothSigned, startingWith, type Beat } from "./beat.ts";
import { bothBegin, strayVote } from "./script.ts";

export interface Challenge {
  /** Its name in a link, which must not change. */
  readonly slug: string;
  /** The round that supplies the rule, counted from 0. */
  readonly round: number;
  readonly rule: string;
  /** What happens without the rule. */
  readonly instead: string;
  /** The fewest moves that win it. */
  readonly par: number;
}

/** Without the second rule, Paxos can get stuck but stays safe, so that one has no challenge. */
export const challenges: readonly Challenge[] = [
  {
    slug: "quorum",
    round: 0,
    rule: "A proposer needs two answers to propose, and two votes to sign.",
    instead: "One answer or one vote is now enough.",
    par: 4,
  },
  {
    slug: "adoption",
    round: 2,
    rule: "If an answer reports a vote, the proposer adopts its plan.",
    instead: "A proposer now keeps its own plan, whatever vote it hears of.",
    par: 8,
  },
  {
    slug: "promise",
    round: 3,
    rule: "A voter that has answered an attempt refuses all older ones.",
    instead: "A voter now votes in an old attempt, even after answering a newer one.",
    par: 8,
  },
  {
    slug: "newest",
    round: 4,
    rule: "Of two different votes, the proposer follows the newer.",
    instead: "Of two different votes, a proposer now follows the first that it hears of.",
    par: 9,
  },
];

export interface Dare {
  readonly challenge: Challenge;
  /** The sender's number of moves, if the challenge came in a link. */
  readonly moves?: number;
}

export const fragmentFor = ({ slug }: Challenge, moves: number): string => `#without-${slug}-in-${moves}`;

/** The challenge that the fragment of a link names. A score that nobody can have made is left out. */
export function dareIn(fragment: string): Dare | undefined {
  const [, slug, score] = /^#without-([a-z]+)(?:-in-(\d{1,4})\b)?/i.exec(fragment) ?? [];
  const challenge = challenges.find((one) => one.slug === slug?.toLowerCase());
  return challenge && { challenge, ...(Number(score) >= challenge.par && { moves: Number(score) }) };
}

export function beatFor({ challenge: { round, instead, par }, moves }: Dare): Beat {
  const { name, missing } = voteRules[round]!;
  // Two different votes take a third attempt, and it keeps the game short to begin with the first of them.
  const [attempts, opening] = name === "follow" ? [[[1, 3], [2]], strayVote] : [[[1], [2]], bothBegin];
  const model = voteModel({ ...rulesFrom([], "correct"), [name]: missing }, voteRules.length, attempts);
  return {
    kind: "attack",
    model: startingWith(model, opening),
    goal:
      moves === undefined
        ? "One rule is gone. Break Paxos."
        : `One rule is gone. Break Paxos in ${moves} moves.`,
    says: `${instead} Tap the messages in an order that gets both plans signed.`,
    aim: bothSigned,
    deadEnd: "From here, the rules that are left keep the fund safe.",
    result: "Both plans signed.",
    verdict: "You broke Paxos.",
    moral: `${moves === undefined ? "" : `The sender took ${formatCount(moves, "move")}. `}Nobody can do it in fewer than ${par}.`,
    onward: moves === undefined ? "Take another rule" : "Invent Paxos yourself",
  };
}
