/**
 * Compiles a TypeScript cell to a script for V8's REPL mode, which supports top-level `await` and lets a later script
 * redeclare a `let`. Types are stripped first (compile.ts), and the resulting module is then rewritten. In outline:
 *
 *     import { a } from "m";    →    let { a } = await __kernel__.import("m");
 *     const b = 1;              →    let b = 1;
 *     function f() {}           →    let f = function () {};    (hoisted)
 *     b = 2;                    →    (__kernel__.assign.b, b = 2);    (throws, because b is a constant)
 *
 * Invariant: every top-level name is declared with `let`, so any later cell can redeclare it as anything. Constness is
 * enforced at run time instead (see worker/variables.ts).
 */

import { MagicString } from "magic-string";
import type { Directive, ExportDefaultDeclarationKind, Node, Program, Statement } from "oxc-parser";
import { transformSync } from "oxc-transform";
import { generated, kernelGlobal, type Needs } from "../worker/protocol.ts";
import {
  compile,
  transformOptions,
  type Compiled,
  type CompileOptions,
  defaultOptions,
  type LanguageOptions,
} from "./compile.ts";
import {
  assignVars,
  declareWithLet,
  importAsLet,
  importCall,
  namesIn,
  topLevelNames,
  type TopLevelNames,
} from "./declarations.ts";
import { continueNamespaces } from "./namespaces.ts";
import { resultStatements } from "./result.ts";
import { findNeeds } from "./needs.ts";
import { CellSyntaxError } from "./position.ts";
import { readCell, withoutHashbang, type Insertion, parse, parseWithRanges, type Lang } from "./parse.ts";
import { needsAlias, rewriteCall, rewriteCatch, useScopes, withAliases } from "./shadowing.ts";
import { possibleConstantWrites, type TopLevelWrite, trackFunctions, walk } from "./walk.ts";

/** A cell compiled for V8's REPL mode. */
export interface Transpiled extends Compiled {
  /** Whether the cell ends in an expression, or in a branch that does, whose value is its result. */
  readonly endsInExpression: boolean;
  readonly needs: Needs;
  /** The globals that the cell declares (see shadowing.ts). */
  readonly shadows: readonly string[];
}

/**
 * Compiles a cell to JavaScript and rewrites what scripts do not support (see {@link rewriteForRepl}).
 *
 * @throws CellSyntaxError
 */
export function transpile(source: string, language: LanguageOptions = defaultOptions): Transpiled {
  const { lang, insertions } = readCell(source);
  const isJsxConfigured = language.jsx !== undefined || /@jsx(?:ImportSource)?\s/.test(source);
  if (lang === "tsx" && !isJsxConfigured)
    throw new CellSyntaxError(jsxDisabledMessage, source, source.search(/<[\w>]/));
  const { code: text, maps } = withInsertions(withoutHashbang(source), insertions);
  const compiled = compile(text, { lang, language, keepsImports: true });
  const used = importsUsedAsValues(text, { lang, language });
  const plain = rewriteForRepl(compiled.code, used);
  // Few cells need aliases, so those are simply rewritten twice.
  const aliased = withAliases(compiled.code, plain.shadows);
  const script = aliased ? rewriteForRepl(aliased.code, used) : plain;
  return {
    ...script,
    shadows: plain.shadows,
    maps: [...script.maps, ...(aliased?.maps ?? []), ...compiled.maps, ...maps],
    endsInExpression: script.endsInExpression && !endsInClass(text, lang),
  };
}

/**
 * Whether the cell ends in a decorated class. The compiler appends decorator calls after such a class, and their value
 * must not become the cell's result.
 */
function endsInClass(source: string, lang: Lang): boolean {
  if (!source.includes("@") || !source.includes("class")) return false;
  const last = parse(source, lang).program.body.at(-1);
  return (last?.type === "ExportNamedDeclaration" ? last.declaration : last)?.type === "ClassDeclaration";
}

const jsxDisabledMessage =
  'JSX is not enabled. Install react or preact, or set "jsx" and "jsxImportSource" in tsconfig.json.';

function withInsertions(source: string, insertions: readonly Insertion[]): Compiled {
  if (insertions.length === 0) return { code: source, maps: [] };
  const script = new MagicString(source);
  for (const { at, text } of insertions) script.appendLeft(at, text);
  return { code: script.toString(), maps: [script.generateMap({ hires: "boundary" })] };
}

/**
 * The local names of the imports that a cell uses as values rather than only as types. They are found by compiling the
 * cell with import elision and reading the imports that remain.
 *
 * @param source a cell without syntax errors.
 */
function importsUsedAsValues(
  source: string,
  options: Omit<CompileOptions, "keepsImports">,
): ReadonlySet<string> {
  if (!source.includes("import")) return new Set();
  const { code } = transformSync(
    "cell.ts",
    source,
    transformOptions(source, { ...options, keepsImports: false }),
  );
  const { module } = parse(code, "js");
  return new Set(
    module.staticImports.flatMap(({ entries }) => entries.map(({ localName }) => localName.value)),
  );
}

/**
 * Rewrites a JavaScript module as a strict-mode REPL script, as outlined at the top of this file.
 *
 * @param used the local names of the imports that the cell uses as values.
 */
function rewriteForRepl(source: string, used: ReadonlySet<string>): Transpiled {
  const { program } = parse(source, "js");
  let ranged: Program | undefined;
  const withRanges = (): Program => (ranged ??= parseWithRanges(source));
  const script = new MagicString(source);
  for (const statement of program.body) rewriteStatement(script, statement, used);
  const inScopes = useScopes(script, program, withRanges);
  const vars = rewriteExpressions(script, program, inScopes, withRanges);
  const declared = topLevelNames(program);
  const names = [...declared.constants, ...declared.variables, ...vars];
  script.prepend(prologue(declared, vars, continueNamespaces(script, program), inScopes));
  return {
    code: script.toString(),
    maps: [script.generateMap({ hires: "boundary" })],
    endsInExpression: isExpression(program),
    needs: findNeeds(source, program, [...names, "Deno"]),
    shadows: names.filter(needsAlias),
  };
}

/** @param vars the names declared by `var`, including those inside blocks. */
function prologue(
  { constants, variables }: TopLevelNames,
  vars: ReadonlySet<string>,
  namespaces: readonly string[],
  inScopes: readonly TopLevelWrite[],
): string {
  // A `var` may share its name with a function, which is declared already.
  const undeclared = [...vars].filter((name) => !variables.includes(name));
  const names = {
    constants,
    variables: [...variables, ...undeclared],
    ...(namespaces.length > 0 && { namespaces }),
  };
  const lines = [`"use strict";`];
  if (names.constants.length + names.variables.length > 0) {
    lines.push(`${kernelGlobal}.declare(${JSON.stringify(names)});`);
  }
  const globals = [...new Set(inScopes.map(({ name }) => name))];
  if (globals.length > 0) lines.push(`${kernelGlobal}.provideScopes(${JSON.stringify(globals)});`);
  if (undeclared.length > 0) lines.push(`let ${undeclared.join(", ")};`);
  return `${lines.join(" ")}\n`;
}

function rewriteStatement(
  script: MagicString,
  statement: Statement | Directive,
  used: ReadonlySet<string>,
): void {
  const { type, start, end } = statement;
  if (type === "ImportDeclaration") {
    script.overwrite(start, end, importAsLet(statement, used));
  } else if (type === "ExportAllDeclaration" || (type === "ExportNamedDeclaration" && statement.source)) {
    script.overwrite(start, end, `${importCall(statement)};`);
  } else if (type === "ExportNamedDeclaration" && !statement.declaration) {
    script.remove(start, end);
  } else if (type === "ExportNamedDeclaration" || type === "ExportDefaultDeclaration") {
    if (!statement.declaration) return;
    script.remove(start, statement.declaration.start);
    if (statement.type === "ExportDefaultDeclaration") parenthesizeObject(script, statement.declaration);
    declareWithLet(script, statement.declaration);
  } else {
    declareWithLet(script, statement);
  }
}

/** Wraps an object literal in parentheses, because a brace at the start of a statement would begin a block. */
function parenthesizeObject(script: MagicString, { type, start, end }: ExportDefaultDeclarationKind): void {
  if (type !== "ObjectExpression") return;
  script.appendRight(start, "(");
  script.appendLeft(end, ")");
}

function isExpression({ body }: Program): boolean {
  const last = body.findLast((statement) => !isWithoutEffect(statement));
  if (last?.type !== "ExportDefaultDeclaration") return resultStatements(last).length > 0;
  const { type } = last.declaration;
  return type !== "FunctionDeclaration" && type !== "ClassDeclaration";
}

/** Whether this is a lone semicolon, or an `export {}` such as remains after type exports are stripped. */
function isWithoutEffect(statement: Statement | Directive): boolean {
  if (statement.type === "EmptyStatement") return true;
  return statement.type === "ExportNamedDeclaration" && !statement.declaration && !statement.source;
}

/**
 * Rewrites expressions that V8's REPL mode does not support: `import()`, `import.meta`, a top-level `var`,
 * and assignments to possible constants. Also keeps aliases out of caught errors and in `eval`.
 *
 * @param inScopes the uses of globals that go through a scope object, which guards its own constant.
 * @returns the names declared by such a `var`.
 */
function rewriteExpressions(
  script: MagicString,
  program: Program,
  inScopes: readonly TopLevelWrite[],
  withRanges: () => Program,
): ReadonlySet<string> {
  const vars = new Set<string>();
  /** Computed on demand: this is the slowest step, and most cells assign only to properties. */
  let constantWrites: readonly TopLevelWrite[] | undefined;
  const loopTargets = new Set<Node>();
  const functions = trackFunctions();
  /** Inserts a check before `checked` that throws if a name in `target` is a constant. */
  const guardAssignment = (target: Node, checked: Node): void => {
    if (target.type === "MemberExpression") return;
    constantWrites ??= possibleConstantWrites(withRanges()).filter(
      ({ start }) => !inScopes.some((use) => use.start === start),
    );
    const found = constantWrites.filter(({ start }) => start >= target.start && start < target.end);
    if (found.length === 0) return;
    const check = generated(`(${found.map(({ name }) => `${kernelGlobal}.assign.${name}, `).join("")}`);
    const [{ name, start } = { name: "", start: -1 }] = found;
    // If the name comes first, replace the name itself, so that the error's position points at it.
    if (start === checked.start) script.update(start, start + name.length, check + name);
    else script.appendRight(checked.start, check);
    script.appendLeft(checked.end, generated(")"));
  };
  const onLoop = ({ left, right }: { readonly left: Node; readonly right: Node }): void => {
    if (left.type === "VariableDeclaration") loopTargets.add(left);
    else guardAssignment(left, right);
  };

  walk(program, {
    ImportExpression: ({ start }) => {
      script.overwrite(start, start + "import".length, generated(`${kernelGlobal}.import`, "import"));
    },
    MetaProperty: ({ meta, start, end }) => {
      if (meta.name === "import")
        script.overwrite(start, end, generated(`${kernelGlobal}.meta`, "import.meta"));
    },
    AssignmentExpression: (node) => guardAssignment(node.left, node),
    UpdateExpression: (node) => guardAssignment(node.argument, node),
    CatchClause: (node) => rewriteCatch(script, node),
    CallExpression: (node) => rewriteCall(script, node, withRanges),
    ForOfStatement: onLoop,
    ForInStatement: onLoop,
    VariableDeclaration: (node) => {
      if (node.kind !== "var" || functions.isInFunction()) return;
      for (const { id } of node.declarations) for (const name of namesIn(id)) vars.add(name);
      assignVars(script, node, loopTargets.has(node));
    },
    ...functions.handlers,
  });
  return vars;
}
