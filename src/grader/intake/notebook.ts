/** Finds the solution of an exercise in the notebooks of a submission. */
import * as v from "valibot";
import { allowedImports, catalogue, loadExercise } from "../../judge/core/index.ts";
import type { Cell } from "../prepare/cells.ts";
import type { NotebookProgram } from "../prepare/notebook-program.ts";
import { Preparer } from "../prepare/preparer.ts";
import { tooDeep } from "../../judge/submission/read.ts";
import { declares, declaresExports } from "../../judge/submission/source-text.ts";
import { maxNotebookBytes } from "./contents.ts";
import { IntakeProblem, maxSourceBytes, textOf, type Entry, type Text } from "./entry.ts";
import { isNotebook } from "./naming.ts";
import { folderVersion, foldersOf, studentFileFilter } from "./pick.ts";
import { findConflictMarker } from "../../text/index.ts";

/** The tag of a cell that holds a solution. */
export const tagOf = (slug: string): string => `exercise:${slug}`;

/**
 * The solution in the newest notebook that has one; null if none does.
 *
 * @param wanted `tagged` reads the notebooks in which a cell has the tag of the exercise, or its name as nbgrader's grade_id.
 * `untagged` reads the others: Colab, for example, drops tags.
 * @throws IntakeProblem if a notebook cannot be read.
 */
export async function solutionInNotebooks(
  slug: string,
  entries: readonly Entry[],
  wanted: "tagged" | "untagged",
): Promise<Text | null> {
  const isTheirs = studentFileFilter(entries.map(({ path }) => path));
  const attemptOf = ({ path }: Entry): string => folderVersion(foldersOf(path));
  const notebooks = entries
    .filter(({ path, kind }) => kind === "file" && isNotebook(path) && isTheirs(path))
    .sort((a, b) => (attemptOf(a) > attemptOf(b) ? -1 : Number(attemptOf(a) < attemptOf(b))));
  for (const entry of notebooks) {
    const found = await extractSolution(slug, entry, wanted);
    if (found === null) continue;
    const { text, lines, file, choices } = found;
    const untagged = `${entry.path} has no tag ${tagOf(slug)}; cells that declare the solution were read.`;
    const note = [...(wanted === "untagged" ? [untagged] : []), ...choices].join(" ");
    return { text, ...(file && { file }), ...(note !== "" && { note }), notebook: { lines, choices } };
  }
  return null;
}

type Notebook = ReturnType<typeof parseNotebook> & Pick<Text, "file">;

/** A notebook is searched once per exercise. Only the last one is cached, because a submission may have many large ones. */
let lastRead: { readonly entry: Entry; readonly notebook: Notebook } | undefined;

/** @throws IntakeProblem */
export async function readNotebook(entry: Entry): Promise<Notebook> {
  if (lastRead?.entry !== entry) {
    const { text, ...found } = await textOf(entry, maxNotebookBytes);
    lastRead = { entry, notebook: { ...found, ...parseNotebook(text, entry.path) } };
  }
  return lastRead.notebook;
}

/** Parses notebooks in a child process, which starts when the first notebook is read and exits together with this process. */
const preparer = new Preparer(maxSourceBytes);

async function extractSolution(
  slug: string,
  entry: Entry,
  wanted: "tagged" | "untagged",
): Promise<(NotebookProgram & Text) | null> {
  const { code, isLesson, file } = await readNotebook(entry);
  const isTagged = code.some(({ slugs }) => slugs.includes(slug));
  const { port } = await loadExercise(slug);
  const { exports } = port;
  // An untagged lesson never counts as a solution, because lessons declare some of the required names in their own examples.
  const mayHaveSolution =
    !isLesson && exports.every((name) => code.some(({ source }) => source.includes(name)));
  if (wanted === "tagged" ? !isTagged : isTagged || !mayHaveSolution) return null;
  const exerciseOf = await classifier(slug, exports);
  const cells = code.map((cell): Cell => ({ ...cell, exercise: exerciseOf(cell) }));
  const program = await preparer.extract({ cells, exports, modules: Object.keys(allowedImports(port)) });
  if (program === null) throw new IntakeProblem(tooDeep(entry.path));
  return isTagged || program.isComplete ? { ...program, ...(file && { file }) } : null;
}

/** Returns a function that tells which exercise a cell belongs to, from its tag or else from the names that it declares. */
async function classifier(
  slug: string,
  exports: readonly string[],
): Promise<(cell: CodeCell) => Cell["exercise"]> {
  // A cell that declares `server`, the only export of a project, may well be a helper of this exercise.
  const recognisable = catalogue.filter(({ isProject }) => isProject !== true);
  const all = await Promise.all(recognisable.map((entry) => loadExercise(entry.slug)));
  return ({ slugs, source }) => {
    if (slugs.length > 0) return slugs.includes(slug) ? "this" : "other";
    const isDeclared = (name: string): boolean => declares(name)(source);
    // Check this exercise first, because another one may require functions with the same names.
    if (exports.every(isDeclared)) return "this";
    return all.some(({ port }) => declaresExports(port, source)) ? "other" : null;
  };
}

interface CodeCell extends Omit<Cell, "exercise"> {
  /** The exercises that it is tagged for. */
  readonly slugs: readonly string[];
}

const lines = v.union([v.string(), v.array(v.string())]);

const schema = v.looseObject({
  metadata: v.fallback(v.looseObject({ paxoslab: v.optional(v.unknown()) }), {}),
  cells: v.array(
    v.looseObject({
      cell_type: v.string(),
      source: lines,
      execution_count: v.fallback(v.nullable(v.number()), null),
      metadata: v.optional(
        v.looseObject({
          tags: v.optional(v.array(v.string())),
          nbgrader: v.optional(v.looseObject({ grade_id: v.optional(v.string()) })),
        }),
      ),
    }),
  ),
});

const oldFormat = v.looseObject({
  worksheets: v.array(v.looseObject({ cells: v.array(v.looseObject({ input: v.optional(lines) })) })),
});

/** Until 2015 (nbformat 3), a notebook had worksheets, and the code of a cell was its `input`. */
function inCurrentFormat(notebook: unknown): unknown {
  const old = v.safeParse(oldFormat, notebook);
  if (!old.success) return notebook;
  const cells = old.output.worksheets.flatMap((sheet) => sheet.cells);
  return { cells: cells.map(({ input, ...cell }) => ({ source: input ?? "", ...cell })) };
}

function parseNotebook(
  text: string,
  name: string,
): { readonly code: readonly CodeCell[]; readonly isLesson: boolean } {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), v.transform(inCurrentFormat), schema), text);
  if (!parsed.success) {
    const conflict = findConflictMarker(text);
    throw new IntakeProblem(
      conflict
        ? `${name} cannot be read: ${conflict.reason}.`
        : `${name} is not a notebook that Jupyter could open.`,
    );
  }
  const {
    cells,
    metadata: { paxoslab },
  } = parsed.output;
  const code = cells.flatMap(({ cell_type, source, execution_count: count, metadata }, index) => {
    if (cell_type !== "code") return [];
    const tags = metadata?.tags?.map((tag) => tag.trim().toLowerCase()) ?? [];
    const slugs = catalogue
      .map(({ slug }) => slug)
      .filter((slug) => slug === metadata?.nbgrader?.grade_id || tags.includes(tagOf(slug)));
    return { number: index + 1, source: [source].flat().join(""), count, slugs };
  });
  // A lesson without questions has none of nbgrader's cells, but every current lesson has a summary.
  const hasSummary = v.is(v.object({ summary: v.string() }), paxoslab);
  return {
    code,
    isLesson: hasSummary || (paxoslab !== undefined && cells.some(({ metadata }) => metadata?.nbgrader)),
  };
}
