/** The built package, as the compiler of a user's editor sees it. */
import { join } from "node:path";
import ts from "typescript-6";

export const root = join(import.meta.dirname, "../..").replaceAll("\\", "/");

const options: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ESNext,
  strict: true,
  skipLibCheck: true,
  types: [],
};

/** Parsing takes most of the time, so all services share the parsed files. */
const registry = ts.createDocumentRegistry();

/** A language service for a user's module with this source, and the path under which it knows that module. */
export function serviceFor(source: string): { readonly service: ts.LanguageService; readonly path: string } {
  const path = `${root}/test/api/user.ts`;
  const readFile = (file: string): string | undefined => (file === path ? source : ts.sys.readFile(file));
  const host: ts.LanguageServiceHost = {
    getCompilationSettings: () => options,
    getCurrentDirectory: () => root,
    getDefaultLibFileName: ts.getDefaultLibFilePath,
    getScriptFileNames: () => [path],
    getScriptVersion: (file) => (file === path ? source : ""),
    getScriptSnapshot: (file) => {
      const text = readFile(file);
      return text === undefined ? undefined : ts.ScriptSnapshot.fromString(text);
    },
    fileExists: (file) => file === path || ts.sys.fileExists(file),
    readFile,
  };
  return { service: ts.createLanguageService(host, registry), path };
}

export interface Resolved {
  readonly checker: ts.TypeChecker;
  /** For each entry point, the declared symbol behind each exported name. */
  readonly symbols: ReadonlyMap<string, ReadonlyMap<string, ts.Symbol>>;
}

export function resolveExports(specifiers: readonly string[]): Resolved {
  const { service, path } = serviceFor(specifiers.map((one) => `import {} from "${one}";`).join("\n"));
  const program = service.getProgram()!;
  const checker = program.getTypeChecker();
  const symbols = program.getSourceFile(path)!.statements.map((statement, nth) => {
    const module = checker.getSymbolAtLocation((statement as ts.ImportDeclaration).moduleSpecifier)!;
    const exported = checker.getExportsOfModule(module);
    return [
      specifiers[nth]!,
      new Map(exported.map((one) => [one.name, checker.getAliasedSymbol(one)])),
    ] as const;
  });
  return { checker, symbols: new Map(symbols) };
}

/** Whether a node is a field that only the package itself uses, although its type is public. */
export const isInternalField = (node: ts.Node): boolean =>
  ts.isPropertySignature(node) && ts.getJSDocTags(node).some(({ tagName }) => tagName.text === "internal");

/** The declared symbol behind a node, if the node is an identifier. */
export function symbolNamedBy(checker: ts.TypeChecker, node: ts.Node): ts.Symbol | undefined {
  const named = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
  return named && named.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(named) : named;
}

/** The top-level declarations of this package that a symbol's declarations mention. */
export function mentionedBy(
  checker: ts.TypeChecker,
  { declarations = [] }: ts.Symbol,
  skips?: (node: ts.Node) => boolean,
): readonly ts.Symbol[] {
  const found: ts.Symbol[] = [];
  const visit = (node: ts.Node): void => {
    if (skips?.(node) === true) return;
    const symbol = symbolNamedBy(checker, node);
    const declaration = symbol?.declarations?.[0];
    if (symbol && declaration?.getSourceFile().fileName.startsWith(`${root}/dist/`)) {
      const statement = ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration;
      if (statement.parent !== undefined && ts.isSourceFile(statement.parent)) found.push(symbol);
    }
    node.forEachChild(visit);
  };
  declarations.forEach(visit);
  return found;
}
