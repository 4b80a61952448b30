import ts from "typescript-6";
import type { Language } from "../../../host/kernel.ts";

/** The virtual file with the code being edited. */
export const draft = "/cells/draft.ts";

/**
 * The virtual files that the compiler sees. Each cell's file starts with one line that declares the earlier cells'
 * names.
 */
export interface CellFiles {
  readonly files: ReadonlyMap<string, string>;
  /** The offset of the edited code within its file. */
  readonly start: number;
  /** The kind of each name that earlier cells declare. */
  readonly names: ReadonlyMap<string, NameKind>;
}

/** Makes each cell a separate module, so that a later cell can redeclare a name. */
export function cellFiles({ code, earlier, solutions = new Map() }: CodeInProgress): CellFiles {
  const files = new Map(Array.from(solutions, ([path, text]) => [`/cells/${path}`, text]));
  const known = new Map<string, { readonly kind: NameKind; readonly file: string }>();
  const write = (file: string, source: string): ReadonlyMap<string, NameKind> => {
    const own = declaredNames(ts.createSourceFile(file, source, ts.ScriptTarget.ESNext));
    const preamble = [...known]
      .filter(([name]) => !own.has(name))
      .map(([name, one]) => declaration(name, one));
    const exported = `export { ${[...own.keys()].filter((name) => !isExported(source, name)).join(", ")} };`;
    files.set(file, `${preamble.join(" ")}\n${source}\n;${exported}`);
    return own;
  };
  for (const [index, source] of earlier.entries()) {
    const file = `/cells/${index}.ts`;
    for (const [name, kind] of write(file, source)) known.set(name, { kind, file });
  }
  write(draft, code);
  return {
    files,
    start: files.get(draft)!.indexOf("\n") + 1,
    names: new Map(Array.from(known, ([name, { kind }]) => [name, kind])),
  };
}

/**
 * The statement that brings an earlier cell's name into scope. A variable is declared instead of imported, because
 * imports cannot be assigned to. It gets its declared type, without narrowing, since any cell may have changed it.
 */
const declaration = (
  name: string,
  { kind, file }: { readonly kind: NameKind; readonly file: string },
): string =>
  kind === "variable"
    ? `declare let ${name}: typeof import("${file}").${name};`
    : `import { ${name} } from "${file}";`;

const isExported = (source: string, name: string): boolean =>
  new RegExp(
    `\\bexport\\s+(?:default\\s+)?(?:async\\s+)?[a-z]+\\*?\\s+${name.replaceAll("$", "\\$")}\\b`,
  ).test(source);

/** Later cells see a variable through `declare let`, and import the other kinds. */
type NameKind = "variable" | "constant" | "other";

/** The names that a text declares at its top level. */
function declaredNames({ statements }: ts.SourceFile): ReadonlyMap<string, NameKind> {
  const names = new Map<string, NameKind>();
  for (const statement of statements) {
    if (ts.isVariableStatement(statement)) {
      const kind = (statement.declarationList.flags & ts.NodeFlags.Const) === 0 ? "variable" : "constant";
      for (const { name } of statement.declarationList.declarations) addBound(name, kind, names);
    } else if (ts.isImportDeclaration(statement)) {
      addImported(statement, names);
    } else if (isNamed(statement) && statement.name) {
      names.set(statement.name.text, "other");
    }
  }
  return names;
}

type Named = ts.Statement & { readonly name?: ts.Identifier };

const isNamed = (statement: ts.Statement): statement is Named =>
  ts.isFunctionDeclaration(statement) ||
  ts.isClassDeclaration(statement) ||
  ts.isInterfaceDeclaration(statement) ||
  ts.isTypeAliasDeclaration(statement) ||
  ts.isEnumDeclaration(statement);

function addBound(name: ts.BindingName, kind: NameKind, names: Map<string, NameKind>): void {
  if (ts.isIdentifier(name)) return void names.set(name.text, kind);
  for (const element of name.elements) {
    if (ts.isBindingElement(element)) addBound(element.name, kind, names);
  }
}

function addImported({ importClause }: ts.ImportDeclaration, names: Map<string, NameKind>): void {
  const { name, namedBindings } = importClause ?? {};
  const group = namedBindings && ts.isNamedImports(namedBindings) ? namedBindings.elements : [namedBindings];
  for (const one of [{ name }, ...group]) if (one?.name) names.set(one.name.text, "other");
}

/** The code being edited, and the sources of the cells that it can refer to, in order. */
export interface CodeInProgress {
  readonly code: string;
  readonly earlier: readonly string[];
  /** The learner's solutions that it imports, by their paths. */
  readonly solutions?: ReadonlyMap<string, string>;
}

/** A request to the compiler's worker. */
export interface TypeRequest extends Pick<CodeInProgress, "code" | "earlier"> {
  readonly id: number;
  readonly about: keyof Language;
  /** In UTF-16 code units. Ignored for `problems`. */
  readonly cursor: number;
}

/** The worker's reply. `answer` is null if there is no result. */
export interface TypeReply {
  readonly id: number;
  readonly answer: unknown;
}
