/**
 * The compiler cannot relate two copies of a generic type that is conditional or renames keys, even if their text is the
 * same. If neither such a type nor anything that it refers to has changed, the older side therefore imports the newer one.
 */
import ts from "typescript-6";

/** Returns the files under `before`, in which each such type is replaced by an import from a file under `after`. */
export function withSharedAliases(
  program: ts.Program,
  before: string,
  after: string,
): readonly (readonly [path: string, text: string])[] {
  const checker = program.getTypeChecker();
  const filesIn = (side: string) =>
    program.getSourceFiles().filter(({ fileName }) => fileName.startsWith(side));
  const homes = new Map(
    filesIn(after).flatMap((file) =>
      file.statements.filter(isDeferred).map((alias) => [definitionOf(alias, checker, after), file.fileName]),
    ),
  );
  return filesIn(before).map((file) => [
    file.fileName,
    file.statements.filter(isDeferred).reduceRight((text, alias) => {
      const home = homes.get(definitionOf(alias, checker, before));
      if (home === undefined) return text;
      const name = alias.name.text;
      const shared = `import type { ${name} } from ${JSON.stringify(home)}; export type { ${name} };`;
      return text.slice(0, alias.getStart()) + shared + text.slice(alias.end);
    }, file.text),
  ]);
}

/** Whether this is an exported type that the compiler evaluates only once its type arguments are known. */
function isDeferred(statement: ts.Statement): statement is ts.TypeAliasDeclaration {
  const defers = (node: ts.Node): boolean =>
    ts.isConditionalTypeNode(node) ||
    (ts.isMappedTypeNode(node) && node.nameType !== undefined) ||
    node.forEachChild(defers) === true;
  return (
    ts.isTypeAliasDeclaration(statement) &&
    (ts.getCombinedModifierFlags(statement) & ts.ModifierFlags.Export) !== 0 &&
    statement.typeParameters !== undefined &&
    defers(statement.type)
  );
}

/** The text of a type and of every declaration on its side that it reaches, wherever their files are. */
function definitionOf(alias: ts.TypeAliasDeclaration, checker: ts.TypeChecker, side: string): string {
  const reached = new Set<ts.Node>([alias]);
  const visit = (node: ts.Node): void => {
    const named = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
    const symbol = named && named.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(named) : named;
    for (const declaration of symbol?.declarations ?? [])
      if (declaration.getSourceFile().fileName.startsWith(side)) reached.add(declaration);
    node.forEachChild(visit);
  };
  for (const declaration of reached) visit(declaration);
  return [...reached].map((declaration) => declaration.getText()).join("\n");
}
