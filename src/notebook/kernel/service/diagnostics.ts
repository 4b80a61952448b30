import type { Diagnostic } from "vscode-languageserver-types";
import { codeFrame } from "../language/position.ts";
import type { Position, CellError } from "../worker/protocol.ts";
import type { CellText } from "./notebook.ts";
import { formatCount } from "../../../text/index.ts";

/** TypeScript's code for a package without types. */
const packageWithoutTypes = 7016;
/** The codes for an unresolved import, side-effect import and JSX runtime import. */
const cannotFindModule = [2307, 2882, 2875];

/** @param code TypeScript's error code */
function isMissingModule(code: number): boolean {
  return cannotFindModule.includes(code);
}

/** Whether the diagnostic reports a module that cannot be found. */
export function isAboutModule({ code }: Diagnostic): boolean {
  return isMissingModule(Number(code));
}

/** Whether the diagnostic reports a module without type declarations. */
export function isAboutTypes({ code }: Diagnostic): boolean {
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
  /** Whether the cell may run nevertheless. */
  readonly isWarning: boolean;
}

/** The error output of a cell that did not run because of type errors. */
export function errorOf(diagnostics: readonly CellDiagnostic[], cell: CellText): CellError {
  const errors = diagnostics.filter(({ isWarning }) => !isWarning);
  const count = formatCount(errors.length, "type error");
  const more = errors.length === 1 ? "" : ` (and ${errors.length - 1} more)`;
  return {
    ename: "TypeScriptError",
    evalue: `${errors[0]?.message.split("\n", 1)[0] ?? ""}${more}`,
    traceback: [
      ...errors.map((diagnostic) => paragraph(diagnostic, cell)),
      errors.every(({ code }) => isMissingModule(code))
        ? "The cell was not run."
        : `${count}: the cell was not run. (To run it anyway, put %types warn on its first line.)`,
    ],
  };
}

/** Formats diagnostics for the stderr of a cell that runs despite them. */
export function warningsOf(diagnostics: readonly CellDiagnostic[], cell: CellText): string {
  return diagnostics
    .map((diagnostic) =>
      diagnostic.isWarning
        ? `${diagnostic.code === packageWithoutTypes ? diagnostic.message : `${headline(diagnostic, cell)} A later cell may define it.`}\n`
        : `${paragraph(diagnostic, cell)}\n`,
    )
    .join("");
}

function paragraph(diagnostic: CellDiagnostic, cell: CellText): string {
  const related = diagnostic.related.map((sentence) => `    ${sentence}`);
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
export function hintOf(diagnostics: readonly CellDiagnostic[], hasFailed: boolean): string | undefined {
  const found = diagnostics.filter(({ code }) => code !== newGlobal && !(hasFailed && endsCells(code)));
  const sorted = found
    .map((each) => ({ ...each, rank: rankOf(each), kind: kindOf(each) }))
    .toSorted((a, b) => a.rank - b.rank);
  const [first, ...others] = sorted.filter(
    ({ kind }, index) => sorted.findIndex((each) => each.kind === kind) === index,
  );
  if (!first) return undefined;
  const more = others.length === 0 ? "" : ` (${others.length} more: %types warn shows all)`;
  return `Line ${first.position.line}: ${adviceFor(first)}${more}\n`;
}

/** Whether this is a missing name, module or export, which the kernel also reports at run time. */
function endsCells(code: number): boolean {
  return isMissingModule(code) || missingName.includes(code) || missingExport.includes(code);
}

/** The code for `globalThis.name = …`. */
const newGlobal = 7017;
const missingName = [2304, 2552, 2580, 2581, 2582, 2583, 2584, 2591, 2592, 2593];
const missingExport = [1192, 2305, 2613, 2614, 2724];

const possiblyNothing = [2531, 2532, 2533, 18047, 18048, 18049];
const notNumbers = [2362, 2363];
const unknown = [2571, 18046];
const unknownKey = 7053;
const missingProperty = [2339, 2551];

/** Errors that are reported for code which is usually correct, although TypeScript cannot prove it. */
const mostlyRight = [...possiblyNothing, ...notNumbers, ...unknown, unknownKey];

function rankOf({ code, isWarning, message }: CellDiagnostic): number {
  if (isWarning) return 3;
  return mostlyRight.includes(code) || message.includes("type '{}'") ? 2 : 1;
}

/**
 * A key for deduplicating hints: both operands of a subtraction, or all uses of an empty object, need the same advice.
 */
function kindOf({ code, subject }: CellDiagnostic): string {
  const group = [possiblyNothing, notNumbers, unknown, missingProperty].find((codes) => codes.includes(code));
  return group || code === unknownKey ? String(group?.[0] ?? code) : `${code} ${subject}`;
}

/** Rephrases a diagnostic as one line of plain advice. */
export function adviceFor(diagnostic: CellDiagnostic): string {
  const { code, message, subject, after, isWarning } = diagnostic;
  const [sentence = ""] = message.split("\n");
  const it = shortened(subject);
  const [type = "", other = ""] = quotedIn(sentence);
  if (code === packageWithoutTypes) return sentence;
  if (isWarning) return `\`${it}\` is not defined yet; a later cell may define it.`;
  if (missingName.includes(code)) return `No cell declares \`${it}\`.`;
  if (code === unknownKey) return aboutKey(diagnostic);
  if (missingProperty.includes(code)) return aboutProperty(diagnostic);
  if (notNumbers.includes(code)) return `To calculate with \`${it}\`, write \`Number(${it})\`.`;
  if (unknown.includes(code)) {
    return `TypeScript does not know what \`${it}\` is; \`(${it} as any)\` leaves it unchecked.`;
  }
  if (possiblyNothing.includes(code)) {
    const nothing = ["null", "undefined"].filter((word) => sentence.includes(`'${word}'`)).join(" or ");
    const way = after.startsWith(".") ? "`?.` after it to allow that, or `!.`" : "`!` after it";
    return `\`${it}\` may be ${nothing}: write ${way} if it never is.`;
  }
  switch (code) {
    case 2322:
      return aboutValue(type, other);
    case 2345:
      return aboutValue(type, other, it);
    case 2769: {
      const last = message.split("\n").findLast((line) => line.includes("Argument of type"));
      const [given = "", wanted = ""] = quotedIn(last ?? "");
      return aboutValue(given, wanted);
    }
    case 2801:
      return missingAwait;
    default:
      return sentence.replaceAll(/'([^']+)'/g, "`$1`");
  }
}

/** Extracts the code that TypeScript quotes in a message, which may itself contain quotation marks. */
function quotedIn(sentence: string): readonly string[] {
  return Array.from(sentence.matchAll(/(?<!\w)'(.+?)'(?=[\s.,?]|$)/g), ([, text = ""]) => text);
}

const missingAwait = "This is a promise; write `await` in front of it.";

function aboutValue(given: string, wanted: string, value?: string): string {
  if (given.startsWith("Promise<") && !wanted.startsWith("Promise<")) return missingAwait;
  if (wanted === "never")
    return "TypeScript assumes that an array which starts empty stays empty; initialise it with `[] as any[]`.";
  const but = value === undefined ? "not" : `and \`${value}\` is of type`;
  return `TypeScript expects a value of type ${shortened(wanted)} here, ${but} ${shortened(given)}.`;
}

function aboutKey({ message, subject, after }: CellDiagnostic): string {
  const [, object = subject, key = ""] = /^(.+?)\[(.+)\]$/s.exec(subject) ?? [];
  const name = shortened(object);
  if (message.includes("index type '{}'")) return emptyObject(name, after);
  const way = /^["'`]/.test(key) ? `(${name} as any)[${key}]` : `${name}[${key} as keyof typeof ${name}]`;
  return `TypeScript does not know whether \`${name}\` has this key; it accepts \`${way}\`.`;
}

/** Suggests a Record type, with numeric values if the code appears to count or sum. */
function emptyObject(name: string, after: string): string {
  const [line = ""] = after.split(/[\n;]/);
  const value = /[-+*/]=|\+\+|--|[-+] *\d|(?:\?\?|\|\|) *\d/.test(line) ? "number" : "any";
  return `\`${name}\` starts as an empty object; initialise it with \`{} as Record<string, ${value}>\`.`;
}

function aboutProperty({ message, subject, before, olderClass }: CellDiagnostic): string {
  const [, owner = "", meant] = quotedIn(message);
  const [, name] = /([\p{ID_Continue}$.]+?)\??\.$/u.exec(before) ?? [];
  if (olderClass) {
    const object = name === undefined ? "This object" : `\`${name}\``;
    return `${object} is an instance of the \`${olderClass.name}\` from ${olderClass.label}, which has no \`${subject}\`; create it again.`;
  }
  if (meant !== undefined) return `There is no \`${subject}\` here. Did you mean \`${meant}\`?`;
  if (owner.startsWith("Promise<")) return missingAwait;
  if (name === "this")
    return `The class does not declare \`${subject}\`; add the line \`${subject};\` to it.`;
  if (name === undefined) return `TypeScript does not know \`${subject}\` here.`;
  if (owner === "{}") return emptyObject(name, "");
  return `TypeScript finds no \`${subject}\` in \`${name}\`; \`(${name} as any).${subject}\` leaves it unchecked.`;
}

const longest = 40;

function shortened(text: string): string {
  const line = text.replaceAll(/\s+/g, " ");
  return line.length <= longest ? line : `${line.slice(0, longest - 1)}…`;
}
