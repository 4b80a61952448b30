/**
 * Extracts an exercise's solution from a notebook by program slicing: it takes the last definition of each required
 * function and the statements that those depend on. Experiments, checks and displays are left out.
 */
import { parseStatements, type Cell, type Statement } from "./cells.ts";

export interface NotebookRequest {
  readonly cells: readonly Cell[];
  /** The functions that the exercise asks for. */
  readonly exports: readonly string[];
  /** The modules that a solution may import. */
  readonly modules: readonly string[];
}

export interface NotebookProgram {
  readonly text: string;
  /** The origin of each line of the text. */
  readonly lines: readonly { readonly cell: number; readonly line: number }[];
  /** Whether the notebook defines all that the exercise asks for. */
  readonly isComplete: boolean;
  /** A sentence for each definition that was preferred to another one, which the author may have meant instead. */
  readonly choices: readonly string[];
}

export function notebookProgram({ cells, exports, modules }: NotebookRequest): NotebookProgram {
  const all = cells.flatMap(parseStatements);
  const definitions = new Definitions(all, exports);
  const isComplete = exports.every((name) => definitions.at(name) !== undefined);
  const needed = definitions.neededBy(exports, all.length);
  // If a definition is missing, include this exercise's unparsable cells, so that the student sees the syntax error rather
  // than "must export a function".
  const unparsed = all.filter(
    ({ kind, cell }) => !isComplete && kind === "unparsed" && cell.exercise === "this",
  );
  const effects = addEffects(needed, all, definitions, { exports, modules });
  const statements = all.filter((statement) => needed.has(statement) || unparsed.includes(statement));
  const choices = [...definitions.choicesIn(statements), ...effects];
  return { ...moduleOf(statements), isComplete, choices: [...new Set(choices)] };
}

/** Resolves names as the kernel does. A "time" is the index of a statement in the notebook. */
class Definitions {
  readonly #all: readonly Statement[];
  readonly #times: ReadonlyMap<Statement, number>;
  /** All definitions of each name that the solution may use. */
  readonly #candidates = new Map<string, readonly Statement[]>();
  /** The definitions of each name that take effect, the final one last. */
  readonly #histories = new Map<string, readonly Statement[]>();

  constructor(all: readonly Statement[], exports: readonly string[]) {
    this.#all = all;
    this.#times = new Map(all.map((statement, time) => [statement, time]));
    const declared = all.flatMap((statement) => statement.declares.map((name) => ({ name, statement })));
    for (const [name, entries] of Map.groupBy(declared, (entry) => entry.name)) {
      // The cells of another exercise may import what this one asks for, or have helpers of the same names.
      const written = entries
        .map(({ statement }) => statement)
        .filter(({ kind }) => kind !== "import" || !exports.includes(name));
      const candidates = preferring(written, ({ cell }) => cell.exercise !== "other");
      const parsed = preferring(candidates, ({ kind }) => kind !== "unparsed");
      const lastRun = parsed.toSorted((a, b) => (a.cell.count ?? 0) - (b.cell.count ?? 0)).at(-1);
      this.#candidates.set(name, candidates);
      this.#histories.set(name, parsed.slice(0, parsed.indexOf(lastRun!) + 1));
    }
  }

  timeOf(statement: Statement): number {
    return this.#times.get(statement)!;
  }

  /** The definition in force at a time; the final one if the name is defined only later. */
  at(name: string, time = Infinity): Statement | undefined {
    const history = this.#histories.get(name) ?? [];
    const cell = this.#all[time]?.cell;
    const isDefined = (statement: Statement): boolean =>
      this.timeOf(statement) < time || (statement.isHoisted && statement.cell === cell);
    return history.findLast(isDefined) ?? history.at(-1);
  }

  /** The definitions that are needed to use some names at a time. */
  neededBy(names: readonly string[], time: number): Set<Statement> {
    const needed = new Set<Statement>();
    const seen = new Set<string>();
    const queue = names.map((name) => ({ name, time }));
    for (const use of queue) {
      const key = `${use.name} ${use.time}`;
      if (seen.has(key)) continue;
      seen.add(key);
      const definition = this.at(use.name, use.time);
      if (definition === undefined) continue;
      needed.add(definition);
      // A function resolves the names that it uses when it is called. Any other definition is also evaluated where it appears,
      // so it needs the definitions in force at both times.
      const times = definition.kind === "function" ? [use.time] : [use.time, this.timeOf(definition)];
      queue.push(...times.flatMap((at) => definition.uses.map((name) => ({ name, time: at }))));
    }
    return needed;
  }

  choicesIn(statements: readonly Statement[]): readonly string[] {
    return statements.flatMap((chosen) =>
      chosen.declares.flatMap((name) => {
        if (this.at(name) !== chosen) return [];
        const rivals = this.#candidates.get(name)!.filter((other) => !isSame(other, chosen));
        return rivals.map(
          ({ cell, kind }) =>
            `The definition of ${name} in cell ${chosen.cell.number} was graded, not the one in cell ${cell.number}` +
            (kind === "unparsed" ? ", which does not compile." : "."),
        );
      }),
    );
  }
}

/** The items that pass a test, or all of them if none does. */
const preferring = <T>(items: readonly T[], test: (item: T) => boolean): readonly T[] =>
  items.some(test) ? items.filter(test) : items;

const isSame = (a: Statement, b: Statement): boolean =>
  a.asVar.replaceAll(/\s+/g, "") === b.asVar.replaceAll(/\s+/g, "") || a.code === b.code;

/**
 * Adds to `needed` the statements that mutate a needed variable, such as `handlers.set("prepare", onPrepare)`.
 *
 * @returns a note for each added statement that is not in the same cell as the variable's definition.
 */
function addEffects(
  needed: Set<Statement>,
  all: readonly Statement[],
  definitions: Definitions,
  { exports, modules }: Omit<NotebookRequest, "cells">,
): readonly string[] {
  const isOutsideSolution = ({ declares, module }: Statement): boolean =>
    declares.some((name) => exports.includes(name)) || (module !== undefined && !modules.includes(module));
  const effects = all
    .filter(({ kind }) => kind === "other")
    .map((statement) => {
      const time = definitions.timeOf(statement);
      const used = [...definitions.neededBy(statement.uses, time)];
      // A statement that uses the solution's exports or a forbidden import is an experiment. It may indirectly fill one of the
      // solution's caches or counters, but that does not make it part of the solution.
      const indirect = used.some(isOutsideSolution)
        ? []
        : [...statement.mayChange, ...used.flatMap(({ changes }) => changes)];
      const isVariable = (name: string): boolean => definitions.at(name, time)?.kind === "other";
      return { statement, time, used, changed: [...statement.changes, ...indirect.filter(isVariable)] };
    });
  const sentences: string[] = [];
  for (let size = 0; size < needed.size;) {
    size = needed.size;
    for (const { statement, time, used, changed } of effects) {
      const name = changed.find((variable) => needed.has(definitions.at(variable, time)!));
      if (name === undefined || needed.has(statement)) continue;
      for (const dependency of [statement, ...used, ...definitions.neededBy(statement.uses, all.length)])
        needed.add(dependency);
      if (statement.cell !== definitions.at(name, time)!.cell)
        sentences.push(`Cell ${statement.cell.number} was included, because it changes ${name}.`);
    }
  }
  return sentences;
}

/** No-op replacements for the kernel's display functions, which a solution may call for debugging. */
const silentDisplays: Readonly<Record<string, string>> = {
  display: "() => ({ update() {} })",
  ...Object.fromEntries(["clearOutput", "alert", "html", "md", "svg"].map((name) => [name, "() => {}"])),
};

function moduleOf(needed: readonly Statement[]): Pick<NotebookProgram, "text" | "lines"> {
  const statements = needed.filter(
    (statement, index) =>
      statement.kind !== "import" || needed.findIndex(({ code }) => code === statement.code) === index,
  );
  const declared = statements.flatMap(({ declares }) => declares);
  const isRepeated = ({ declares }: Statement): boolean =>
    declares.some((name) => declared.indexOf(name) !== declared.lastIndexOf(name));
  // A repeated function or import is rewritten as a `var`, whose value is not hoisted, so move it to the top of its cell.
  const rank = (statement: Statement): number => Number(!(statement.isHoisted && isRepeated(statement)));
  const lines = statements
    .toSorted((a, b) => a.cell.number - b.cell.number || rank(a) - rank(b))
    .flatMap((statement) =>
      (statement.comments + (isRepeated(statement) ? statement.asVar : statement.code))
        .split("\n")
        .map((text, index) => ({ text, cell: statement.cell.number, line: statement.line + index })),
    );
  const used = new Set(statements.flatMap(({ uses }) => uses));
  const standIns = Object.entries(silentDisplays)
    .filter(([name]) => used.has(name) && !declared.includes(name))
    .map(([name, value]) => `const ${name} = ${value}; `);
  return {
    text: `${standIns.join("")}${lines.map(({ text }) => text).join("\n")}\n`,
    lines: lines.map(({ cell, line }) => ({ cell, line })),
  };
}
