/** Splits the cells of a notebook into statements, by the kernel's rules, and finds the names that each one declares and uses. */
import { analyze } from "eslint-scope";
import type * as Ast from "oxc-parser";
import { transform } from "sucrase";
import {
  bindingsOf,
  declaredBy,
  withoutExport,
  parseWithRanges,
  programOf,
  readCell,
} from "../../kernel/language/index.ts";
import { MagicError, readMagics } from "../../kernel/service/index.ts";
import { findMutations } from "../../judge/submission/read.ts";

export interface Cell {
  /** The cell's position in the notebook, counted from 1 and including Markdown cells. */
  readonly number: number;
  readonly source: string;
  /** Jupyter's execution count; null if the cell has not been run. */
  readonly count: number | null;
  /** The exercise that it belongs to: the one being graded, another one, or none in particular. */
  readonly exercise: "this" | "other" | null;
}

/** A top-level statement. Each imported name counts as a separate statement. */
export interface Statement {
  readonly cell: Cell;
  /** The line of the cell on which `comments` begins, counted from 1. */
  readonly line: number;
  /** The text between the previous statement and this one. */
  readonly comments: string;
  readonly code: string;
  /** The same declaration rewritten with `var`, which a module may repeat for the same name. */
  readonly asVar: string;
  /**
   * A `function` statement only defines a function and runs nothing. An `unparsed` statement is a whole cell that the kernel
   * would reject.
   */
  readonly kind: "import" | "function" | "other" | "unparsed";
  /** Whether its names are defined from the start of the cell. */
  readonly isHoisted: boolean;
  readonly declares: readonly string[];
  /** The names of the notebook that it refers to, also within functions. */
  readonly uses: readonly string[];
  /** Those of `uses` that it assigns to or changes in place. */
  readonly changes: readonly string[];
  /** If it is a call whose result is discarded: the receiver and the arguments, which the call may change. */
  readonly mayChange: readonly string[];
  /** The module of an import. */
  readonly module?: string;
}

export function parseStatements(cell: Cell): readonly Statement[] {
  const parsed = parseCell(cell.source);
  if (parsed === null) {
    const declares = [...cell.source.matchAll(declaration)].map(([, name]) => name!);
    return [{ ...empty, cell, line: 1, kind: "unparsed", code: cell.source, asVar: cell.source, declares }];
  }
  const { code, body } = parsed;
  return body.flatMap((node, index) => {
    const comments = code.slice(body[index - 1]?.end ?? 0, node.start).trimStart();
    const line = code.slice(0, node.start - comments.length).split("\n").length;
    return partsOf(node, code).map((part) => ({ ...empty, cell, line, comments, ...part }));
  });
}

const empty = { comments: "", isHoisted: false, declares: [], uses: [], changes: [], mayChange: [] };
const declaration = /^(?:export\s+)?(?:async\s+)?(?:function|const|let|var|class)[\s*]+([\w$]+)/gm;

/** Null if the cell has a syntax error or an unknown magic. */
function parseCell(source: string): { readonly code: string; readonly body: Ast.Program["body"] } | null {
  try {
    const { code: typed } = readMagics(source);
    const { lang, insertions } = readCell(typed);
    const code = insertions.reduceRight(
      (all, { at, text }) => all.slice(0, at) + text + all.slice(at),
      typed,
    );
    const program = programOf(code, lang);
    return program === undefined ? null : { code, body: program.body };
  } catch (error) {
    if (error instanceof MagicError) return null;
    throw error;
  }
}

type Part = Pick<Statement, "code" | "asVar" | "kind"> & Partial<Statement>;

function partsOf(node: Ast.Program["body"][number], source: string): readonly Part[] {
  if (node.type === "ImportDeclaration") return importsIn(node);
  if (node.type === "ExportNamedDeclaration" && node.declaration === null) return aliasesIn(node, source);
  const inner = withoutExport(node);
  const { names, kind } = declaredBy(inner);
  if (kind === "type" || inner.type === "TSDeclareFunction" || ("declare" in inner && inner.declare))
    return [];
  const bare = source.slice(inner.start, inner.end);
  const isExpression = kind === "function" || kind === "class";
  const asVar = isExpression ? `var ${names[0]} = ${bare}` : bare.replace(/^(?:const|let)\b/, "var");
  const code = node.type === "ExportNamedDeclaration" ? source.slice(node.start, node.end) : bare;
  const isFunction =
    kind === "function" ||
    (inner.type === "VariableDeclaration" &&
      inner.declarations.every(({ init }) => init?.type.endsWith("FunctionExpression")));
  return [
    {
      // Add a semicolon, because a different statement may follow in the extracted program.
      code: isExpression ? code : withSemicolon(code),
      asVar: withSemicolon(asVar),
      kind: isFunction ? "function" : "other",
      isHoisted: kind === "function",
      declares: names,
      ...referencesIn(bare),
      mayChange: callTargets(inner),
    },
  ];
}

const withSemicolon = (code: string): string => (code.endsWith(";") ? code : `${code};`);

function importsIn(node: Ast.ImportDeclaration): readonly Part[] {
  if (node.importKind === "type") return [];
  const { namespace, names } = bindingsOf(node);
  const module = node.source.value;
  const bindings = namespace === undefined ? names : [[namespace, "*"] as const, ...names];
  return bindings.map(([local, imported]) => {
    const importAs = (name: string): string => {
      const specifier = name === imported ? name : `${imported} as ${name}`;
      return `import ${imported === "*" ? specifier : `{ ${specifier} }`} from ${JSON.stringify(module)};`;
    };
    const alias = `${local}$${node.start}$${module.replaceAll(/\W/g, "")}`;
    const asVar = `${importAs(alias)} var ${local} = ${alias};`;
    return { code: importAs(local), asVar, kind: "import", isHoisted: true, declares: [local], module };
  });
}

/** `export { role as acceptorRole }` gives a value a second name. */
function aliasesIn(
  { specifiers, source: from }: Ast.ExportNamedDeclaration,
  source: string,
): readonly Part[] {
  return specifiers.flatMap(({ local, exported }) => {
    const [value, name] = [local, exported].map(({ start, end }) => source.slice(start, end)) as [
      string,
      string,
    ];
    if (from !== null || name === value || name === "default") return [];
    const code = `var ${name} = ${value};`;
    return { code, asVar: code, kind: "other", declares: [name], uses: [value] };
  });
}

function referencesIn(typed: string): Pick<Statement, "uses" | "changes"> {
  const program = parseWithRanges(withoutTypes(typed));
  const { globalScope } = analyze(program as unknown as Parameters<typeof analyze>[0], {
    ecmaVersion: 2025,
    sourceType: "module",
  });
  const free = globalScope!.through;
  const { offsets } = findMutations(program);
  const changed = free.filter(
    (reference) => reference.isWrite() || offsets.has(reference.identifier.range![0]),
  );
  const namesOf = (some: typeof free): readonly string[] => [
    ...new Set(some.map(({ identifier }) => identifier.name)),
  ];
  return { uses: namesOf(free), changes: namesOf(changed) };
}

function withoutTypes(code: string): string {
  try {
    return transform(code, { transforms: ["typescript"], disableESTransforms: true }).code;
  } catch (error) {
    // Ignore syntax that cannot be stripped, such as JSX. If the solution needs it, `prepareSubmission` reports the error.
    if (error instanceof RangeError) throw error;
    return "";
  }
}

function callTargets(node: Ast.Statement): readonly string[] {
  if (node.type !== "ExpressionStatement" || node.expression.type !== "CallExpression") return [];
  const { callee, arguments: args } = node.expression;
  const receiver = rootOf(callee);
  if (receiver === "console" || receiver === "display") return [];
  return [...(callee.type === "Identifier" ? [] : [receiver]), ...args.map(rootOf)].flatMap(
    (name) => name ?? [],
  );
}

/** `a` in `a.b[c]`. */
function rootOf(node: Ast.Node): string | undefined {
  if (node.type === "MemberExpression") return rootOf(node.object);
  return node.type === "Identifier" ? node.name : undefined;
}
