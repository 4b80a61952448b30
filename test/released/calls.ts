import { createHash } from "node:crypto";
import { inspect } from "node:util";

/**
 * A call that programs written for a release may make, and what it gives. In the files of the folder `calls`, a call stands on a
 * line of its own, with its result below it. Where a release gave something else, its result follows, and the reason.
 */
export interface Call {
  readonly expression: string;
  readonly result: string;
  /** What releases gave, where that differs from today. */
  readonly before: Readonly<Record<string, string>>;
  readonly because: string;
}

/** The calls of one entry point, and the values that they use, by name. */
export interface Section {
  readonly entryPoint: string;
  readonly given: Readonly<Record<string, string>>;
  readonly calls: Call[];
}

const pattern = {
  entryPoint: /^paxoslab\S*$/,
  given: /^(?<name>\w+) = (?<value>.*)$/,
  before: /^ {2}(?<release>[\da-f]{8}): (?<result>.*)$/,
  because: /^ {2}because: (?<reason>.*)$/,
};

export function parse(text: string): readonly Section[] {
  const sections: { entryPoint: string; given: Record<string, string>; calls: Call[] }[] = [];
  for (const line of text.split("\n").filter((line) => line !== "")) {
    const section = sections.at(-1)!;
    const call = section?.calls.at(-1);
    const { release, result, reason, name, value } = {
      ...pattern.before.exec(line)?.groups,
      ...pattern.because.exec(line)?.groups,
      ...pattern.given.exec(line)?.groups,
    };
    if (pattern.entryPoint.test(line)) sections.push({ entryPoint: line, given: {}, calls: [] });
    else if (name !== undefined) section.given[name] = value!;
    else if (!line.startsWith("  "))
      section.calls.push({ expression: line, result: "", before: {}, because: "" });
    else if (release !== undefined)
      section.calls.push({ ...section.calls.pop()!, before: { ...call!.before, [release]: result! } });
    else if (reason !== undefined) section.calls.push({ ...section.calls.pop()!, because: reason });
    else section.calls.push({ ...section.calls.pop()!, result: line.slice(2) });
  }
  return sections;
}

/** The calls are texts, and may wait for something. */
const AsyncFunction = (async () => undefined).constructor as new (
  ...texts: string[]
) => (...values: unknown[]) => Promise<unknown>;

type Names = Readonly<Record<string, unknown>>;

/**
 * What each call returns, in the order of the calls. An expression sees the exports of its entry point, those of
 * others through `from("sim")`, and {@link wording}.
 */
export async function results(
  { entryPoint, given, calls }: Section,
  modules: ReadonlyMap<string, Names>,
): Promise<readonly string[]> {
  const scope: Record<string, unknown> = {
    ...modules.get(entryPoint),
    from: (name: string) => modules.get(`paxoslab/${name}`) ?? {},
    wording,
  };
  const evaluate = async (expression: string): Promise<unknown> => {
    const names = Object.keys(scope).filter((name) => name !== "default");
    return new AsyncFunction(...names, `return (${expression});`)(...names.map((name) => scope[name]));
  };
  for (const [name, value] of Object.entries(given)) scope[name] = await evaluate(value).catch(String);
  const all: string[] = [];
  for (const { expression } of calls) all.push(await evaluate(expression).then(shown, shownError));
  return all;
}

/**
 * Marks a result that is meant for people, and so may be reworded: only its shape is compared. With keys, this
 * applies to those fields alone, and the other fields are compared in full.
 */
function wording(value: unknown, ...keys: readonly string[]): unknown {
  if (typeof value === "string") return keys.length > 0 || value === "" ? value : "…";
  if (Array.isArray(value)) return value.map((item) => wording(item, ...keys));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [
      key,
      keys.includes(key) ? wording(field) : wording(field, ...keys),
    ]),
  );
}

const longest = 240;

/** On one line. Of a long one, the beginning and a hash. */
function shown(value: unknown): string {
  const text = inspect(value, {
    breakLength: Infinity,
    compact: true,
    depth: 8,
    maxArrayLength: null,
    maxStringLength: null,
    sorted: true,
  }).replaceAll(/\[(?:Async)?Function[^\]]*\]/g, "ƒ");
  if (text.length <= longest) return text;
  const hash = createHash("sha256").update(text).digest("hex").slice(0, 8);
  return `${text.slice(0, longest)} … ${text.length} characters, ${hash}`;
}

/** The message is meant for people. A program can rely on the class. */
const shownError = (error: unknown): string => `throws ${(error as Error).name}`;
