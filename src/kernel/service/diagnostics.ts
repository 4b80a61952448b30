import type { Diagnostic } from "vscode-languageserver-types";
import { codeFrame } from "../language/position.ts";
import type { Position, CellError } from "../worker/protocol.ts";
import type { CellText } from "./notebook.ts";
import { formatCount, truncateToFit } from "../../text/index.ts";

/** TypeScript's error code for a package without type declarations. */
const packageWithoutTypes = 7016;
/** The codes for an unresolved import, side-effect import and JSX runtime import. */
const cannotFindModule = [2307, 2882, 2875];

function isMissingModule(code: number): boolean {
  return cannotFindModule.includes(code);
}

/** Whether the diagnostic reports a module that cannot be found. */
export function isMissingModuleDiagnostic({ code }: Diagnostic): boolean {
  return isMissingModule(Number(code));
}

/** Whether the diagnostic reports a module without type declarations. */
export function isMissingTypesDiagnostic({ code }: Diagnostic): boolean {
  return Number(code) === packageWithoutTypes;
}

/** The module specifier that the diagnostic's message quotes. */
export function specifierIn(diagnostic: Diagnostic): string {
  return /'([^']+)'/.exec(textOf(diagnostic))?.[1] ?? "";
}

export function textOf({ message }: Diagnostic): string {
  return typeof message === "string" ? message : message.value;
}

/** A compiler error or warning about a cell. */
export interface CellDiagnostic {
  /** TypeScript's error code, as in TS2322. */
  readonly code: number;
  readonly message: string;
  readonly position: Position;
  /** The source text that the diagnostic points at. */
  readonly subject: string;
  /** The cell's source before and after the subject. */
  readonly before: string;
  readonly after: string;
  /** Related locations with their messages. */
  readonly related: readonly string[];
  /**
   * Set if a member is missing because the object is an instance of an older class, which a later cell has redeclared
   * with that member.
   */
  readonly olderClass?: { readonly name: string; readonly label: string } | undefined;
  /** Whether the cell may run despite this diagnostic. */
  readonly isWarning: boolean;
}

/** The error output of a cell that did not run because of type errors. */
export function toTypeError(diagnostics: readonly CellDiagnostic[], cell: CellText): CellError {
  const errors = diagnostics.filter(({ isWarning }) => !isWarning);
  const count = formatCount(errors.length, "type error");
  const more = errors.length === 1 ? "" : ` (and ${errors.length - 1} more)`;
  return {
    ename: "TypeScriptError",
    evalue: `${errors[0]?.message.split("\n", 1)[0] ?? ""}${more}`,
    traceback: [
      ...errors.map((diagnostic) => formatWithFrame(diagnostic, cell)),
      errors.every(({ code }) => isMissingModule(code))
        ? "The cell was not run."
        : `${count}: the cell was not run. (To run it anyway, put %types warn on its first line.)`,
    ],
  };
}

/** Formats diagnostics for the stderr of a cell that runs despite them. */
export function formatWarnings(diagnostics: readonly CellDiagnostic[], cell: CellText): string {
  return diagnostics
    .map((diagnostic) =>
      diagnostic.isWarning
        ? `${diagnostic.code === packageWithoutTypes ? diagnostic.message : `${headline(diagnostic, cell)} A later cell may define it.`}\n`
        : `${formatWithFrame(diagnostic, cell)}\n`,
    )
    .join("");
}

function formatWithFrame(diagnostic: CellDiagnostic, cell: CellText): string {
  const related = diagnostic.related.map((summary) => `    ${summary}`);
  return [headline(diagnostic, cell), codeFrame(cell.source, diagnostic.position), ...related].join("\n");
}

function headline({ code, message, position }: CellDiagnostic, { label }: CellText): string {
  return `${label}:${position.line}:${position.column} TS${code}: ${message}`;
}

/**
 * Summarises the type errors of a cell that has already run, in one line and in terms that a TypeScript beginner can
 * follow. It reports the error that is most likely to be a real mistake.
 *
 * @param hasFailed whether the cell threw, in which case diagnostics that would repeat its error are omitted.
 */
export function formatHint(diagnostics: readonly CellDiagnostic[], hasFailed: boolean): string | undefined {
  const found = diagnostics.filter(({ code }) => code !== newGlobal && !(hasFailed && failsAtRunTime(code)));
  const sorted = found
    .map((item) => ({ ...item, rank: hintRank(item), kind: hintKey(item) }))
    .toSorted((a, b) => a.rank - b.rank);
  const [first, ...others] = sorted.filter(
    ({ kind }, index) => sorted.findIndex((item) => item.kind === kind) === index,
  );
  if (!first) return undefined;
  const more = others.length === 0 ? "" : ` (${others.length} more: %types warn shows all)`;
  return `Line ${first.position.line}: ${adviceFor(first)}${more}\n`;
}

/** Whether this is a missing name, module or export, which the kernel also reports at run time. */
function failsAtRunTime(code: number): boolean {
  return isMissingModule(code) || missingName.includes(code) || missingExport.includes(code);
}

/** TypeScript's error code for `globalThis.name = …` with an undeclared name. */
const newGlobal = 7017;
const missingName = [2304, 2552, 2580, 2581, 2582, 2583, 2584, 2591, 2592, 2593];
const missingExport = [1192, 2305, 2613, 2614, 2724];

const possiblyNullish = [2531, 2532, 2533, 18047, 18048, 18049];
const notNumbers = [2362, 2363];
const unknown = [2571, 18046];
const unknownKey = 7053;
const missingProperty = [2339, 2551];

/** Errors that are reported for code which is usually correct, although TypeScript cannot prove it. */
const likelyFalsePositives = [...possiblyNullish, ...notNumbers, ...unknown, unknownKey];

function hintRank({ code, isWarning, message }: CellDiagnostic): number {
  if (isWarning) return 3;
  return likelyFalsePositives.includes(code) || message.includes("type '{}'") ? 2 : 1;
}

/**
 * A key for deduplicating hints. Diagnostics that need the same advice, such as those for both operands of a subtraction
 * or for all uses of an empty object, get the same key.
 */
function hintKey({ code, subject }: CellDiagnostic): string {
  const group = [possiblyNullish, notNumbers, unknown, missingProperty].find((codes) => codes.includes(code));
  return group || code === unknownKey ? String(group?.[0] ?? code) : `${code} ${subject}`;
}

/** Rephrases a diagnostic as one line of plain advice. */
export function adviceFor(diagnostic: CellDiagnostic): string {
  const { code, message, subject, after, isWarning } = diagnostic;
  const [summary = ""] = message.split("\n");
  const snippet = snippetOf(subject);
  const [type = "", other = ""] = quotedFragments(summary);
  if (code === packageWithoutTypes) return summary;
  if (isWarning) return `\`${snippet}\` is not defined yet; a later cell may define it.`;
  if (missingName.includes(code)) return `No cell declares \`${snippet}\`.`;
  if (code === unknownKey) return adviseOnKey(diagnostic);
  if (missingProperty.includes(code)) return adviseOnProperty(diagnostic);
  if (notNumbers.includes(code)) return `To calculate with \`${snippet}\`, write \`Number(${snippet})\`.`;
  if (unknown.includes(code)) {
    return `TypeScript does not know what \`${snippet}\` is; \`(${snippet} as any)\` leaves it unchecked.`;
  }
  if (possiblyNullish.includes(code)) {
    const nullish = ["null", "undefined"].filter((word) => summary.includes(`'${word}'`)).join(" or ");
    const fix = after.startsWith(".") ? "`?.` after it to allow that, or `!.`" : "`!` after it";
    return `\`${snippet}\` may be ${nullish}: write ${fix} if it never is.`;
  }
  switch (code) {
    case 2322:
      return adviseOnType(type, other);
    case 2345:
      return adviseOnType(type, other, snippet);
    case 2769: {
      const last = message.split("\n").findLast((line) => line.includes("Argument of type"));
      const [actual = "", expected = ""] = quotedFragments(last ?? "");
      return adviseOnType(actual, expected);
    }
    case 2801:
      return missingAwait;
    default:
      return summary.replaceAll(/'([^']+)'/g, "`$1`");
  }
}

/** Extracts the code that TypeScript quotes in a message, which may itself contain quotation marks. */
function quotedFragments(summary: string): readonly string[] {
  return Array.from(summary.matchAll(/(?<!\w)'(.+?)'(?=[\s.,?]|$)/g), ([, text = ""]) => text);
}

const missingAwait = "This is a promise; write `await` in front of it.";

function adviseOnType(actual: string, expected: string, value?: string): string {
  if (actual.startsWith("Promise<") && !expected.startsWith("Promise<")) return missingAwait;
  if (expected === "never")
    return "TypeScript assumes that an array which starts empty stays empty; initialise it with `[] as any[]`.";
  const but = value === undefined ? "not" : `and \`${value}\` is of type`;
  return `TypeScript expects a value of type ${snippetOf(expected)} here, ${but} ${snippetOf(actual)}.`;
}

function adviseOnKey({ message, subject, after }: CellDiagnostic): string {
  const [, object = subject, key = ""] = /^(.+?)\[(.+)\]$/s.exec(subject) ?? [];
  const name = snippetOf(object);
  if (message.includes("index type '{}'")) return adviseOnEmptyObject(name, after);
  const fix = /^["'`]/.test(key) ? `(${name} as any)[${key}]` : `${name}[${key} as keyof typeof ${name}]`;
  return `TypeScript does not know whether \`${name}\` has this key; it accepts \`${fix}\`.`;
}

/** Suggests a Record type, with numeric values if the code appears to count or sum. */
function adviseOnEmptyObject(name: string, after: string): string {
  const [line = ""] = after.split(/[\n;]/);
  const value = /[-+*/]=|\+\+|--|[-+] *\d|(?:\?\?|\|\|) *\d/.test(line) ? "number" : "any";
  return `\`${name}\` starts as an empty object; initialise it with \`{} as Record<string, ${value}>\`.`;
}

function adviseOnProperty({ message, subject, before, olderClass }: CellDiagnostic): string {
  const [, owner = "", suggestion] = quotedFragments(message);
  const [, name] = /([\p{ID_Continue}$.]+?)\??\.$/u.exec(before) ?? [];
  if (olderClass) {
    const object = name === undefined ? "This object" : `\`${name}\``;
    return `${object} is an instance of the \`${olderClass.name}\` from ${olderClass.label}, which has no \`${subject}\`; create it again.`;
  }
  if (suggestion !== undefined) return `There is no \`${subject}\` here. Did you mean \`${suggestion}\`?`;
  if (owner.startsWith("Promise<")) return missingAwait;
  if (name === "this")
    return `The class does not declare \`${subject}\`; add the line \`${subject};\` to it.`;
  if (name === undefined) return `TypeScript does not know \`${subject}\` here.`;
  if (owner === "{}") return adviseOnEmptyObject(name, "");
  return `TypeScript finds no \`${subject}\` in \`${name}\`; \`(${name} as any).${subject}\` leaves it unchecked.`;
}

const maxSnippetLength = 40;

function snippetOf(text: string): string {
  return truncateToFit(text.replaceAll(/\s+/g, " "), maxSnippetLength);
}
