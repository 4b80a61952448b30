/**
 * Static dependency analysis between code cells.
 *
 * A cell depends on the nearest cell above it that declares a top-level name which it uses and does not declare itself.
 * For example, with the cells `const n = 3`, `const n = 5` and `n + 1`, the third depends only on the second. The
 * analysis is purely syntactic, so it does not see a cell that mutates another cell's object.
 *
 * Invariant: dependencies always point upwards, so the graph is acyclic and notebook order is a valid execution order.
 */

import { hugeCell } from "./cells.ts";
import { parser } from "@lezer/javascript";
import murmurhash from "murmurhash";

const typescript = parser.configure({ dialect: "ts" });
type SyntaxNode = ReturnType<typeof typescript.parse>["topNode"];

/** The top-level names that a cell declares and the names that it refers to. */
export interface Names {
  /** Maps each name to the statement that declares it. For an import, that is a statement that imports only this name. */
  readonly declared: ReadonlyMap<string, string>;
  readonly used: ReadonlySet<string>;
}

interface Text {
  readonly source: string;
}

/** The transitive dependencies of the wanted cells, in notebook order. */
export function neededCells<Cell extends Text>(
  cells: readonly Cell[],
  ...wanted: readonly Cell[]
): readonly Cell[] {
  const needs = directNeeds(cells);
  const needed = new Set<number>();
  const follow = (place: number): void => {
    for (const source of needs[place] ?? []) {
      if (needed.has(source)) continue;
      needed.add(source);
      follow(source);
    }
  };
  const places = new Map(cells.map((cell, place) => [cell, place]));
  for (const cell of wanted) follow(places.get(cell) ?? -1);
  return cells.filter((_, place) => needed.has(place));
}

interface RunText extends Text {
  /** The execution count, or null if the kernel has not run the cell. */
  readonly count: number | null;
}

/** The dependencies of `dependents` whose declarations have been overwritten in the kernel by a cell that ran later. */
export function replacedCells<Cell extends RunText>(
  cells: readonly Cell[],
  users: readonly Cell[],
): readonly Cell[] {
  const statementIn = (cell: Cell, name: string): string | undefined =>
    namesIn(cell.source).declared.get(name);
  const replaced = users.flatMap((user) => {
    const above = cells.slice(0, cells.indexOf(user));
    const names = [...namesIn(user.source).used].filter((name) => statementIn(user, name) === undefined);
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
export function fingerprints(cells: readonly Text[]): readonly string[] {
  const prints: string[] = [];
  for (const [place, sources] of directNeeds(cells).entries()) {
    const needed = sources.map((source) => prints[source]).join(" ");
    prints.push(murmurhash.v3(`${needed}\n${cells[place]!.source.trim()}`).toString(36));
  }
  return prints;
}

/** For each cell, the indexes of its direct dependencies. */
type Needs = readonly (readonly number[])[];

/** The most recent result, cached because each keystroke triggers several queries about the same sources. */
let latest: { readonly sources: readonly string[]; readonly needs: Needs } = { sources: [], needs: [] };

function directNeeds(cells: readonly Text[]): Needs {
  const { sources } = latest;
  const isSame =
    sources.length === cells.length && cells.every(({ source }, place) => source === sources[place]);
  if (!isSame) latest = { sources: cells.map(({ source }) => source), needs: readNeeds(cells) };
  return latest.needs;
}

function readNeeds(cells: readonly Text[]): Needs {
  const declaredAt = new Map<string, number>();
  return cells.map(({ source }, place) => {
    const { declared, used } = namesIn(source);
    const sources = new Set<number>();
    for (const name of used) {
      const at = declared.has(name) ? undefined : declaredAt.get(name);
      if (at !== undefined) sources.add(at);
    }
    for (const name of declared.keys()) declaredAt.set(name, place);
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
const known = new Map<string, Names>();
const mostKnown = 2_000;

export function namesIn(source: string): Names {
  const before = known.get(source);
  if (before) return before;
  if (known.size >= mostKnown) known.clear();
  const names = readNames(source);
  known.set(source, names);
  return names;
}

const noNames = () => ({ declared: new Map<string, string>(), used: new Set<string>() });

function readNames(source: string): Names {
  const open = [noNames()];
  // A huge cell holds data, so only its beginning is parsed.
  typescript.parse(source.slice(0, hugeCell)).iterate({
    enter: ({ name: type, from, to, node }) => {
      if (scopes.has(type)) open.push(noNames());
      const name = source.slice(from, to);
      const parent = node.parent?.name ?? "";
      const isImport = imports.has(parent);
      // A shorthand property such as `{ nodes }` uses the variable of that name.
      const isShort = type === "PropertyDefinition" && node.parent?.firstChild?.nextSibling === null;
      if ((uses.has(type) && !isImport) || isShort) open.at(-1)!.used.add(name);
      if (!definitions.has(type) || parent === "TypeParamList") return;
      // A function's name belongs to the enclosing scope.
      const { declared } = open.at(parent === "FunctionDeclaration" ? -2 : -1)!;
      declared.set(name, isImport ? importOf(node, source) : statementOf(node, source));
    },
    leave: ({ name: type }) => {
      if (!scopes.has(type)) return;
      const { declared, used } = open.pop()!;
      for (const name of used) if (!declared.has(name)) open.at(-1)!.used.add(name);
    },
  });
  return open[0]!;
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
