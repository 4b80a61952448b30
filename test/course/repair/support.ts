import { runOf } from "../../../src/tools/board/index.ts";
import {
  levelRepairs,
  rounds,
  tableOf,
  type Attack,
  type Line,
  type Repair,
  type RuleQuestion,
} from "../../../src/course/repair/index.ts";
import { replayed } from "../../../src/course/repair/runs.ts";

/** The repairs of each game, by level. */
export const games: Record<number, readonly Repair[]> = {
  0: rounds,
  10: [levelRepairs[10]!],
  11: [levelRepairs[11]!],
};

export const tableFor = ({ rule }: RuleQuestion, line: string) =>
  // oxlint-disable-next-line no-implied-eval, no-new-func -- The lines are the course's own.
  tableOf(rule, new Function(...rule.parameters, `return (${line})`) as Line);

export const correctTables = (repairs: readonly Repair[]) =>
  repairs.map(({ rule }) => tableOf(rule, rule.correct));

/** Replays an attack by the board's reference semantics, on the learner's rules alone. Null if an action is impossible. */
export const replay = (repair: Repair, tables: readonly string[], { setting, taps }: Attack) =>
  replayed(runOf(repair.modelOf(tables, setting as never)), taps.flat());
