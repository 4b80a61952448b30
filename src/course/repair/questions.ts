import { judgeRaft } from "./raft/judge.ts";
import { openingLevel, type Verdict } from "./repair.ts";
import type { Table } from "./rule.ts";
import { judgeVote } from "./vote/judge.ts";

/** What a page asks of the checker. */
export interface Question {
  readonly level: number;
  /** The last of them is to be judged. */
  readonly tables: readonly Table[];
}

export const answerTo = ({ level, tables }: Question): Verdict =>
  level === openingLevel ? judgeVote(tables) : judgeRaft(level, tables[0]!);
