/**
 * Asks the compiler whether programs written against older declarations still compile against newer ones.
 *
 * A value must be assignable to its old type. A type must be assignable in both directions, because programs
 * construct it as well as read it. Assignability ignores the removal of an optional field or a last parameter, so
 * `removedFrom` looks for those.
 */
import { posix } from "node:path";
import ts from "typescript-6";
import type { Declarations } from "./declarations.ts";
import { removedFrom } from "./removed.ts";
import { withSharedAliases } from "./shared-aliases.ts";

export interface Break {
  readonly entryPoint: string;
  readonly name: string;
  readonly why: string;
}

/** The files exist in memory only. They are placed inside the project so that their imports of libraries resolve. */
const folder = posix.join(import.meta.dirname.replaceAll("\\", "/"), "in-memory");

const options: ts.CompilerOptions = {
  module: ts.ModuleKind.Preserve,
  target: ts.ScriptTarget.ESNext,
  strict: true,
  noEmit: true,
  allowImportingTsExtensions: true,
  types: ["node"],
};

export function breaksBetween(before: Declarations, after: Declarations): readonly Break[] {
  const texts = new Map([...placed("before", before), ...placed("after", after)]);
  const names = programOf(texts);
  const breaks: Break[] = [];
  const pairs = new Map<string, Omit<Break, "why">>();
  for (const [entryPoint, path] of Object.entries(before.entryPoints)) {
    const now = exportsOf(names, `${folder}/after/${after.entryPoints[entryPoint]}`);
    for (const [key, old] of exportsOf(names, `${folder}/before/${path}`)) {
      const name = key.split(" ")[1]!;
      const current = now.get(key);
      if (current === undefined) breaks.push({ entryPoint, name, why: `The ${key} is no longer exported.` });
      // Several entry points export the same declaration, which is compared once.
      else pairs.set(`declare let _: ${old}; _ = null! as ${current};`, { entryPoint, name });
    }
  }
  for (const [path, text] of withSharedAliases(names, `${folder}/before/`, `${folder}/after/`))
    texts.set(path, text);
  const lines = [...pairs.keys()].map((line) => `namespace _ { ${line} }`);
  const program = programOf(texts.set(`${folder}/program.ts`, lines.join("\n")));
  const file = program.getSourceFile(`${folder}/program.ts`)!;
  const subjects = [...pairs.values()];
  for (const { start, messageText } of [
    ...program.getSyntacticDiagnostics(file),
    ...program.getSemanticDiagnostics(file),
  ]) {
    const { line } = file.getLineAndCharacterOfPosition(start!);
    breaks.push({
      ...subjects[line]!,
      why: ts.flattenDiagnosticMessageText(messageText, "\n").replaceAll(`${folder}/`, ""),
    });
  }
  const checker = program.getTypeChecker();
  const removed = removedFrom(checker);
  for (const [line, statement] of file.statements.entries()) {
    const [, assignment] = ((statement as ts.ModuleDeclaration).body as ts.ModuleBlock).statements;
    const { left, right } = (assignment as ts.ExpressionStatement).expression as ts.BinaryExpression;
    const paths = removed(
      checker.getTypeOfSymbol(checker.getSymbolAtLocation(left)!),
      checker.getTypeAtLocation(right),
    );
    breaks.push(...paths.map((path) => ({ ...subjects[line]!, why: `${path} has been removed.` })));
  }
  return breaks;
}

const placed = (side: string, { files }: Declarations): readonly (readonly [string, string])[] =>
  Object.entries(files).map(([path, text]) => [
    `${folder}/${side}/${path}`,
    withProbes(withoutMethods(structural(text))),
  ]);

/** Private members and unique symbols make two copies of one declaration incompatible, and no program can see them. */
const structural = (text: string): string =>
  text
    .replaceAll(/^ *(#private|private (?!constructor)[^;\n]*);$/gm, "")
    .replaceAll(/: unique symbol;/g, ': "symbol";');

/** The compiler compares the parameters of methods leniently, so each becomes a field that holds a function. */
function withoutMethods(text: string): string {
  const methods: (ts.MethodSignature | ts.MethodDeclaration)[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isMethodSignature(node) || ts.isMethodDeclaration(node)) methods.push(node);
    else node.forEachChild(visit);
  };
  visit(ts.createSourceFile("types.d.ts", text, ts.ScriptTarget.Latest, true));
  const isOverloaded = (method: (typeof methods)[number]): boolean =>
    methods.some(
      (other) =>
        other !== method && other.parent === method.parent && other.name.getText() === method.name.getText(),
    );
  return methods
    .filter((method) => !isOverloaded(method))
    .reduceRight((rest, { name, questionToken, end }) => {
      const start = (questionToken ?? name).end;
      return `${rest.slice(0, start)}: { ${rest.slice(start, end)} };${rest.slice(end)}`;
    }, text);
}

/**
 * Declares a function `(value: X) => X` beside each type X. One such function is assignable to another only if the
 * types are assignable in both directions, and the compiler matches their type parameters.
 */
function withProbes(text: string): string {
  const file = ts.createSourceFile("types.d.ts", text, ts.ScriptTarget.Latest, true);
  const probes = file.statements.flatMap((statement) => {
    if (
      !ts.isInterfaceDeclaration(statement) &&
      !ts.isTypeAliasDeclaration(statement) &&
      !ts.isClassDeclaration(statement)
    )
      return [];
    const parameters = statement.typeParameters ?? [];
    const names = parameters.map(({ name }) => name.text);
    const declared = parameters.map(
      ({ name, constraint }) => name.text + (constraint ? ` extends ${constraint.getText()}` : ""),
    );
    const [generic, applied] = [declared, names].map((list) =>
      list.length > 0 ? `<${list.join(", ")}>` : "",
    );
    const type = `${statement.name!.text}${applied}`;
    // Programs get the instances of a class from its constructor, so a class may gain members.
    const value = ts.isClassDeclaration(statement) ? "" : `, value: ${type}`;
    return `export declare const probe${statement.name!.text}: ${generic}(types: [${names.join(", ")}]${value}) => ${type};`;
  });
  return [text, ...probes].join("\n");
}

/** The exports of an entry point, by `value NAME` or `type NAME`, each as the source of a type to compare. */
function exportsOf(program: ts.Program, path: string): ReadonlyMap<string, string> {
  const checker = program.getTypeChecker();
  const file = program.getSourceFile(path);
  const found = new Map<string, string>();
  for (const exported of file ? checker.getExportsOfModule(checker.getSymbolAtLocation(file)!) : []) {
    if (/^probe[A-Z]/.test(exported.name)) continue;
    const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
    const home = JSON.stringify(symbol.declarations![0]!.getSourceFile().fileName);
    if (symbol.flags & ts.SymbolFlags.Value)
      found.set(`value ${exported.name}`, `typeof import(${JSON.stringify(path)}).${exported.name}`);
    if (symbol.flags & ts.SymbolFlags.Type)
      found.set(`type ${exported.name}`, `typeof import(${home}).probe${symbol.name}`);
  }
  return found;
}

/** Parsing the libraries' declarations takes most of the time, so all programs share them. */
const parsed = new Map<string, ts.SourceFile>();

function programOf(texts: ReadonlyMap<string, string>): ts.Program {
  const host = ts.createCompilerHost(options);
  host.fileExists = (path) => texts.has(path) || ts.sys.fileExists(path);
  host.directoryExists = (path) => path.startsWith(folder) || ts.sys.directoryExists(path);
  host.getSourceFile = (path, version) => {
    const text = texts.get(path) ?? ts.sys.readFile(path);
    if (text === undefined) return undefined;
    if (parsed.get(path)?.text !== text) parsed.set(path, ts.createSourceFile(path, text, version));
    return parsed.get(path);
  };
  return ts.createProgram([...texts.keys()], options, host);
}
