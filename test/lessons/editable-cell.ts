import { stripVTControlCharacters } from "node:util";
import { type Cell, type CodeCell, type Notebook, type Output } from "../../src/kernel/ipynb/index.ts";
import { runCells } from "../../src/kernel/ipynb/run.ts";
import { findDependencies } from "../../src/lab/shared/needed-cells.ts";
import { startLessonKernel } from "./support/kernel.ts";

/** A place in a lesson where the learner writes code, and what learners write there. */
export interface EditableCell {
  readonly id: string;
  /** Cells whose output tells the learner how it went; the cell itself may be one. */
  readonly judgedBy: readonly string[];
  /** Text of the cell as it comes. Each answer takes its place. */
  readonly replace: string;
  /** Matches the output for the solution, and for no mistake. */
  readonly praise: RegExp;
  /** The function that an exercise's judge checks. The feedback on a mistake shows a call of it, and no ✓. */
  readonly judgedFunction?: string;
  /** What the learner reads if they change nothing. */
  readonly untouched: RegExp;
  /** The solution that the lesson names. */
  readonly solution: string;
  /** At least three usual ones, each with the words by which the learner sees it. */
  readonly mistakes: readonly { readonly code: string; readonly seen: RegExp; readonly showsNoCall?: true }[];
}

/** What it takes to try an answer, without the expectations about its output. */
type Place = Pick<EditableCell, "id" | "judgedBy" | "replace" | "solution">;

/** Code in the place of `cell.replace`. */
export interface Answer {
  readonly cell: Place;
  readonly code: string;
}

/**
 * What the learner reads after each answer, in a real kernel. The editable cells above it, and the other places in the same
 * cell, have their solutions.
 */
export async function outputsAfter(
  answers: readonly Answer[],
  lesson: { readonly notebook: Notebook; readonly cells: readonly Place[] },
): Promise<readonly string[]> {
  const lastRun = new Map<string | undefined, string>();
  const runs = answers.map((answer) => {
    const code = withAnswer(lesson.notebook, lesson.cells, answer);
    const judges = code.filter(({ id = "" }) => answer.cell.judgedBy.includes(id));
    const needed = [...findDependencies(code, ...judges), ...judges];
    // Most of what the judges need is the same for all answers, and some of it takes long.
    const toRun = code.filter((cell) => {
      const text = [...findDependencies(code, cell), cell].map(({ source }) => source).join("\n");
      const isDue = needed.includes(cell) && (judges.includes(cell) || lastRun.get(cell.id) !== text);
      if (isDue) lastRun.set(cell.id, text);
      return isDue;
    });
    return toRun.map((cell) => ({ ...cell, outputs: [], metadata: { tags: ["raises-exception"] } }));
  });
  const kernel = await startLessonKernel("off");
  const { notebook, end } = await runCells({ ...lesson.notebook, cells: runs.flat() }, kernel).finally(
    async () => kernel.shutdown(),
  );
  if (end.kind !== "completed") throw new Error(`The run ended early (${end.kind}), at:\n${end.source}`);
  const ran = [...notebook.cells] as CodeCell[];
  return answers.map(({ cell }, nth) =>
    ran
      .splice(0, runs[nth]!.length)
      .flatMap(({ id = "", outputs }) => (cell.judgedBy.includes(id) ? outputs : outputs.filter(isError)))
      .map(textOf)
      .join("\n"),
  );
}

function withAnswer(notebook: Notebook, all: readonly Place[], answer: Answer): readonly CodeCell[] {
  const code = notebook.cells.filter((cell: Cell) => cell.cell_type === "code");
  const placeOf = ({ id }: Place): number => code.findIndex((cell) => cell.id === id);
  const written = all.filter((cell) => placeOf(cell) <= placeOf(answer.cell));
  return code.map((cell) => {
    let { source } = cell;
    for (const one of written.filter(({ id }) => id === cell.id))
      source = source.replace(one.replace, () => (one === answer.cell ? answer.code : one.solution));
    return { ...cell, source };
  });
}

const isError = ({ output_type: type }: Output): boolean => type === "error";

/** Begins what a cell has thrown. */
export const thrown = "The cell throws:";

export function textOf(output: Output): string {
  if (output.output_type === "error") return `${thrown} ${output.ename}: ${output.evalue}`;
  const text = "data" in output ? output.data["text/plain"] : "text" in output && output.text;
  return typeof text === "string" ? stripVTControlCharacters(text) : "";
}
