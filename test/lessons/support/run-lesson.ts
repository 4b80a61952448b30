import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { deserialize } from "node:v8";
import type { meanOf } from "paxoslab/experiments";
import type { voteSheet } from "paxoslab/figures";
import type { chosenIn } from "paxoslab/scenarios";
import type { whoCrashed, whoDecided, whoSent } from "paxoslab/sim";
import { afterAll, beforeAll } from "vitest";
import {
  parseNotebook,
  readNotebook,
  serializeNotebook,
  type CodeCell,
  type Notebook,
} from "../../../src/kernel/ipynb/index.ts";
import { runCells } from "../../../src/kernel/ipynb/run.ts";
import type { Kernel } from "../../../src/kernel/client/index.ts";
import type { LessonVariables } from "../generated/index.ts";
import { textOf } from "../editable-cell.ts";
import { folder, questionOf } from "../lessons.ts";
import { testAnswers } from "./answers.ts";
import { testEveryLesson } from "./every-lesson.ts";
import type { Goals } from "./goals.ts";
import { startLessonKernel } from "./kernel.ts";
import { variablesLiteral } from "./lesson-code.ts";
import "./mention.ts";
import { cellsWith, expectWholeRange, type Setting } from "./settings.ts";

/** Functions that many claims need, whether or not the lesson imports them. */
interface Helpers {
  readonly chosenIn: typeof chosenIn;
  readonly meanOf: typeof meanOf;
  readonly voteSheet: typeof voteSheet;
  readonly whoCrashed: typeof whoCrashed;
  readonly whoDecided: typeof whoDecided;
  readonly whoSent: typeof whoSent;
  /** Imports a module in the kernel. A query cannot use `import()`, because Vitest rewrites it. */
  readonly load: <Module>(specifier: string) => Promise<Module>;
}

type Query<Variables, Argument, T> = (
  variables: Variables,
  helpers: Helpers,
  argument: Argument,
) => T | Promise<T>;

interface Lesson<Variables> {
  /**
   * Calls `query` inside the kernel, with the variables that the lesson has after its last cell, and returns a copy of the
   * result. As with Playwright's `page.evaluate`, the function sees only its parameters and must return plain data.
   * `argument` reaches it as JSON.
   */
  read<T, Argument = undefined>(query: Query<Variables, Argument, T>, argument?: Argument): Promise<T>;
  /**
   * Runs the cells again with each setting, as a learner would after the whole lesson, and returns the query's result and the
   * text of what the cells show. This changes the lesson's variables, so such tests come after those that use `read`.
   */
  rerun<T = undefined>(
    cellIds: readonly string[],
    settings: readonly Setting[],
    query?: Query<Variables, undefined, T>,
  ): Promise<readonly { readonly result: T; readonly shown: string }[]>;
  /** The prose of a Markdown cell, without its links. For a question, this is the question and the explanation of its answer. */
  textOf(cellId: string): string;
  choicesOf(cellId: string): readonly string[];
  /** The choice that a question marks as correct. */
  correctChoice(cellId: string): string;
}

/**
 * Runs a lesson once, before the tests of the calling file, in the built kernel and with type errors counted as failures.
 * It also adds the tests that every lesson must pass, which play its games against `goals`.
 */
export async function runLesson<Slug extends keyof LessonVariables>(
  slug: Slug,
  goals: Goals = {},
): Promise<Lesson<LessonVariables[Slug]>> {
  const lesson = await readNotebook(join(folder, `${slug}.ipynb`));
  let kernel: Kernel | undefined;
  let executed: Notebook;
  beforeAll(async () => {
    kernel = await startLessonKernel("error");
    executed = await runToEnd(lesson, kernel);
  });
  afterAll(async () => kernel?.shutdown());
  testEveryLesson(slug, goals, lesson, () => executed);
  await testAnswers(slug, lesson);

  const cellOf = (id: string) => {
    const cell = lesson.cells.find((one) => one.id === id && one.cell_type === "markdown");
    if (cell === undefined) throw new Error(`${slug} has no Markdown cell with the id "${id}".`);
    return cell;
  };
  const ask = async (query: (...args: never[]) => unknown, argument?: unknown) =>
    evaluate(
      kernel!,
      `(${query.toString()})(${variablesLiteral(lesson)}, ${helpers}, ${JSON.stringify(argument)})`,
    );
  let isVaried = false;
  return {
    async read<T, Argument>(query: Query<LessonVariables[Slug], Argument, T>, argument?: Argument) {
      if (isVaried) throw new Error("rerun has changed the lesson's variables. Move this test before it.");
      return (await ask(query, argument)) as T;
    },
    async rerun<T>(
      cellIds: readonly string[],
      settings: readonly Setting[],
      query?: Query<LessonVariables[Slug], undefined, T>,
    ) {
      const cells = executed.cells.filter(
        (cell): cell is CodeCell => cell.cell_type === "code" && cellIds.includes(cell.id!),
      );
      if (cells.length !== cellIds.length)
        throw new Error(`${slug} lacks one of the code cells ${cellIds.join(", ")}.`);
      expectWholeRange(cells, settings);
      isVaried = true;
      const results = [];
      for (const setting of settings) {
        const ran = await runToEnd({ ...lesson, cells: cellsWith(cells, setting) }, kernel!);
        const shown = (ran.cells as CodeCell[])
          .slice(1)
          .flatMap(({ outputs }) => outputs.map(textOf))
          .join("\n");
        results.push({ result: (query && (await ask(query))) as T, shown });
      }
      return results;
    },
    textOf(id) {
      const question = questionOf(cellOf(id));
      const text = question === null ? cellOf(id).source : `${question.text}\n\n${question.explanation}`;
      // "[lesson 05](…)" must not count as a mention of the number 5.
      return text.replaceAll(/\[[^\]]*\]\([^)]*\)/g, "[…]");
    },
    choicesOf: (id) => questionOf(cellOf(id))!.choices,
    correctChoice(id) {
      const question = questionOf(cellOf(id));
      if (question === null) throw new Error(`The cell "${id}" of ${slug} is not a question.`);
      return question.choices[question.right]!;
    },
  };
}

async function runToEnd(lesson: Notebook, kernel: Kernel): Promise<Notebook> {
  const { notebook, end } = await runCells(lesson, kernel);
  // A file has its JSON keys sorted, and the digests of the stored figures depend on that order.
  if (end.kind === "completed") return parseNotebook(serializeNotebook(notebook), "the executed lesson");
  const reason = end.kind === "failed" ? stripVTControlCharacters(end.traceback) : end.kind;
  throw new Error(`Code cell ${end.number} of ${end.total} did not finish: ${reason}\n\n${end.source}`);
}

const helpers = `{
  ...(await import("paxoslab/sim")),
  ...(await import("paxoslab/experiments")),
  chosenIn: (await import("paxoslab/scenarios")).chosenIn,
  voteSheet: (await import("paxoslab/figures")).voteSheet,
  load: (specifier) => import(specifier),
}`;

type Evaluation =
  | { readonly status: "ok"; readonly data: { readonly "text/plain": string } }
  | { readonly status: "error"; readonly ename: string; readonly evalue: string };

/** Unlike JSON, V8's serialisation preserves `undefined`, sets and maps, and rejects functions instead of dropping them. */
async function evaluate(kernel: Kernel, expression: string): Promise<unknown> {
  const encoded = `process.getBuiltinModule("node:v8").serialize(await ${expression}).toString("base64")`;
  const { content } = await kernel.request("shell", "execute_request", {
    code: "",
    silent: true,
    store_history: false,
    stop_on_error: false,
    allow_stdin: false,
    user_expressions: {
      result: `((text) => ({ [Symbol.for("Jupyter.display")]: () => ({ "text/plain": text }) }))(${encoded})`,
    },
  });
  const { result } = content["user_expressions"] as { readonly result: Evaluation };
  if (result.status === "ok") return deserialize(Buffer.from(result.data["text/plain"], "base64"));
  throw new Error(
    `The query failed in the kernel, where it sees only its parameters. ${result.ename}: ${result.evalue}`,
  );
}
