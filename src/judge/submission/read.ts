import { parse } from "acorn";
import { analyze, type Scope, type Variable } from "eslint-scope";
import { parseSync, Visitor, type Program } from "oxc-parser";
import { transform } from "sucrase";
import { allowedImports, importRule, type AnyPort, type Fault, oneLine } from "../core/index.ts";
import { defaultLimits } from "./limits.ts";
import { escapeAnalysis } from "./closures.ts";
import { findTypographicMark, unwrapPasted } from "./source-text.ts";
import { scriptOf } from "./script.ts";
import type * as Ast from "oxc-parser";
import { findConflictMarker, upgradeHint } from "../../text/index.ts";

/** What an exercise expects of a submission's source. */
export type SourceRules = Pick<AnyPort, "file" | "exports" | "provides" | "solvedBy">;

/** A script that evaluates to the submission's loader (see `inside/answering.ts`), or the reason why there is none. */
export type Prepared =
  | {
      readonly kind: "prepared";
      readonly script: string;
      /** The variables in which the submission may keep state between calls. */
      readonly outside: readonly string[];
    }
  | { readonly kind: "fault"; readonly fault: Fault };

/**
 * Compiles a submission without running it. The grader, `paxoslab check` and the lab all use this, so they reject the
 * same programs. Line numbers are preserved, and the script counts its steps (loop iterations and function calls).
 *
 * Deeply nested source can crash the process, so the grader calls this in a separate one.
 *
 * @param change an optional transformation, applied after the types have been stripped.
 */
export function prepareSubmission(
  source: string,
  rules: SourceRules,
  change: (script: string) => string = (script) => script,
): Prepared {
  try {
    return compile(source, rules, change);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return fault(tooDeep(rules.file));
  }
}

/** The message for a file that crashed the compiler. */
export const tooDeep = (file: string): string =>
  `${file} cannot be read: the compiler crashed. Is the code very deeply nested?`;

function compile(
  source: string,
  { file, ...port }: SourceRules,
  change: (script: string) => string,
): Prepared {
  // Some editors write a byte order mark.
  const pasted = source.replace(/^\uFEFF/, "").replace(/^#!.*/, "");
  const text = unwrapPasted(pasted, port.exports);
  if (text.length > defaultLimits.text) {
    return fault(`${file} has ${text.length} characters, but the limit is ${defaultLimits.text}.`);
  }
  const unreadable = (problem: string, line: number): Prepared => {
    const conflict = findConflictMarker(text);
    if (conflict) return fault(`${file} cannot be read: ${conflict.reason}.`);
    const cause = findTypographicMark(text) ?? { problem: shortenMessage(problem), line };
    return fault(`${file} cannot be read: ${cause.problem} (line ${cause.line}).`);
  };

  let stripped: string;
  try {
    stripped = transform(text, { transforms: ["typescript"], disableESTransforms: true }).code;
  } catch (error) {
    if (error instanceof RangeError) throw error;
    const { message, loc } = error as Error & { readonly loc?: { readonly line: number } };
    return unreadable(message.replace(/ \(\d+:\d+\)$/, ""), loc?.line ?? 1);
  }
  const error = syntaxError(stripped);
  if (error !== null) return unreadable(error.message, lineOf(stripped, error.pos));
  const namespace = findNamespace(text, stripped);
  if (namespace !== null)
    return unreadable("namespaces are not supported; use plain functions instead", namespace);

  const { program } = parseSync("solution.js", stripped, {
    lang: "js",
    sourceType: "module",
    range: true,
  });
  const outerAwait = findTopLevelAwait(program);
  if (outerAwait !== null)
    return unreadable("await is used outside a function", lineOf(stripped, outerAwait));
  const problem = importProblem(program, stripped, port);
  return problem === null
    ? {
        kind: "prepared",
        script: scriptOf(change(stripped), port.exports),
        outside: statefulVariables(program),
      }
    : fault(`${file} ${problem}`);
}

/**
 * The first syntax error, or null. It uses the parser that the lab also has, so that the message is the same
 * everywhere.
 */
function syntaxError(script: string): { readonly message: string; readonly pos: number } | null {
  // QuickJS lacks some of what came later.
  const error = syntaxErrorIn(script, 2024);
  if (error === null) return null;
  const message =
    "not every sandbox of the grader has this syntax, which is newer than ES2024, such as `using` or `(?i:…)`";
  return syntaxErrorIn(script, "latest") ?? { ...error, message };
}

function syntaxErrorIn(script: string, ecmaVersion: 2024 | "latest"): ReturnType<typeof syntaxError> {
  try {
    parse(script, { ecmaVersion, sourceType: "module", allowAwaitOutsideFunction: true });
    return null;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const { pos } = error as SyntaxError & { readonly pos: number };
    const message = error.message.replace(/ \(\d+:\d+\)$/, "");
    return {
      message: message === "Unexpected character '@'" ? "decorators are not supported" : message,
      pos,
    };
  }
}

/** The line of a namespace, which the compiler drops with the types; null if there is none. */
function findNamespace(text: string, stripped: string): number | null {
  const left = stripped.split("\n");
  const line = text
    .split("\n")
    .findIndex(
      (sourceLine, index) =>
        /^\s*(?:export\s+)?namespace\s+[\w$]/.test(sourceLine) && left[index]?.trim() === "",
    );
  return line === -1 ? null : line + 1;
}

const fault = (message: string): Prepared => ({
  kind: "fault",
  fault: { kind: "does not load", sentence: message },
});

const shortenMessage = (message: string): string => oneLine(message, 200).replace(/\.$/, "");

/** The offset of the first top-level `await`, or null if there is none. */
function findTopLevelAwait(program: Program): number | null {
  let first: number | null = null;
  let depth = 0;
  const enter = (): void => void depth++;
  const leave = (): void => void depth--;
  const note = (start: number): void => void (first ??= depth === 0 ? start : null);
  new Visitor({
    FunctionDeclaration: enter,
    FunctionExpression: enter,
    ArrowFunctionExpression: enter,
    "FunctionDeclaration:exit": leave,
    "FunctionExpression:exit": leave,
    "ArrowFunctionExpression:exit": leave,
    AwaitExpression: ({ start }) => note(start),
    ForOfStatement: (loop) => loop.await && note(loop.start),
  }).visit(program);
  return first;
}

/** What is wrong with the imports of a solution, as the end of a sentence that starts with its file name; else null. */
function importProblem(program: Program, text: string, port: Omit<SourceRules, "file">): string | null {
  const allowed = allowedImports(port);
  const rule = importRule(port).replaceAll("`", "");
  // The first problem of each kind, in order of priority.
  let [dynamic, meta, refused, reexported]: (string | undefined)[] = [];
  const at = ({ start }: Ast.Span): string => `(line ${lineOf(text, start)})`;
  const checkImport = (node: Ast.Span, module: string, names: readonly string[]): void => {
    if (!Object.hasOwn(allowed, module)) {
      refused ??= `imports ${oneLine(module, 80)} ${at(node)}, which is not part of the exercise. ${rule}`;
      return;
    }
    const name = names.find((imported) => !allowed[module]!.includes(imported));
    if (name === undefined) return;
    const isUnknown = module === "paxoslab/core" && port.solvedBy?.includes(name) !== true;
    refused ??= `imports ${oneLine(name, 80)} from ${module} ${at(node)}, which is not provided for this exercise. ${isUnknown ? upgradeHint : rule}`;
  };
  const checkExport = (node: Ast.ExportAllDeclaration | Ast.ExportNamedDeclaration): void => {
    if (node.source)
      reexported ??= `re-exports from ${oneLine(node.source.value, 80)} ${at(node)}. Write the code yourself.`;
  };
  new Visitor({
    ImportExpression(node) {
      dynamic ??= `imports at run time ${at(node)}; import at the top of the file.`;
    },
    MetaProperty(node) {
      if (node.meta.name === "import")
        meta ??= `uses import.meta ${at(node)}, which is not available in an exercise.`;
    },
    ImportDeclaration: (node) => checkImport(node, node.source.value, node.specifiers.flatMap(importedName)),
    // TypeScript's `import x = require("y")`.
    CallExpression(node) {
      const { callee, arguments: args } = node;
      const module = args[0] && "value" in args[0] ? args[0].value : null;
      if (nameOf(callee) === "require" && typeof module === "string") checkImport(node, module, []);
    },
    ExportNamedDeclaration: checkExport,
    ExportAllDeclaration: checkExport,
  }).visit(program);
  return dynamic ?? meta ?? refused ?? reexported ?? null;
}

/** None for an import of the whole module. */
function importedName(specifier: Ast.ImportDeclarationSpecifier): readonly string[] {
  if (specifier.type !== "ImportSpecifier")
    return specifier.type === "ImportDefaultSpecifier" ? ["default"] : [];
  return ["name" in specifier.imported ? specifier.imported.name : specifier.imported.value];
}

/** The line of a character, counted from 1. */
function lineOf(text: string, offset: number): number {
  return text.slice(0, offset).split("\n").length;
}

/** Methods that change a list, a `Map` or a `Set`. */
const mutatingMethods = /^(add|clear|copyWithin|delete|fill|pop|push|reverse|set|shift|sort|splice|unshift)$/;

/**
 * The variables in which a submission may keep state between calls. These are the mutated module variables if there are any,
 * otherwise the mutated variables that closures capture, and otherwise the mutated fields of `this`. Such state can be
 * harmless, so it matters only if the same call gives different answers.
 *
 * @param program parsed with ranges.
 */
function statefulVariables(program: Program): readonly string[] {
  const { offsets, fields } = findMutations(program);
  const { scopes } = analyze(program as unknown as Parameters<typeof analyze>[0], {
    ecmaVersion: 2025,
    sourceType: "module",
  });
  const escapes = escapeAnalysis(program);
  const isKept = (variable: Variable): boolean =>
    variable.references.some(
      (reference) =>
        reference.from.variableScope !== variable.scope.variableScope &&
        (reference.isWrite() || offsets.has(reference.identifier.range?.[0] ?? -1)) &&
        (variable.scope.variableScope.type === "module" || escapes(reference, variable)),
    );
  const namesIn = (some: readonly Scope[]): readonly string[] =>
    some.flatMap(({ variables }) => variables.filter(isKept).map(({ name }) => name));
  const ways = [namesIn(scopes.filter(({ type }) => type === "module")), namesIn(scopes), [...fields]];
  return ways.find((names) => names.length > 0) ?? [];
}

/** The offsets of identifiers that are assigned to or mutated, and the fields of `this` that methods mutate. */
export function findMutations(program: Program): {
  readonly offsets: ReadonlySet<number>;
  readonly fields: ReadonlySet<string>;
} {
  const offsets = new Set<number>();
  const fields = new Set<string>();
  let isInConstructor = false;
  const change = (target: Ast.Node): void => {
    let root = target;
    let field: string | undefined;
    while (root.type === "MemberExpression") [field, root] = [nameOf(root.property), root.object];
    offsets.add(root.start);
    if (root.type === "ThisExpression" && !isInConstructor) fields.add(`this.${field}`);
  };
  new Visitor({
    AssignmentExpression: ({ left }) => change(left),
    UpdateExpression: ({ argument }) => change(argument),
    UnaryExpression: ({ operator, argument }) => operator === "delete" && change(argument),
    CallExpression({ callee }) {
      if (callee.type === "MemberExpression" && mutatingMethods.test(nameOf(callee.property) ?? ""))
        change(callee.object);
    },
    MethodDefinition: ({ kind }) => void (isInConstructor = kind === "constructor"),
    "MethodDefinition:exit": () => void (isInConstructor = false),
  }).visit(program);
  return { offsets, fields };
}

const nameOf = (node: Ast.Node): string | undefined =>
  "name" in node && typeof node.name === "string" ? node.name : undefined;
