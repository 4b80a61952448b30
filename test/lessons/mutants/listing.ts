// Turns a lesson's protocol and its check into one module, so that an edit can be checked without running the rest of the lesson.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parseSync } from "oxc-parser";

/** Pairs of old and new code. Each old text must occur exactly once. */
export type Edit = readonly string[];

export interface Listing {
  readonly lesson: string;
  /** Tells the listings of one lesson apart. Default: the lesson. */
  readonly name?: string;
  /** The cells with the protocol, which are mutated. */
  readonly protocol: readonly string[];
  /** The declarations in those cells that hold no rule, such as the length of a timeout. */
  readonly except?: readonly string[];
  /** The cell that calls `verifyInStages` or a harness, after any others that it needs. */
  readonly check: readonly string[];
  /** Edits that must end in a counterexample. */
  readonly unsafe: Readonly<Record<string, Edit>>;
  /** Edits that stop all progress on certain data or make a search too large, and must make the check inconclusive. */
  readonly stalling?: Readonly<Record<string, Edit>>;
  /** For an edit that random runs find only sometimes, the seeds that miss it. */
  readonly missedSeeds?: Readonly<Record<string, readonly number[]>>;
  /** The mutants that rightly pass, under the reason why. */
  readonly harmless: Readonly<Record<string, readonly string[]>>;
  /** The other mutants that pass, under the words with which the lesson warns of them. */
  readonly surviving: Readonly<Record<string, readonly string[]>>;
}

export function cellsOf(lesson: string) {
  const notebook = readFileSync(new URL(`../../../notebooks/${lesson}.ipynb`, import.meta.url), "utf8");
  const { cells } = JSON.parse(notebook) as { cells: { id: string; cell_type: string; source: string[] }[] };
  return cells.map(({ id, cell_type, source }) => ({
    id,
    isCode: cell_type === "code",
    text: source.join(""),
  }));
}

const importsIn = (code: string) => parseSync("cell.ts", code).module.staticImports;

/** The code of some cells, without their imports. */
export const codeOf = (lesson: string, ids: readonly string[]) =>
  ids
    .map(
      (id) =>
        cellsOf(lesson).find((cell) => cell.id === id)?.text ?? assert.fail(`${lesson} has no cell ${id}`),
    )
    .map((text) =>
      importsIn(text).reduceRight((rest, { start, end }) => rest.slice(0, start) + rest.slice(end), text),
    )
    .join("\n");

/** Imports for the names that some cells use. Any earlier cell may have imported them, and cells may repeat an import. */
export function importsOf(
  lesson: string,
  ids: readonly string[],
  resolve: (from: string, name: string) => string,
) {
  const cells = cellsOf(lesson).filter(({ isCode }) => isCode);
  const code = codeOf(lesson, ids);
  const words = new Set(code.match(/\w+/g));
  for (const [, declared] of code.matchAll(/^(?:const|function|type|class) (\w+)/gm)) words.delete(declared!);
  const lines = new Map<string, string>();
  for (const { text } of cells.slice(0, cells.findLastIndex(({ id }) => ids.includes(id)) + 1))
    for (const { moduleRequest, entries } of importsIn(text))
      for (const {
        importName: { name },
        localName: { value: local },
        isType,
      } of entries) {
        if (!words.has(local)) continue;
        const from = JSON.stringify(resolve(moduleRequest.value, local));
        lines.set(local, `import ${isType ? "type " : ""}{ ${name} as ${local} } from ${from};`);
      }
  return [...lines.values()].join("\n");
}

export function edited(code: string, [before, after, ...rest]: Edit): string {
  if (before === undefined) return code;
  assert.equal(code.split(before).length - 1, 1, `The code must contain this exactly once: ${before}`);
  return edited(
    code.replace(before, () => after!),
    rest,
  );
}
