import type { MagicString } from "magic-string";
import type {
  BindingPattern,
  Class,
  Directive,
  ExportAllDeclaration,
  ExportDefaultDeclarationKind,
  ExportNamedDeclaration,
  Function as FunctionNode,
  ImportAttribute,
  ImportDeclaration,
  ModuleExportName,
  ParseResult,
  Program,
  Span,
  Statement,
  VariableDeclaration,
} from "oxc-parser";
import { generated, kernelGlobal, withoutAliases } from "../worker/protocol.ts";

/**
 * Rewrites a top-level declaration as `let`, so that a later cell can redeclare it. Leaves `let`, `var` and other
 * statements unchanged.
 */
export function declareWithLet(
  script: MagicString,
  node: Statement | Directive | ExportDefaultDeclarationKind,
): void {
  if (node.type === "FunctionDeclaration") declareFunction(script, node);
  else if (node.type === "ClassDeclaration") declareClass(script, node);
  else if (node.type === "VariableDeclaration") {
    if (node.kind === "const") script.overwrite(node.start, node.start + "const".length, "let");
    else if (isConstantKind(node.kind)) declareResources(script, node);
  }
}

/** Whether variables of this kind cannot be assigned to. */
export function isConstantKind(kind: string): boolean {
  return kind === "const" || kind === "using" || kind === "await using";
}

/** V8's REPL scripts do not support `using`, so the kernel disposes of the resources after the cell. */
function declareResources(script: MagicString, { kind, start, declarations }: VariableDeclaration): void {
  const method = kind === "using" ? "use" : "useAsync";
  script.overwrite(start, declarations[0]?.start ?? start, "let ");
  for (const { init } of declarations) {
    if (!init) continue;
    script.appendRight(init.start, `${kernelGlobal}.${method}(`);
    script.appendLeft(init.end, ")");
  }
}

/**
 * Rewrites a `var` statement as plain assignments. A `var` is scoped to the whole cell even inside a block, so its
 * names are declared at the start of the script instead.
 *
 * @param isLoopTarget whether it is the left-hand side of `for…of` or `for…in`.
 */
export function assignVars(script: MagicString, statement: VariableDeclaration, isLoopTarget: boolean): void {
  const { start, end, declarations } = statement;
  const first = declarations[0]?.start ?? end;
  if (isLoopTarget) {
    script.remove(start, first);
    return;
  }
  for (const { start, end, init } of declarations) if (!init) script.overwrite(start, end, "0");
  script.overwrite(start, first, "void (");
  script.appendLeft(declarations.at(-1)?.end ?? end, ")");
}

/**
 * Rewrites `function f() {}` as `let f = function () {}` and hoists it to the start of the script. The function has no
 * inner binding of its name, so a recursive call uses the latest declaration, even one from a later cell.
 */
function declareFunction(script: MagicString, node: FunctionNode): void {
  if (!node.id) return parenthesize(script, node);
  const name = withoutAliases(node.id.name);
  script.update(node.id.start, node.id.end, generated("", name));
  script.appendRight(node.start, `let ${node.id.name} = `);
  if (name !== node.id.name) nameFunction(script, node, name);
  script.appendLeft(node.end, ";\n");
  if (node.start > 0) script.move(node.start, node.end, 0);
}

/** Gives an anonymous function or class a name without binding it: it takes the name of the property that holds it. */
export function nameFunction(script: MagicString, { start, end }: Span, name: string): void {
  script.appendRight(start, generated(`{ ${name}: `)).prependLeft(end, generated(` }.${name}`));
}

function declareClass(script: MagicString, node: Class): void {
  if (!node.id) return parenthesize(script, node);
  script.appendRight(node.start, `let ${node.id.name} = `);
  script.update(node.id.start, node.id.end, withoutAliases(node.id.name));
  script.appendLeft(node.end, ";");
}

/** An anonymous function or class, as after `export default`, has to become an expression. */
function parenthesize(script: MagicString, node: FunctionNode | Class): void {
  script.appendRight(node.start, "(");
  script.appendLeft(node.end, ");");
}

export function namesIn(pattern: BindingPattern): readonly string[] {
  switch (pattern.type) {
    case "Identifier":
      return [pattern.name];
    case "AssignmentPattern":
      return namesIn(pattern.left);
    case "ArrayPattern":
      return pattern.elements.flatMap((element) => {
        if (element === null) return [];
        return namesIn(element.type === "RestElement" ? element.argument : element);
      });
    case "ObjectPattern":
      return pattern.properties.flatMap((property) =>
        namesIn(property.type === "RestElement" ? property.argument : property.value),
      );
  }
}

/** The names that a cell declares for later cells, except by `var`. */
export interface TopLevelNames {
  /** Names declared by `const` or `import`. */
  readonly constants: readonly string[];
  readonly variables: readonly string[];
}

export function topLevelNames({ body }: Program): TopLevelNames {
  const [constants, variables] = [new Set<string>(), new Set<string>()];
  for (const statement of body) {
    const node = withoutExport(statement);
    if (node.type === "VariableDeclaration" && node.kind === "var") continue;
    const { names, kind } = declaredBy(node);
    for (const name of names) (kind === "constant" || kind === "import" ? constants : variables).add(name);
  }
  return { constants: [...constants], variables: [...variables] };
}

/** Unwraps the declaration inside `export` or `export default`. Other statements are returned as they are. */
export function withoutExport(statement: Statement | Directive): Statement {
  return (("declaration" in statement && statement.declaration) || statement) as Statement;
}

export type NameKind =
  | "variable"
  | "constant"
  | "function"
  | "class"
  | "enum"
  | "namespace"
  | "type"
  | "import";

interface Declared {
  readonly names: readonly string[];
  readonly kind: NameKind | "augmentation";
}

export function declaredBy(node: Statement): Declared {
  switch (node.type) {
    case "VariableDeclaration": {
      const kind = isConstantKind(node.kind) ? "constant" : "variable";
      return { names: node.declarations.flatMap(({ id }) => namesIn(id)), kind };
    }
    case "FunctionDeclaration":
    case "TSDeclareFunction":
      return { names: node.id ? [node.id.name] : [], kind: "function" };
    case "ClassDeclaration":
      return { names: node.id ? [node.id.name] : [], kind: "class" };
    case "TSEnumDeclaration":
      return { names: [node.id.name], kind: "enum" };
    case "TSInterfaceDeclaration":
    case "TSTypeAliasDeclaration":
      return { names: [node.id.name], kind: "type" };
    case "ImportDeclaration":
      return { names: node.specifiers.map(({ local }) => local.name), kind: "import" };
    case "TSImportEqualsDeclaration":
      return { names: [node.id.name], kind: "import" };
    case "TSModuleDeclaration":
      if (node.kind === "global" || node.id.type !== "Identifier") return { names: [], kind: "augmentation" };
      return { names: [node.id.name], kind: "namespace" };
    default:
      return { names: [], kind: "constant" };
  }
}

/** The specifiers of a module's static imports and re-exports. */
export function staticSpecifiers({ staticImports, staticExports }: ParseResult["module"]): readonly string[] {
  const exported = staticExports.flatMap(({ entries }) =>
    entries.flatMap(({ moduleRequest }) => moduleRequest?.value ?? []),
  );
  return [...staticImports.map(({ moduleRequest }) => moduleRequest.value), ...exported];
}

/** The specifiers of those `import()` calls whose argument is a string literal. */
export function dynamicSpecifiers(
  { dynamicImports }: ParseResult["module"],
  source: string,
): readonly string[] {
  return dynamicImports.flatMap(
    ({ moduleRequest: { start, end } }) =>
      /^(["'`])((?:(?!\$\{)[^"'`\\])+)\1$/.exec(source.slice(start, end))?.[2] ?? [],
  );
}

/** The name of an export, which may be written as a string. */
export function exportNameOf(name: ModuleExportName): string {
  return name.type === "Literal" ? name.value : name.name;
}

/** The bindings of an import declaration: its namespace import, if any, and pairs of local and imported names. */
export function bindingsOf({ specifiers }: ImportDeclaration): {
  readonly namespace: string | undefined;
  readonly names: readonly (readonly [local: string, imported: string])[];
  /** The names as a destructuring pattern. */
  readonly pattern: string;
} {
  const names = specifiers.flatMap((item) => {
    if (item.type === "ImportNamespaceSpecifier") return [];
    return [
      [item.local.name, item.type === "ImportSpecifier" ? exportNameOf(item.imported) : "default"] as const,
    ];
  });
  const namespace = specifiers.find(({ type }) => type === "ImportNamespaceSpecifier")?.local.name;
  const properties = names.map(([local, imported]) => `${JSON.stringify(imported)}: ${local}`);
  return { namespace, names, pattern: `{ ${properties.join(", ")} }` };
}

/**
 * Rewrites an import declaration for use in a script: `let { a: b } = await __kernel__.import("m");`.
 *
 * @param used the local names that the cell uses as values, which the module must export. The others may be types, so
 * the kernel checks them separately at run time.
 */
export function importAsLet(statement: ImportDeclaration, used: ReadonlySet<string>): string {
  const { namespace, names, pattern } = bindingsOf(statement);
  const call = importCall(statement);
  if (names.length === 0) return namespace === undefined ? `${call};` : `let ${namespace} = ${call};`;
  const needed = names.filter(([local]) => used.has(withoutAliases(local))).map(([, imported]) => imported);
  const unused = names.filter(([local]) => !used.has(withoutAliases(local)));
  const args = [statement.source.value, needed, ...(unused.length > 0 ? [Object.fromEntries(unused)] : [])];
  const checked = `${kernelGlobal}.need(${call}, ${args.map((item) => JSON.stringify(item)).join(", ")})`;
  return namespace === undefined
    ? `let ${pattern} = ${checked};`
    : `let ${namespace} = ${checked}, ${pattern} = ${namespace};`;
}

/** An expression that imports the statement's module and evaluates to its namespace. */
export function importCall(
  statement: ImportDeclaration | ExportAllDeclaration | ExportNamedDeclaration,
): string {
  const specifier = JSON.stringify(statement.source?.value ?? "");
  const attributes = statement.attributes.map(attribute).join(", ");
  const options = attributes === "" ? "" : `, { with: { ${attributes} } }`;
  return `await ${kernelGlobal}.import(${specifier}${options})`;
}

function attribute({ key, value }: ImportAttribute): string {
  const name = key.type === "Identifier" ? key.name : key.value;
  return `${JSON.stringify(name)}: ${JSON.stringify(value.value)}`;
}
