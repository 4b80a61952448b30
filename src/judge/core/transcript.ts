import { breakLines } from "./break-lines.ts";
import { isIdentifier, isIntactSparseArray, literal } from "./literal.ts";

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

export type AnySources = CallSources<Record<string, (...args: unknown[]) => unknown>>;

const callSource = (sources: AnySources, { name, args }: Call, source: (data: unknown) => string): string =>
  sources[name]?.(source, ...args) ?? `${name}(${args.map((arg) => source(arg)).join(", ")})`;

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
  readonly #sources: AnySources;
  readonly #omitted = new Set<string>();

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
    this.#entries.push(...source.split("\n").flatMap(breakLines));
  }

  omit(field: string): void {
    this.#omitted.add(field);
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
      const { answer } = entry;
      const call = callSource(this.#sources, entry, source);
      if (entry === last) return logged(call, answer && { value: without(this.#omitted, answer.value) });
      if (answer === undefined) return [];
      if (typeof answer.value !== "object" || answer.value === null)
        return breakLines(`${call}; // ${literal(answer.value)}`);
      if (names.has(answer.value) && call === previous) return [];
      previous = call;
      const variable = `r${++variables}`;
      addNames(answer.value, variable, names);
      return breakLines(`const ${variable} = ${call};`);
    });
    const usesCore = (line: string): boolean => !line.startsWith("//") && /(?<![\w."])core\.\w/.test(line);
    const imports = lines.some(usesCore) ? [coreImport] : [];
    return [...imports, ...lines, ...(expected === undefined ? [] : [`// expected: ${expected}`])];
  }
}

/** A namespace cannot clash with the names that the student's file already imports. */
const coreImport = `import * as core from "paxoslab/core";`;

function logged(call: string, answer: Call["answer"]): readonly string[] {
  const log = breakLines(`console.log(${call});`);
  // An uncaught error would keep the student's file from loading, which costs all points.
  if (answer === undefined)
    return [
      "try {",
      ...log.map((line) => `  ${line}`),
      "} catch (error) {",
      "  console.log(String(error));",
      "}",
    ];
  const text = literal(answer.value);
  return [...log, `// returned: ${text.length > maxReturned ? `${text.slice(0, maxReturned)} …` : text}`];
}

function without(fields: ReadonlySet<string>, data: unknown): unknown {
  if (typeof data !== "object" || data === null || Array.isArray(data)) return data;
  const kept = Object.entries(data).filter(([key]) => !fields.has(key));
  return Object.fromEntries(kept.map(([key, item]) => [key, without(fields, item)]));
}

/** Names an answer and every object in it. The contents of a `Map`, a `Set` or a sparse array have no simple name. */
function addNames(data: unknown, path: string, names: Map<object, string>): void {
  if (typeof data !== "object" || data === null) return;
  names.set(data, path);
  if (isIntactSparseArray(data)) return;
  for (const [key, item] of Object.entries(data)) {
    if (key.startsWith("@")) continue;
    const field = isIdentifier(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
    addNames(item, path + (Array.isArray(data) ? itemStep(data, Number(key)) : field), names);
  }
}

/** Selects an item by its `kind` if it has one, because the compiler cannot tell from an index which member of a union it is. */
function itemStep(items: readonly unknown[], index: number): string {
  const kinds = items.map((item) => (item as { readonly kind?: unknown } | null)?.kind);
  const kind = kinds[index];
  if (typeof kind !== "string") return `[${index}]!`;
  const test = `(item) => item.kind === ${literal(kind)}`;
  const nth = kinds.slice(0, index).filter((other) => other === kind).length;
  return nth === 0 ? `.find(${test})!` : `.filter(${test})[${nth}]!`;
}
