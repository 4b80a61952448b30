import type { Game } from "../games/index.ts";
import type { Puzzle } from "./puzzle.ts";

export interface Listed {
  /** Results are stored under this number, so it must not change. */
  readonly number: number;
  readonly title: string;
  /** The slug of the lesson that contains it, if any. */
  readonly lesson: string | null;
}

/** A level on the board, where each tap delivers one message. */
export interface Level extends Listed {
  /** The number of moves in a good solution. */
  readonly par: number;
  /** Loads only the protocol that the level needs. */
  readonly load: () => Promise<Puzzle>;
}

/** A level that is played in rounds. */
export interface GameLevel extends Listed {
  readonly load: () => Promise<Game>;
}

const voting = async () => import("./voting.ts");
const paxos = async () => import("./paxos.ts");
const multiPaxos = async () => import("./multi-paxos.ts");
const raft = async () => import("./raft.ts");
const fastPaxos = async () => import("./fast-paxos.ts");
const liar = async () => import("../games/liar/rounds.ts");

const entry = <Name extends string>(
  number: number,
  title: string,
  lesson: string | null,
  par: number,
  file: () => Promise<Record<NoInfer<Name>, () => Puzzle>>,
  name: Name,
): Level => ({ number, title, lesson, par, load: async () => (await file())[name]() });

export const levels: readonly Level[] = [
  entry(1, "First come, first served", null, 4, voting, "firstProposalWins"),
  entry(2, "Voting again", null, 5, voting, "votingAgain"),
  entry(3, "The stubborn proposer", "02-single-decree", 4, paxos, "ignoredReports"),
  entry(4, "The broken promise", "02-single-decree", 6, paxos, "brokenPromise"),
  entry(5, "The forgotten promise", "03-failures", 7, paxos, "forgottenPromise"),
  entry(6, "Old promises", "03-failures", 7, paxos, "oldPromises"),
  entry(7, "A vote without a promise", "03-failures", 5, paxos, "voteWithoutPromise"),
  entry(8, "Multi-Paxos: the stale entry", "05b-multi-paxos-in-code", 6, multiPaxos, "staleEntry"),
  entry(9, "Raft: the forgotten vote", "10-relatives", 5, raft, "forgottenVote"),
  entry(10, "Raft: the longer log", "10-relatives", 5, raft, "longerLog"),
  entry(11, "Raft: figure 8", "10-relatives", 6, raft, "figure8"),
  entry(12, "Fast Paxos: the collision", "08-fast-paxos", 7, fastPaxos, "anyReportedValue"),
];

export const gameLevels: readonly GameLevel[] = [
  {
    number: 13,
    title: "PBFT: the lying primary",
    lesson: "09-byzantine",
    load: async () => (await liar()).equivocation(),
  },
  {
    number: 14,
    title: "PBFT: the next primary",
    lesson: "09-byzantine",
    load: async () => (await liar()).hiddenCertificate(),
  },
  {
    number: 15,
    title: "The duel",
    lesson: "04-duels",
    load: async () => (await import("../games/duel.ts")).duel(),
  },
];

export const allLevels: readonly (Level | GameLevel)[] = [...levels, ...gameLevels];

export const gameLevelNumbered = (number: number): GameLevel | undefined =>
  gameLevels.find((level) => level.number === number);

/** @throws RangeError if there is no such level on the board. */
export function levelNumbered(number: number): Level {
  const found = levels.find((level) => level.number === number);
  if (found) return found;
  throw new RangeError(
    `Unknown level ${JSON.stringify(number)}; expected a number from 1 to ${allLevels.length}.`,
  );
}
