import { kernelGlobal } from "../worker/protocol.ts";
import { isTypesMode, typesModes, type TypesMode } from "./types-mode.ts";
import { programOf } from "../language/parse.ts";

/** A shell command. */
export interface Command {
  readonly command: string;
  /** Whether the cell continues after a failure, as in IPython. */
  readonly mayFail: boolean;
}

/** A cell with its magics parsed: the IPython-style directives `%types`, `%%time`, `%npm` and `!command`. */
export interface Magics {
  /** Commands at the start of the cell, which run before the rest is compiled. */
  readonly commands: readonly Command[];
  /** The `%types` line, if there is one. Without a mode, it queries the current mode. */
  readonly types: { readonly mode: TypesMode | undefined } | undefined;
  readonly isTimed: boolean;
  /** The source with the magic lines blanked out, so that positions do not change. */
  readonly code: string;
  /** Like `code`, but with shell commands in the middle of the cell replaced by calls. */
  readonly runnable: string;
}

/**
 * Parses the magics of a cell.
 *
 * @param isKnown whether a name is defined. `!done` is a shell command only if `done` is undefined.
 * @throws MagicError
 */
export function readMagics(source: string, isKnown: (name: string) => boolean = () => false): Magics {
  // A line such as `%npm install` is not valid code, so if the cell parses, the line must be inside a template literal or
  // a comment.
  const managers =
    source.search(managerLine) < 0 || programOf(source) ? [] : [...source.matchAll(managerLine)];
  const withoutManagers = managers.length > 0 ? source.replaceAll(managerLine, blank) : source;
  const withoutTime = withoutManagers.replace(
    /^(\s*(?:%types\b.*\s+)?)%%time[ \t]*(?=\r?$)/m,
    (line, before: string, offset: number) =>
      offset === 0 ? before + blank(line.slice(before.length)) : line,
  );
  const [typesLine = "", argument] = /^\s*%types\b(.*)/.exec(withoutTime) ?? [];
  const rest = blank(typesLine) + withoutTime.slice(typesLine.length);
  const types = argument === undefined ? undefined : { mode: parseMode(argument.trim()) };
  const unknown = /^\s*(%.*)/.exec(rest)?.[1];
  if (unknown !== undefined) {
    throw new MagicError(
      `Unknown magic "${unknown.slice(0, 40)}". This kernel supports %types, %%time, %npm and !command.`,
    );
  }
  const lines = rest.split("\n");
  const { first, later } = findCommands(lines, (name) => isKnown(name) || name in globalThis);
  const withLater = (text: (line: string) => string): string =>
    lines
      .map((line, index) => (first.has(index) ? blank(line) : later.has(index) ? text(line) : line))
      .join("\n");
  return {
    commands: [
      ...managers.map(([line]) => ({ command: commandText(line), mayFail: false })),
      ...[...first].map((index) => ({ command: commandText(lines[index] ?? ""), mayFail: true })),
    ],
    types,
    isTimed: withoutTime !== withoutManagers,
    code: withLater(blank),
    runnable: withLater((line) => `await ${kernelGlobal}.shell(${JSON.stringify(commandText(line))});`),
  };
}

/**
 * The source with its magics blanked out.
 *
 * @throws MagicError
 */
export function codeOf(source: string): string {
  return readMagics(source).code;
}

/**
 * Finds the lines that are shell commands. Below the first line of code, a line starting with `!` may be part of an
 * expression or a string, so it only counts as a command if the cell would otherwise have syntax errors.
 */
function findCommands(
  lines: readonly string[],
  isKnown: (name: string) => boolean,
): { readonly first: ReadonlySet<number>; readonly later: ReadonlySet<number> } {
  const candidates = lines.flatMap((line, index) => (looksLikeCommand(line, isKnown) ? [index] : []));
  if (candidates.length === 0) return { first: new Set(), later: new Set() };
  const code = lines.findIndex((line, index) => !candidates.includes(index) && !/^\s*(\/\/.*)?$/.test(line));
  const first = new Set(candidates.filter((index) => code < 0 || index < code));
  const later = candidates.filter((index) => !first.has(index));
  const rest = lines.map((line, index) => (first.has(index) ? "" : line)).join("\n");
  return { first, later: new Set(later.length > 0 && programOf(rest) ? [] : later) };
}

/** Whether a line is `!` followed by a path, or by a name that the notebook does not define. */
function looksLikeCommand(line: string, isKnown: (name: string) => boolean): boolean {
  const program = /^!\s*([\w./~"'$-].*)/.exec(line)?.[1];
  if (program === undefined) return false;
  const name = /^[\p{ID_Start}$_][\p{ID_Continue}$]*/u.exec(program)?.[0];
  return name === undefined ? !programOf(line) : !isKnown(name) && !keywords.has(name);
}

const keywords = new Set(
  "async await class delete false function import new null super this true typeof void".split(" "),
);

function blank(line: string): string {
  return line.replaceAll(/[^\r\n]/g, " ");
}

function commandText(line: string): string {
  return line.slice(1).trim();
}

/** An invalid magic such as `%types sometimes`; the message lists the valid ones. */
export class MagicError extends Error {
  override readonly name = "MagicError";
}

function parseMode(argument: string): TypesMode | undefined {
  if (argument === "") return undefined;
  if (isTypesMode(argument)) return argument;
  throw new MagicError(`%types takes one of ${typesModes.join(", ")}, not "${argument}".`);
}

/** Matches a package manager magic such as `%npm install lodash`, which runs before the rest of the cell. */
const managerLine = /^%(?:npm|pnpm|yarn|bun)\b.*$/gm;
