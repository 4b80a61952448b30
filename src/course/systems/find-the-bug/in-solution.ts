// Reads and writes the schedules in the text of a solution, so that the board and the editor show the same run.
import type { Script } from "../../../protocols/core/index.ts";
import { replay } from "./replay.ts";
import { formatStep, linesOf } from "./steps.ts";
import { suspects, type SuspectName, type V } from "./suspects.ts";

/** Matches a function that only returns a template literal, as in the stub: first its beginning, and then the schedule. */
const patternOf = (name: SuspectName): RegExp =>
  new RegExp(
    String.raw`^(export function ${name}\(\)[\s:\w]*\{\s*return \x60)([^\x60$\\]*)(?=\x60;?\s*\})`,
    "m",
  );

interface Schedule {
  /** Each paragraph of the schedule is one move. */
  readonly moves: readonly Script<V>[];
  /** Why the rest cannot be played, or null. */
  readonly impossible: string | null;
}

/** Returns null if the function computes its schedule in some other way. */
export function readSchedule(solution: string, name: SuspectName): Schedule | null {
  const schedule = patternOf(name).exec(solution)?.[2];
  if (schedule === undefined) return null;
  const { script, impossible } = replay(name, schedule);
  const left = [...script];
  const moves = schedule.split(/\n\s*\n/).map((paragraph) => left.splice(0, linesOf(paragraph).length));
  return { moves: moves.filter(({ length }) => length > 0), impossible };
}

export function writeSchedule(solution: string, name: SuspectName, moves: readonly Script<V>[]): string {
  const { nodes } = suspects[name].model;
  const paragraphs = moves.map((move) => move.map((action) => `    ${formatStep(action, nodes)}\n`).join(""));
  return solution.replace(
    patternOf(name),
    (_, beginning: string) => `${beginning}\n${paragraphs.join("\n")}  `,
  );
}
