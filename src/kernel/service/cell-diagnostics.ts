import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Node, Span } from "oxc-parser";
import type { Diagnostic, DiagnosticRelatedInformation, Range } from "vscode-languageserver-types";
import { offsetAt } from "../language/position.ts";
import type { Position } from "../worker/protocol.ts";
import { walk } from "../language/walk.ts";
import { findFile } from "../project/find-file.ts";
import { isInstalled, missingPackage, missingTypes, ownPackage, packageName } from "../project/packages.ts";
import { isRemote } from "../remote/specifier.ts";
import {
  isMissingModuleDiagnostic,
  isMissingTypesDiagnostic,
  specifierIn,
  textOf,
  type CellDiagnostic,
} from "./diagnostics.ts";
import { findWords } from "./names.ts";
import { linesInFront, type Notebook, type PlacedCell } from "./notebook.ts";
import { globalsSlot, type Project } from "./project.ts";
import { parse } from "../language/parse.ts";

const isNotChecked = /^\s*(?:(?:\/\/.*|\/\*[^]*?\*\/)\s*)*?\/\/\/?\s*@ts-nocheck\b/;

const code = {
  cannotFindName: [2304, 2552],
  /** The module has no exports, or lacks a named or default export. */
  missingExport: [1192, 2305, 2306, 2613, 2614],
  assignmentToImport: 2632,
  /**
   * Implicit `any` that a notebook always allows: in JSX elements from an untyped package, and in variables whose type is
   * neither declared nor inferred, which later cells see as `any`.
   */
  unknownType: [7005, 7026, 7034],
  /**
   * Implicit `any` in parameters, fields, functions and `this`. A notebook allows these unless the project forbids
   * them.
   */
  missingType: [2683, 7006, 7008, 7009, 7010, 7011, 7019, 7022, 7023, 7024, 7031, 7032, 7033],
};

/** TypeScript's error code for a missing JSX runtime module. */
const missingJsxModule = 2875;

const severityError = 1;

export interface DiagnosticContext {
  readonly placed: PlacedCell;
  readonly notebook: Notebook;
  readonly project: Project;
  /** The untyped packages that have already been reported. */
  readonly untyped: Set<string>;
}

/**
 * Converts the LSP diagnostics of a cell's virtual file to positions and names in the cell, and drops those that do not
 * apply to notebooks.
 */
export function toCellDiagnostics(
  diagnostics: readonly Diagnostic[],
  context: DiagnosticContext,
): readonly CellDiagnostic[] {
  const { source } = context.placed.cell;
  const lineCount = source.split("\n").length;
  let deferred: ((offset: number) => boolean) | undefined;
  const isDeferred = (offset: number): boolean => (deferred ??= findDeferredCode(source))(offset);
  if (isNotChecked.test(source)) return [];
  return diagnostics.flatMap((diagnostic) => {
    const position = toCellPosition(diagnostic.range);
    const number = Number(diagnostic.code);
    const isInCell = position.line >= 1 && position.line <= lineCount;
    if (diagnostic.severity !== severityError || !isInCell || isAccepted(number, context)) return [];
    if (code.missingExport.includes(number) && isAboutJavaScript(diagnostic, context)) return [];
    const offset = offsetAt(source, position.line - 1, position.column - 1);
    const { line, character } = diagnostic.range.end;
    const end = offsetAt(source, line - linesInFront, character);
    const [before, subject, after] = [source.slice(0, offset), source.slice(offset, end), source.slice(end)];
    const found = { code: number, position, subject, before, after, related: [] };
    if (isMissingTypesDiagnostic(diagnostic)) {
      const message = describeMissingTypes(diagnostic, context);
      return message === undefined ? [] : { ...found, message, isWarning: true };
    }
    if (isMissingModuleDiagnostic(diagnostic)) {
      const message = describeMissingModule(diagnostic, context);
      return message === undefined ? [] : { ...found, message, isWarning: false };
    }
    return {
      ...found,
      message: withCellLabels(formatMessage(diagnostic, source.slice(offset), context), context),
      related: (diagnostic.relatedInformation ?? []).flatMap((related) => formatRelated(related, context)),
      olderClass: findOlderClass(textOf(diagnostic), before, context),
      isWarning: code.cannotFindName.includes(number) && isDeferred(offset),
    };
  });
}

/** Detects that a property is missing because the object is an instance of a class that has since been redeclared. */
function findOlderClass(
  message: string,
  before: string,
  { notebook, placed }: DiagnosticContext,
): CellDiagnostic["olderClass"] {
  const [, member = "", name = ""] = /^Property '(.+?)' does not exist on type '([\w$]+)/.exec(message) ?? [];
  const latest = placed.names.declared.has(name) ? placed : notebook.declarationOf(name);
  if (latest?.names.declared.get(name) !== "class" || !findWords(latest.cell.source).has(member))
    return undefined;
  // The cell that declared the object tells us which version of the class created it. Try each preceding name, since
  // the nearest may be a loop variable.
  const owners = [...findWords(before)]
    .toReversed()
    .flatMap((word) => (word === name ? [] : (notebook.declarationOf(word) ?? [])));
  const older = owners
    .map((owner) => notebook.declarationFor(name, owner))
    .find((found) => found !== undefined);
  return older && older !== latest ? { name, label: older.cell.label } : undefined;
}

/** Whether this is an implicit `any` that notebooks allow. */
function isAccepted(number: number, { project: { settings } }: DiagnosticContext): boolean {
  if (code.unknownType.includes(number)) return true;
  const { strict, noImplicitAny = strict } = settings?.options ?? {};
  return noImplicitAny !== true && code.missingType.includes(number);
}

/** The message for an unresolved module, or undefined if the cell can run anyway because only the types are missing. */
function describeMissingModule(
  diagnostic: Diagnostic,
  { placed, project: { folder, remote } }: DiagnosticContext,
): string | undefined {
  const specifier = specifierIn(diagnostic);
  // The compiler looks for `@jsxImportSource` in the first line of a file, but in a cell's file that line is generated.
  if (diagnostic.code === missingJsxModule && /@jsx/.test(placed.cell.source)) return undefined;
  // If a remote import cannot be fetched, running the cell reports it.
  if (isRemote(remote.map.targetOf(specifier) ?? specifier)) return undefined;
  const name = packageName(specifier);
  if (name === undefined) return textOf(diagnostic);
  return name === ownPackage || isInstalled(name, folder) ? undefined : missingPackage(name, folder);
}

/**
 * Whether the diagnostic concerns a local JavaScript file. The compiler can only guess the exports of a CommonJS file, so
 * a missing export is left to be reported at run time.
 */
function isAboutJavaScript(diagnostic: Diagnostic, { project: { folder } }: DiagnosticContext): boolean {
  const path = /(?:'"|File ')([^"']+)/.exec(textOf(diagnostic))?.[1] ?? "";
  return /^(?:\.|\/|[a-z]:)/i.test(path) && /\.c?jsx?$/.test(findFile(resolve(folder, path)) ?? "");
}

/** The warning for an untyped package, which is only given once per package. */
function describeMissingTypes(
  diagnostic: Diagnostic,
  { project: { folder }, untyped }: DiagnosticContext,
): string | undefined {
  const name = packageName(specifierIn(diagnostic));
  if (name === undefined || untyped.has(name)) return undefined;
  untyped.add(name);
  return missingTypes(name, folder);
}

/**
 * Replaces the paths of virtual files with cell labels. The compiler prints such paths to distinguish two types with
 * the same name.
 */
export function withCellLabels(
  text: string,
  {
    notebook,
    project,
    placed,
  }: Pick<DiagnosticContext, "notebook" | "project"> & { readonly placed?: PlacedCell },
): string {
  return text.replaceAll(/(?:typeof )?import\("([^"]+)"\)\.(\w+)/g, (whole, path: string, name: string) => {
    const slot = project.slotOf(path);
    const cell = slot === placed?.slot ? placed?.cell : notebook.cellIn(slot ?? globalsSlot);
    return cell ? `${name} of ${cell.label}` : whole;
  });
}

function formatMessage(diagnostic: Diagnostic, text: string, { notebook }: DiagnosticContext): string {
  const message = textOf(diagnostic);
  if (diagnostic.code !== code.assignmentToImport) return message;
  // To the compiler, names from other cells are imports, so put the real kind of declaration into its message.
  const kind = notebook.kindOf(/^[\p{ID_Continue}$]+/u.exec(text)?.[0] ?? "");
  return kind === undefined || kind === "import"
    ? message
    : message.replace(/an import\.$/, kind === "enum" ? "an enum." : `a ${kind}.`);
}

function formatRelated(
  { location, message }: DiagnosticRelatedInformation,
  context: DiagnosticContext,
): readonly string[] {
  const slot = context.project.slotOf(pathOf(location.uri));
  const { start } = location.range;
  if (slot === undefined) {
    return [`${pathOf(location.uri)}:${start.line + 1}:${start.character + 1}: ${message}`];
  }
  const { cell } = context.placed;
  const label = slot === context.placed.slot ? cell.label : context.notebook.cellIn(slot)?.label;
  const { line, column } = toCellPosition(location.range);
  if (label === undefined || line < 1) return [];
  return [`${label}:${line}:${column}: ${withCellLabels(message, context)}`];
}

function pathOf(uri: string): string {
  return uri.startsWith("file:") ? fileURLToPath(uri) : uri;
}

function toCellPosition({ start }: Range): Position {
  return { line: start.line + 1 - linesInFront, column: start.character + 1 };
}

/**
 * Returns a predicate for offsets in deferred code, which may run after later cells have been defined: the bodies of
 * functions that are not invoked immediately. Type names never count as deferred, since a missing type would not be
 * reported later.
 */
export function findDeferredCode(source: string): (offset: number) => boolean {
  const deferred: Span[] = [];
  const invokedImmediately = new Set<number>();
  const types = new Set<number>();
  const addFunction = (node: Span): void => {
    if (!invokedImmediately.has(node.start)) deferred.push({ start: node.start, end: node.end });
  };
  const addCall = ({ callee }: { readonly callee: Node }): void => {
    invokedImmediately.add(withoutParentheses(callee).start);
  };
  const { program } = parse(source);
  walk(program, {
    CallExpression: addCall,
    NewExpression: addCall,
    FunctionDeclaration: addFunction,
    FunctionExpression: addFunction,
    ArrowFunctionExpression: addFunction,
    PropertyDefinition: (node) => {
      if (node.value && !node.static) deferred.push({ start: node.value.start, end: node.value.end });
    },
    TSTypeReference: ({ typeName }) => void types.add(typeName.start),
    TSClassImplements: ({ expression }) => void types.add(expression.start),
  });
  return (offset) => !types.has(offset) && deferred.some(({ start, end }) => start <= offset && offset < end);
}

function withoutParentheses(node: Node): Node {
  return node.type === "ParenthesizedExpression" ? withoutParentheses(node.expression) : node;
}
