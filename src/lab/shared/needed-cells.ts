/**
 * Static dependency analysis between code cells.
 *
 * A cell depends on the nearest cell above it that declares a top-level name which it uses and does not declare itself.
 * For example, with the cells `const n = 3`, `const n = 5` and `n + 1`, the third depends only on the second. The
 * analysis is purely syntactic, so it does not see a cell that mutates another cell's object.
 *
 * Invariant: dependencies always point upwards, so the graph is acyclic and notebook order is a valid execution order.
 */

import type { Cell as NotebookCell } from "../../kernel/ipynb/browser.ts";
import { maxCellLength } from "./cells.ts";
import { parser } from "@lezer/javascript";
import murmurhash from "murmurhash";

export const typescript = parser.configure({ dialect: "ts" });
type SyntaxNode = ReturnType<typeof typescript.parse>["topNode"];

/** The top-level names that a cell declares and the names that it refers to. */
export interface Names {
  /** Maps each name to the statement that declares it. For an import, that is a statement that imports only this name. */
  readonly declared: ReadonlyMap<string, string>;
  readonly used: ReadonlySet<string>;
}

interface CellSource {
  readonly source: string;
}

/** The transitive dependencies of the wanted cells, in notebook order. */
export function findDependencies<Cell extends CellSource>(
  cells: readonly Cell[],
  ...wanted: readonly Cell[]
): readonly Cell[] {
  const dependencies = directDependencies(cells);
  const needed = new Set<number>();
  const visit = (index: number): void => {
    for (const source of dependencies[index] ?? []) {
      if (needed.has(source)) continue;
      needed.add(source);
      visit(source);
    }
  };
  const indexes = new Map(cells.map((cell, index) => [cell, index]));
  for (const cell of wanted) visit(indexes.get(cell) ?? -1);
  return cells.filter((_, index) => needed.has(index));
}

interface EditedCell extends CellSource {
  /** The lesson's text for the cell, or null if the learner added it. */
  readonly original: string | null;
}

/**
 * The cells that match, and those whose results depend on them transitively. An import that the lesson's text has too does
 * not count, since it does not matter which cell supplies it.
 */
export function withDependents<Cell extends EditedCell>(
  cells: readonly Cell[],
  matches: (cell: Cell) => boolean,
): ReadonlySet<Cell> {
  const found = new Set<Cell>();
  const affected = new Set<string>();
  for (const cell of cells) {
    const { declared, used } = namesIn(cell.source);
    if (matches(cell) || [...used].some((name) => affected.has(name) && !declared.has(name))) found.add(cell);
    const original = namesIn(cell.original ?? "").declared;
    for (const name of new Set([...declared.keys(), ...original.keys()])) {
      const statement = declared.get(name) ?? "";
      const isSameImport = isImport(statement) && statement === original.get(name);
      if (found.has(cell) && !isSameImport) affected.add(name);
      else affected.delete(name);
    }
  }
  return found;
}

/** Whether the code loads the learner's solution to an exercise, or else the course's. */
export const usesExercise = (source: string): boolean => /\bown(?:Module|Ledger)\b/.test(source);

export const isImport = (statement: string): boolean => statement.startsWith("import ");

/** The names in a notebook's cell. A text cell has none. */
export const namesOfCell = (cell: NotebookCell | undefined): Names =>
  namesIn(cell?.cell_type === "code" ? cell.source : "");

interface ExecutedCell extends CellSource {
  /** The execution count, or null if the kernel has not run the cell. */
  readonly count: number | null;
}

/** The dependencies of `dependents` whose declarations have been overwritten in the kernel by a cell that ran later. */
export function findOverwritten<Cell extends ExecutedCell>(
  cells: readonly Cell[],
  dependents: readonly Cell[],
): readonly Cell[] {
  const statementIn = (cell: Cell, name: string): string | undefined =>
    namesIn(cell.source).declared.get(name);
  const replaced = dependents.flatMap((dependent) => {
    const above = cells.slice(0, cells.indexOf(dependent));
    const names = [...namesIn(dependent.source).used].filter(
      (name) => statementIn(dependent, name) === undefined,
    );
    return names.flatMap((name) => {
      const source = above.findLast((cell) => statementIn(cell, name) !== undefined);
      const statement = source && statementIn(source, name);
      const isReplaced = cells.some(
        (cell) =>
          (cell.count ?? 0) > (source?.count ?? Infinity) &&
          (statementIn(cell, name) ?? statement) !== statement,
      );
      return source && isReplaced ? [source] : [];
    });
  });
  return cells.filter((cell) => replaced.includes(cell));
}

/** A hash of each cell's source and that of its transitive dependencies. If it changes, the cell's outputs may be stale. */
export function fingerprints(cells: readonly CellSource[]): readonly string[] {
  const hashes: string[] = [];
  for (const [index, sources] of directDependencies(cells).entries()) {
    const needed = sources.map((source) => hashes[source]).join(" ");
    hashes.push(murmurhash.v3(`${needed}\n${cells[index]!.source.trim()}`).toString(36));
  }
  return hashes;
}

/** For each cell, the indexes of its direct dependencies. */
type Dependencies = readonly (readonly number[])[];

/** The most recent result, cached because each keystroke triggers several queries about the same sources. */
let latest: { readonly sources: readonly string[]; readonly needs: Dependencies } = {
  sources: [],
  needs: [],
};

function directDependencies(cells: readonly CellSource[]): Dependencies {
  const { sources } = latest;
  const isSame =
    sources.length === cells.length && cells.every(({ source }, index) => source === sources[index]);
  if (!isSame) latest = { sources: cells.map(({ source }) => source), needs: computeDependencies(cells) };
  return latest.needs;
}

function computeDependencies(cells: readonly CellSource[]): Dependencies {
  const declaredAt = new Map<string, number>();
  return cells.map(({ source }, index) => {
    const { declared, used } = namesIn(source);
    const sources = new Set<number>();
    for (const name of used) {
      const at = declared.has(name) ? undefined : declaredAt.get(name);
      if (at !== undefined) sources.add(at);
    }
    for (const name of declared.keys()) declaredAt.set(name, index);
    return [...sources].toSorted((a, b) => a - b);
  });
}

const definitions = new Set(["VariableDefinition", "TypeDefinition"]);
const uses = new Set(["VariableName", "TypeName"]);
const imports = new Set(["ImportDeclaration", "ImportGroup"]);
/** Syntax nodes that open a scope. */
const scopes = new Set([
  "ArrowFunction",
  "Block",
  "CatchClause",
  "ClassBody",
  "ForStatement",
  "FunctionDeclaration",
  "FunctionExpression",
  "FunctionSignature",
  "MethodDeclaration",
  "MethodType",
  "Property",
]);

/** Parse results by source. The same cells are analysed repeatedly while the learner types or drags a slider. */
const namesCache = new Map<string, Names>();
const maxCacheSize = 2_000;

export function namesIn(source: string): Names {
  const before = namesCache.get(source);
  if (before) return before;
  if (namesCache.size >= maxCacheSize) namesCache.clear();
  const names = readNames(source);
  namesCache.set(source, names);
  return names;
}

const noNames = () => ({ declared: new Map<string, string>(), used: new Set<string>() });

function readNames(source: string): Names {
  const scopeStack = [noNames()];
  // A huge cell holds data, so only its beginning is parsed.
  typescript.parse(source.slice(0, maxCellLength)).iterate({
    enter: ({ name: type, from, to, node }) => {
      if (scopes.has(type)) scopeStack.push(noNames());
      const name = source.slice(from, to);
      const parent = node.parent?.name ?? "";
      const isImported = imports.has(parent);
      // A shorthand property such as `{ nodes }` uses the variable of that name.
      const isShort = type === "PropertyDefinition" && node.parent?.firstChild?.nextSibling === null;
      if ((uses.has(type) && !isImported) || isShort) scopeStack.at(-1)!.used.add(name);
      if (!definitions.has(type) || parent === "TypeParamList") return;
      // A function's name belongs to the enclosing scope.
      const { declared } = scopeStack.at(parent === "FunctionDeclaration" ? -2 : -1)!;
      declared.set(name, isImported ? importOf(node, source) : statementOf(node, source));
    },
    leave: ({ name: type }) => {
      if (!scopes.has(type)) return;
      const { declared, used } = scopeStack.pop()!;
      for (const name of used) if (!declared.has(name)) scopeStack.at(-1)!.used.add(name);
    },
  });
  return scopeStack[0]!;
}

/** The source of the top-level statement that contains the node. */
function statementOf(node: SyntaxNode, source: string): string {
  const above = node.parent;
  return above?.parent ? statementOf(above, source) : source.slice(node.from, node.to);
}

/** An import statement for just this name, even if the original imports several. */
function importOf(name: SyntaxNode, source: string): string {
  const isInGroup = name.parent?.name === "ImportGroup";
  const statement = (isInGroup ? name.parent?.parent : name.parent)!;
  const module = statement.getChild("String");
  if (!isInGroup || module === null) return source.slice(statement.from, statement.to);
  let first = name;
  while (!/^[{,]$/.test(first.prevSibling?.name ?? "{")) first = first.prevSibling!;
  const isType = statement.getChild("type") !== null ? "type " : "";
  return `import ${isType}{ ${source.slice(first.from, name.to)} } from ${source.slice(module.from, module.to)};`;
}
