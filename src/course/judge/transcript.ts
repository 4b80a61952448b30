import { isIdentifier, literal } from "./literal.ts";

/**
 * By function, how a student would write the call, where the judge's question is not simply a call of an export.
 *
 * @param source turns an argument into source text.
 */
export type CallSources<Calls> = {
  readonly [Name in keyof Calls]?: (
    source: (data: unknown) => string,
    ...args: Calls[Name] extends (...args: infer Args) => unknown ? Args : never
  ) => string;
};

export interface Call {
  readonly name: string;
  readonly args: readonly unknown[];
  /** Absent if the call gave no valid answer. */
  answer?: { readonly value: unknown };
}

/** A returned value that is longer than this is cut off; the printed calls show all of it when they are run. */
const maxReturned = 600;

/**
 * Records calls, and prints them as a program that a student can paste at the end of their file:
 *
 *     const r1 = opened({ a: 5 });
 *     console.log(balance(r1, "a"));
 *     // returned: 0
 *     // expected: 5
 *
 * An argument that came from an earlier answer is printed by name, so state of the student's own design never appears.
 */
export class Transcript {
  readonly #entries: (Call | string)[] = [];
  readonly #sources: CallSources<Record<string, (...args: unknown[]) => unknown>>;

  constructor(sources: object = {}) {
    this.#sources = sources;
  }

  get length(): number {
    return this.#entries.length;
  }

  truncate(length: number): void {
    this.#entries.length = length;
  }

  note(text: string): void {
    this.#entries.push(`// ${text}`);
  }

  define(source: string): void {
    this.#entries.push(...source.split("\n"));
  }

  add(call: Call): void {
    this.#entries.push(call);
  }

  /** The module, with each call added to this transcript. */
  recording<Calls extends object>(module: Calls): Calls {
    const calls = Object.entries(module) as [string, (...args: unknown[]) => unknown][];
    const recorded = calls.map(([name, call]) => [
      name,
      (...args: unknown[]): unknown => {
        const entry: Call = { name, args };
        this.add(entry);
        entry.answer = { value: call(...args) };
        return entry.answer.value;
      },
    ]);
    return Object.fromEntries(recorded) as Calls;
  }

  /** The program: all calls in order, with the result of the last one printed. */
  lines(expected?: string): readonly string[] {
    const last = this.#entries.findLast((entry) => typeof entry !== "string");
    const names = new Map<object, string>();
    const source = (data: unknown): string => literal(data, (object) => names.get(object));
    let variables = 0;
    let previous = "";
    const lines = this.#entries.flatMap((entry) => {
      if (typeof entry === "string") return [entry];
      const { name, args, answer } = entry;
      const call = this.#sources[name]?.(source, ...args) ?? `${name}(${args.map(source).join(", ")})`;
      if (entry === last) return logged(call, answer);
      if (answer === undefined) return [];
      if (typeof answer.value !== "object" || answer.value === null)
        return [`${call}; // ${literal(answer.value)}`];
      if (names.has(answer.value) && call === previous) return [];
      previous = call;
      const variable = `r${++variables}`;
      addNames(answer.value, variable, names);
      return [`const ${variable} = ${call};`];
    });
    const imports = lines.some((line) => /(?<![\w."])core\.\w/.test(line)) ? [coreImport] : [];
    return [...imports, ...lines, ...(expected === undefined ? [] : [`// expected: ${expected}`])];
  }
}

/** A namespace cannot clash with the names that the student's file already imports. */
const coreImport = `import * as core from "paxoslab/core";`;

function logged(call: string, answer: Call["answer"]): readonly string[] {
  const log = `console.log(${call});`;
  // An uncaught error would keep the student's file from loading, which costs all points.
  if (answer === undefined)
    return ["try {", `  ${log}`, "} catch (error) {", "  console.log(String(error));", "}"];
  const text = literal(answer.value);
  return [log, `// returned: ${text.length > maxReturned ? `${text.slice(0, maxReturned)} …` : text}`];
}

/** Names an answer and every object in it. The contents of a `Map` or `Set` have no simple name. */
function addNames(data: unknown, path: string, names: Map<object, string>): void {
  if (typeof data !== "object" || data === null) return;
  names.set(data, path);
  for (const [key, item] of Object.entries(data)) {
    if (key.startsWith("@")) continue;
    const step = isIdentifier(key) ? `.${key}` : `[${Array.isArray(data) ? key : JSON.stringify(key)}]`;
    addNames(item, path + step, names);
  }
}
