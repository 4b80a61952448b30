import type { Expression, Program, Statement } from "oxc-parser";
import { exportNameOf, namesIn, declaredBy, withoutExport, type NameKind } from "../language/declarations.ts";
import { trackFunctions, walk } from "../language/walk.ts";
import { parse } from "../language/parse.ts";

/** The names that a cell adds to the notebook's scope. */
export interface CellNames {
  readonly declared: ReadonlyMap<string, NameKind>;
  /** The exported members of each namespace that the cell declares. */
  readonly members: ReadonlyMap<string, readonly string[]>;
  /** Names in the cell's own `export` statements. */
  readonly exported: ReadonlySet<string>;
  /** Whether it augments other types with `declare global` or `declare module`. */
  readonly isAugmenting: boolean;
}

/** The names declared at the top level of a cell; none if it has syntax errors. */
export function namesOf(source: string, lang: "ts" | "tsx" = "ts"): CellNames {
  const { program } = parse(source, lang);
  const names = {
    declared: new Map<string, NameKind>(),
    members: new Map<string, readonly string[]>(),
    exported: new Set<string>(),
    isAugmenting: false,
  };
  const declare = (name: string, kind: NameKind): void => {
    const before = names.declared.get(name);
    // A name that is both a value and a type must be aliased rather than redeclared as a variable.
    const isBoth = before !== undefined && before !== kind && (before === "type" || kind === "type");
    names.declared.set(name, isBoth ? "constant" : (before ?? kind));
  };
  for (const statement of program.body) {
    const { names: declared, kind } = declaredBy(withoutExport(statement));
    if (kind === "augmentation") names.isAugmenting = true;
    else for (const name of declared) declare(name, kind);
    if (kind === "namespace")
      for (const name of declared)
        names.members.set(name, [...(names.members.get(name) ?? []), ...membersOf(withoutExport(statement))]);
    if (statement.type === "ExportNamedDeclaration") {
      const listed = statement.specifiers.map(({ exported }) => exportNameOf(exported));
      for (const name of [...listed, ...declared]) names.exported.add(name);
    } else if (statement.type === "ExportAllDeclaration" && statement.exported) {
      names.exported.add(exportNameOf(statement.exported));
    }
  }
  if (/\bvar\b/.test(source)) forEachHoistedVar(program, (name) => declare(name, "variable"));
  return names;
}

function membersOf(namespace: Statement): readonly string[] {
  const body = namespace.type === "TSModuleDeclaration" ? (namespace.body?.body ?? []) : [];
  return body.flatMap((member) =>
    member.type === "ExportNamedDeclaration" ? declaredBy(withoutExport(member)).names : [],
  );
}

/** All identifier-like words in the source, including those in strings and comments. */
export function findWords(source: string): ReadonlySet<string> {
  return new Set(source.match(/[\p{ID_Start}$_][\p{ID_Continue}$\u200C\u200D]*/gu));
}

/** Calls `onName` for each name declared by `var` outside a function. Such a name is scoped to the cell even inside a block. */
function forEachHoistedVar(program: Program, onName: (name: string) => void): void {
  const functions = trackFunctions();
  walk(program, {
    ...functions.handlers,
    VariableDeclaration: (node) => {
      if (functions.isInFunction() || node.kind !== "var") return;
      for (const { id } of node.declarations) for (const name of namesIn(id)) onName(name);
    },
  });
}

/** Kinds of names that are valid expressions, whatever their type is. */
const values: readonly (NameKind | undefined)[] = ["variable", "constant", "function", "class"];

/**
 * Whether a cell only evaluates a variable or does arithmetic on number literals. Such a cell cannot have type errors,
 * so the check can be skipped.
 */
export function isPlain(source: string, kindOf: (name: string) => NameKind | undefined): boolean {
  if (!/^[\p{ID_Continue}$\s.()+*/%-]+;?\s*$/u.test(source)) return false;
  const { program, errors, comments } = parse(source);
  const [statement] = program.body;
  if (errors.length + comments.length > 0 || program.body.length !== 1) return false;
  if (statement?.type !== "ExpressionStatement") return false;
  const { expression } = statement;
  return expression.type === "Identifier"
    ? values.includes(kindOf(expression.name))
    : isArithmetic(expression);
}

/** Whether the expression is arithmetic on number literals. */
function isArithmetic(node: Expression): boolean {
  switch (node.type) {
    case "Literal":
      return typeof node.value === "number" && /^(?:0|[1-9]\d*)(?:\.\d+)?$/.test(node.raw ?? "");
    case "ParenthesizedExpression":
      return isArithmetic(node.expression);
    case "BinaryExpression":
      return (
        /^[-+*/%]$/.test(node.operator) && isArithmetic(node.left as Expression) && isArithmetic(node.right)
      );
    default:
      return false;
  }
}
