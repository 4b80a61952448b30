/** Completes the keys of a value whose type has no members, such as parsed JSON. */

/** Lists the keys that start with `prefix`, in any case, of the value at a path: a variable's name, followed by keys. */
export type KeysAt = (path: readonly string[], prefix: string) => Promise<readonly string[]>;

/** An unfinished access such as `parsed.beta[0]?.ga` or `parsed["be`. */
export interface MemberAccess {
  readonly path: readonly string[];
  /** The text between the path and the unfinished key: `.`, `?.`, or a bracket and a quote. */
  readonly opening: string;
  readonly typed: string;
}

const name = String.raw`[\p{ID_Start}$_][\p{ID_Continue}$]*`;
const identifier = new RegExp(`^${name}$`, "u");
const quoted = String.raw`"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'`;
const step = String.raw`!?(?:\s*\??\.(${name})|(?:\?\.)?\[(\d+|${quoted})\])`;
/** The variable must begin the expression: in `load().data.`, `data` is not a variable. */
const variable = String.raw`(?<![\p{ID_Continue}$#]|(?<!\.\.)\.)(?<variable>${name})`;
const afterDot = String.raw`\s*(?<dot>\??\.)(?<word>[\p{ID_Continue}$]*)`;
const afterQuote = String.raw`(?:\?\.)?\[(?<quote>["'])(?<text>(?:(?!\k<quote>)[^\n])*)`;
const unfinished = new RegExp(`${variable}(?<steps>(?:${step})*)!?(?:${afterDot}|${afterQuote})$`, "u");

/** Only this many characters before the cursor are searched, which keeps long cells fast. */
const maxAccessLength = 500;

export function memberAccessAt(source: string, cursor: number): MemberAccess | undefined {
  const found = unfinished.exec(source.slice(Math.max(0, cursor - maxAccessLength), cursor))?.groups;
  if (!found) return undefined;
  const { variable = "", steps = "", dot, word, quote, text } = found;
  const keys = [...steps.matchAll(new RegExp(step, "gu"))].map(
    ([, key, literal = ""]) => key ?? unescaped(literal.replaceAll(/^["']|["']$/g, "")),
  );
  return { path: [variable, ...keys], opening: dot ?? `[${quote}`, typed: word ?? text ?? "" };
}

const unescaped = (text: string): string => text.replaceAll(/\\(["'\\])/g, "$1");

/** The inside of a string literal that is delimited by this quote. */
function escaped(key: string, quote: string): string {
  const inside = JSON.stringify(key).slice(1, -1);
  return quote === '"' ? inside : inside.replaceAll('\\"', '"').replaceAll("'", "\\'");
}

/** The texts that complete an access, and the part before the cursor that they replace. */
export async function completeKeys(
  { path, opening, typed }: MemberAccess,
  keysAt: KeysAt,
): Promise<{ readonly texts: readonly string[]; readonly replaced: string }> {
  const keys = await keysAt(path, unescaped(typed));
  if (opening.startsWith("["))
    return { texts: keys.map((key) => escaped(key, opening.slice(1))), replaced: typed };
  const inBrackets = (key: string): string => `[${JSON.stringify(key)}]`;
  if (opening === "?.")
    return { texts: keys.map((key) => (identifier.test(key) ? key : inBrackets(key))), replaced: typed };
  // Jupyter replaces the same range for all matches, so keys that replace the dot are offered only if there are no others.
  const names = keys.filter((key) => identifier.test(key));
  if (names.length > 0 || keys.length === 0) return { texts: names, replaced: typed };
  return { texts: keys.map(inBrackets), replaced: `.${typed}` };
}
