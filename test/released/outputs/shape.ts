/** What a program can rely on in an output: its exit code or HTTP status, and the names and types of its fields. */

export interface Observation {
  readonly status: number | string;
  /** For JSON, the types at each path, such as `.grades[].of`. For CSV, the title of each column by its position. */
  readonly fields?: Readonly<Record<string, string>>;
}

export type Observations = Readonly<Record<string, Observation>>;

/** Programs switch on the values of these fields. Any other string may be wording, so only its type counts. */
const tags = new Set([
  "kind",
  "outcome",
  "status",
  "ended",
  "timing",
  "format",
  "version",
  "schema",
  "type",
  "output_type",
]);

export function fieldsOfJson(data: unknown): Record<string, string> {
  const types = new Map<string, Set<string>>();
  const visit = (value: unknown, path: string, key: string): void => {
    const type = value === null ? "null" : Array.isArray(value) ? "array" : typeof value;
    const isTag =
      tags.has(key) && (type === "number" || (type === "string" && !/^\d+\.\d+\.\d+/.test(value as string)));
    types.set(path, (types.get(path) ?? new Set<string>()).add(isTag ? JSON.stringify(value) : type));
    if (Array.isArray(value)) for (const item of value) visit(item, `${path}[]`, "");
    else if (type === "object")
      for (const [name, item] of Object.entries(value!)) visit(item, `${path}.${name}`, name);
  };
  visit(data, "$", "");
  return Object.fromEntries([...types].map(([path, found]) => [path, [...found].sort().join(" | ")]));
}

/** None of our titles contains a comma. */
export const fieldsOfCsv = (text: string): Record<string, string> =>
  Object.fromEntries(
    text
      .split(/\r?\n/)[0]!
      .split(",")
      .map((title, nth) => [`column ${nth + 1}`, title]),
  );

/** Each way in which `after` could break a program that reads `before`. New fields and outputs break none. */
export function differences(before: Observations, after: Observations): readonly string[] {
  return Object.entries(before).flatMap(([name, { status, fields = {} }]) => {
    const now = after[name];
    if (now === undefined) return `${name}: is no longer observed`;
    if (now.status !== status) return `${name}: ends with ${now.status}, not ${status}`;
    const gone = Object.keys(fields).filter((path) => now.fields?.[path] === undefined);
    const isInside = (path: string, outer: string): boolean =>
      [".", "["].some((sign) => path.startsWith(outer + sign));
    return Object.entries(fields).flatMap(([path, was]) => {
      const is = now.fields?.[path];
      if (is === undefined)
        return gone.some((outer) => isInside(path, outer)) ? [] : `${name}: ${path} is gone`;
      const isKnown = is.split(" | ").every((type) => was.split(" | ").includes(type));
      return isKnown ? [] : `${name}: ${path} is ${is}, not ${was}`;
    });
  });
}
