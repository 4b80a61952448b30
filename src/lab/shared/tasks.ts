/** The tasks of a lesson: the things that a learner has to do to complete a section. Running a cell is not one of them. */

import { levelIn, readQuestion } from "../../kernel/ipynb/browser.ts";
import { formatCount, formatList } from "../../text/index.ts";
import type { LessonCell, Output } from "../host/lessons.ts";
import { isGame } from "./cells.ts";

export type Task = "question" | "game" | "level" | "check";

export function taskOf(cell: LessonCell): Task | null {
  if (cell.kind !== "code") return cell.rightChoice === undefined ? null : "question";
  if (cell.passMessage !== undefined) return "check";
  if (levelOf(cell) !== null) return "level";
  return cell.outputs.some(isGame) ? "game" : null;
}

/** The number of the level that a cell shows, or null. */
export function levelOf(cell: LessonCell): number | null {
  const game = cell.kind === "code" ? cell.outputs.find(isGame) : undefined;
  return game && "data" in game ? levelIn(game.data["text/html"]) : null;
}

/** Whether the cell is a question whose answer has been settled, and is still among its choices. */
export function isAnswered(cell: LessonCell): boolean {
  if (cell.kind === "code" || cell.rightChoice === undefined || cell.answer?.isSettled !== true) return false;
  return readQuestion(cell.source, cell.rightChoice)?.choices.includes(cell.answer.choice) === true;
}

/** Whether a check has printed its `passMessage`. A traceback does not count, because it may quote the check's source. */
export const showsPass = (outputs: readonly Output[], passMessage: string): boolean =>
  outputs.some((output) => {
    const text = "data" in output ? output.data["text/plain"] : "text" in output && output.text;
    return typeof text === "string" && text.includes(passMessage);
  });

const verbs: Readonly<Record<Task, string>> = {
  question: "answer",
  game: "win",
  level: "win",
  check: "pass",
};

/** Describes some tasks as an instruction, such as `answer 2 questions and win 1 level`. */
export function describeTasks(tasks: readonly Task[]): string {
  const count = (kind: Task): number => tasks.filter((task) => task === kind).length;
  return formatList([...new Set(tasks)].map((kind) => `${verbs[kind]} ${formatCount(count(kind), kind)}`));
}
