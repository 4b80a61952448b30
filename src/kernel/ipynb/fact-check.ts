/**
 * Checks that the numbers and names in a lesson's prose match what its code computes. The prose is annotated with fact
 * comments (see {@link extractFacts}), whose expressions are evaluated in the kernel that runs the lesson.
 */

import type { Kernel } from "../client/index.ts";
import { namesOf } from "../service/names.ts";
import { isRecord } from "../../text/index.ts";
import type { Notebook } from "./types.ts";
import { type Fact, extractFacts, plainText } from "./lesson.ts";

/**
 * Compares the prose of a fact with the value of its expression. A numeric value must equal the last number in the prose,
 * to the precision with which that number is written. String values are names, which must appear in the prose in order
 * and not as part of a longer list. The value `true` always passes.
 *
 * @returns the mismatch, as the end of a sentence that begins with "The words …", or null if they agree.
 */
export function describeMismatch(words: string, value: unknown): string | null {
  if (value === true) return null;
  if (words === "") return "are missing: the comment must follow them on the same line";
  const values: readonly unknown[] = Array.isArray(value) ? value : [value];
  const isOf = (type: string): boolean => values.length > 0 && values.every((item) => typeof item === type);
  const agree = isOf("number")
    ? numbersAgree(words, values as readonly number[])
    : isOf("string") && namesAgree(words, values as readonly string[]);
  return agree ? null : `do not match ${JSON.stringify(value)}`;
}

function numbersAgree(words: string, values: readonly number[]): boolean {
  const written = parseNumbers(words).slice(-values.length);
  return written.length === values.length && written.every((item, index) => roundsTo(values[index]!, item));
}

/** A number in prose, written in digits or spelled out. */
export interface WrittenNumber {
  readonly number: number;
  /** The place value of its last digit: 0.1 for `6.7`. It is 0 for a spelled-out number, which must match exactly. */
  readonly unit: number;
  /** Its position in the text. */
  readonly index: number;
}

export function parseNumbers(words: string): readonly WrittenNumber[] {
  return [...words.matchAll(written)].map(({ 0: text, index }) => {
    const spelled = spelledOut[text.toLowerCase()];
    if (spelled !== undefined) return { number: spelled, unit: 0, index };
    const digits = text.replace("−", "-").replaceAll(/[^\d.-]/g, "");
    return { number: Number(digits), unit: 10 ** -(digits.split(".")[1]?.length ?? 0), index };
  });
}

/** Whether `value` equals the written number when rounded to the same precision. */
export const roundsTo = (value: number, { number, unit }: WrittenNumber): boolean =>
  Math.abs(number - value) <= unit / 2 + 1e-9;

const smallNumbers = "zero one two three four five six seven eight nine ten eleven twelve".split(" ");
/** The numbers that may be spelled out. */
const spelledOut: Readonly<Record<string, number>> = {
  ...Object.fromEntries(smallNumbers.map((word, number) => [word, number])),
  twenty: 20,
  forty: 40,
  sixty: 60,
  hundred: 100,
  thousand: 1000,
};

/** Matches `1,013`, `0.5`, `−3` or `seven`, but not the 2 in `S2`. */
const written = new RegExp(
  String.raw`(?<![\p{L}\p{N}.,])(?:[-−]?\d{1,3}(?:[,\u00a0\u202f]\d{2,3})+(?:\.\d+)?|[-−]?\d+(?:\.\d+)?|(?:${Object.keys(spelledOut).join("|")})(?![\p{L}-]))`,
  "giu",
);

/** Searches backwards, because a fact comment refers to the words just before it. */
function namesAgree(words: string, names: readonly string[]): boolean {
  let end = words.length;
  for (const name of names.toReversed()) {
    const start = lastIndexOfWord(plainText(name), words.slice(0, end));
    if (start < 0) return false;
    const after = words.slice(start + plainText(name).length, end);
    const isLast = end === words.length;
    if ((isLast ? anotherNameAfter : /\p{Lu}/u).test(after)) return false;
    end = start;
  }
  return !anotherNameBefore.test(words.slice(0, end));
}

/** These match a neighbouring name in a list, so that `Kurla, Bandra and Dadar` does not pass for Kurla alone. */
const anotherNameAfter = /^(?:, and|, or|,| and| or) \p{Lu}/u;
const anotherNameBefore = /\p{Lu}[\p{L}\p{N}-]*(?:, and|, or|,| and| or) $/u;

/** The index of the last occurrence of `name` as a whole word, ignoring case, or -1. */
function lastIndexOfWord(name: string, words: string): number {
  const [text, wanted] = [words.toLowerCase(), name.toLowerCase()];
  if (wanted === "") return -1;
  const isLetter = (character: string | undefined): boolean => /^[\p{L}\p{N}]$/u.test(character ?? "");
  let index = text.lastIndexOf(wanted);
  while (index >= 0 && (isLetter(text[index - 1]) || isLetter(text[index + wanted.length]))) {
    index = index === 0 ? -1 : text.lastIndexOf(wanted, index - 1);
  }
  return index;
}

/** A fact whose prose does not match the value that the lesson computed. */
export interface FalseFact {
  /** The cell's id, or its 1-based position if it has no id. */
  readonly cell: string;
  /** The message that describes the mismatch. */
  readonly sentence: string;
}

/** Evaluates a lesson's facts in the kernel, during and after the run, and collects those that are false. */
export class FactCheck {
  readonly untrue: FalseFact[] = [];
  readonly #notebook: Notebook;
  readonly #declarations: readonly ReadonlySet<string>[];
  #pending: readonly Fact[];

  constructor(notebook: Notebook) {
    this.#notebook = notebook;
    this.#declarations = notebook.cells.map(({ cell_type: type, source }) =>
      type === "code" ? namesDeclaredIn(source) : new Set(),
    );
    this.#pending = extractFacts(notebook);
  }

  /** Checks the facts that depend on the current value of a variable which the next cell is about to redeclare. */
  async beforeCell(kernel: Kernel, cell: number): Promise<void> {
    await this.#check(kernel, (fact) =>
      [...this.#declarations[cell]!].some(
        (name) => mentions(fact, name) && this.#declaringCell(fact, name) < cell,
      ),
    );
  }

  async afterLastCell(kernel: Kernel): Promise<void> {
    await this.#check(kernel, () => true);
  }

  /**
   * The cell whose declaration of `name` a fact refers to: the nearest one above the fact, or else the first one below.
   */
  #declaringCell({ cell }: Fact, name: string): number {
    const declare = (names: ReadonlySet<string>): boolean => names.has(name);
    const above = this.#declarations.slice(0, cell).findLastIndex(declare);
    return above < 0 ? this.#declarations.findIndex(declare) : above;
  }

  async #check(kernel: Kernel, isDue: (fact: Fact) => boolean): Promise<void> {
    const due = this.#pending.filter(isDue);
    if (due.length === 0) return;
    this.#pending = this.#pending.filter((fact) => !due.includes(fact));
    const declared = new Set(this.#declarations.flatMap((names) => [...names]));
    // Facts with the same expression are evaluated only once.
    const keyOf = (fact: Fact): number => due.findIndex(({ expression }) => expression === fact.expression);
    const expressions = due.map((fact) => [keyOf(fact), toJsonExpression(fact, declared)] as const);
    const reply = await kernel.request("shell", "execute_request", {
      code: "",
      silent: true,
      store_history: false,
      stop_on_error: false,
      allow_stdin: false,
      user_expressions: Object.fromEntries(expressions),
    });
    const answers = reply.content["user_expressions"];
    for (const fact of due) {
      const problem = checkFact(fact, isRecord(answers) ? answers[keyOf(fact)] : undefined);
      if (problem === null) continue;
      const cell = this.#notebook.cells[fact.cell]!.id ?? `${fact.cell + 1}`;
      this.untrue.push({ cell, sentence: problem });
    }
  }
}

/** The names of the values that a cell declares, excluding imports and types. */
function namesDeclaredIn(source: string): ReadonlySet<string> {
  const values = [...namesOf(source).declared].filter(([, kind]) => kind !== "import" && kind !== "type");
  return new Set(values.map(([name]) => name));
}

/** The functions that facts may use without importing them, unless the lesson declares the same name. */
const helpers: Readonly<Record<string, string>> = {
  countMessages: "paxoslab/scenarios",
  decidedAt: "paxoslab/sim",
  meanOf: "paxoslab/experiments",
  originOf: "paxoslab/sim",
  whoCrashed: "paxoslab/sim",
  whoDecided: "paxoslab/sim",
  whoSent: "paxoslab/sim",
};

const mentions = ({ expression }: Fact, name: string): boolean =>
  new RegExp(`(?<![\\w$.])${name.replaceAll("$", String.raw`\$`)}(?![\\w$])`).test(expression);

/** Wraps a fact's expression so that the kernel returns its value as JSON. */
function toJsonExpression(fact: Fact, declared: ReadonlySet<string>): string {
  const [, ownImports = "", expression = ""] = /^((?:\s*import\s[^;]*;)*)([^]*)$/.exec(fact.expression) ?? [];
  const needed = Object.entries(helpers).filter(
    ([name]) => !declared.has(name) && !ownImports.includes(name) && mentions(fact, name),
  );
  const imports = needed.map(([name, from]) => `import { ${name} } from "${from}";`);
  return `${imports.join(" ")}${ownImports}
((value) => ({ [Symbol.for("Jupyter.display")]: () => ({ "application/json": [value] }) }))(
${expression}
)`;
}

function checkFact({ words, expression }: Fact, answer: unknown): string | null {
  const { status, ename, evalue, data } = isRecord(answer) ? answer : {};
  const subject = words === "" ? "The words" : `The words "${words}"`;
  if (status === "error")
    return `${subject} cannot be checked: ${expression} throws ${String(ename)}: ${String(evalue)}.`;
  const json = isRecord(data) ? data["application/json"] : undefined;
  if (!Array.isArray(json))
    return `${subject} cannot be checked: this kernel does not evaluate ${expression}.`;
  const problem = describeMismatch(words, json[0]);
  return problem === null ? null : `${subject} ${problem}, the value of ${expression}.`;
}
