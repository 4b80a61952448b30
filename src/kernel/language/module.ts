// Compiles the local files that cells import. Loaded lazily (see modules/lazy-require.ts).
import { MagicString } from "magic-string";
import {
  parseSync,
  type ExportSpecifier,
  type ImportDeclaration,
  type ParseResult,
  type Program,
  type ModuleExportName,
} from "oxc-parser";
import { isRemote } from "../remote/specifier.ts";
import { kernelGlobal, modulesGlobal } from "../worker/protocol.ts";
import { mayHaveCleanups, withCleanups } from "./cleanups.ts";
import { compile, type Compiled, compileWithEsbuild, type LanguageOptions } from "./compile.ts";
import { exportNameOf, staticSpecifiers, bindingsOf } from "./declarations.ts";
import { withoutHashbang, parse, type Lang } from "./parse.ts";
import { unresolvedUses } from "./walk.ts";

export { compile, defaultOptions } from "./compile.ts";
export { legacyDecorators, usesLegacyDecorators } from "./decorators.ts";
export { withoutPrivateNames } from "./private-names.ts";
export { CellSyntaxError } from "./position.ts";

export interface SourceFile extends Linking {
  readonly source: string;
  /** The URL of the file, if it was fetched from the network. */
  readonly address?: string;
  readonly lang: Lang;
  readonly language: LanguageOptions;
  /** Whether its extension or its package.json makes it an ES module. */
  readonly isModule: boolean;
  /** Whether it is loaded by `require`, and so has to be compiled to CommonJS if possible. */
  readonly isRequired: boolean;
  readonly isType: IsType;
}

export interface CompiledModule extends Compiled {
  readonly format: "module" | "commonjs";
}

/**
 * Compiles a local file for Node. A file with `import` or `export` is an ES module regardless of its package.json, but
 * it may also use CommonJS globals such as `require`, as it could if TypeScript compiled it to CommonJS.
 *
 * @returns undefined if Node can run the file unchanged.
 * @throws CellSyntaxError
 */
export function compileModule(file: SourceFile): CompiledModule | undefined {
  const text = withoutHashbang(file.source);
  const source =
    file.lang === "ts" || file.lang === "tsx" ? withoutTypeExports(text, file.lang, file.isType) : text;
  const compiled = withFetching(compileIfNeeded(source, file), file.address);
  // Plain JavaScript in a package of ES modules needs no changes.
  const isPlain = compiled.code === source && !/\bDeno\b/.test(source);
  if (isPlain && file.isModule && !file.isRequired) return undefined;
  const isAssigned = /^\s*export\s*=/m.test(source);
  if (!file.isRequired && !isAssigned && isLinked(compiled.code)) return { ...compiled, format: "module" };
  const parsed = parseSync("module.js", compiled.code, { lang: "js", range: true });
  const { module, errors } = parsed;
  // Node will report the errors.
  if (errors.length > 0) return undefined;
  const isScript = isAssigned || (isAssigningExports(source) && module.staticExports.length === 0);
  const hasSyntax = module.hasModuleSyntax;
  if (hasSyntax && (file.isRequired || isScript)) {
    const options = { lang: file.lang, language: file.language, keepsImports: false };
    const found = compileWithEsbuild(source, options, "cjs");
    if (found) return { ...found, format: "commonjs" };
  }
  if (isScript || !(hasSyntax || file.isModule)) {
    return file.lang === "js" && compiled.code === source ? undefined : { ...compiled, format: "commonjs" };
  }
  return { ...compiled, code: linkModule(compiled.code, parsed, file), format: "module" };
}

/**
 * A cheap, conservative test that the code is an ES module which does not need {@link linkModule}. It avoids parsing,
 * which takes as long as compiling.
 */
function isLinked(code: string): boolean {
  const firstExport = /^export\b/m.exec(code)?.index;
  if (firstExport === undefined || /\b(?:import|from)\b/.test(code)) return false;
  if (isAssigningExports(code) || usesCommonJsGlobals(code)) return false;
  // The first `export` could be inside a comment or a multi-line string.
  return !/`|\/\*|\\\r?\n/.test(code.slice(0, firstExport).replaceAll(/\/\*[^]*?\*\//g, ""));
}

function compileIfNeeded(source: string, { lang, language, address: url }: SourceFile): Compiled {
  const parsesAs = (sourceType: "module" | "commonjs"): boolean =>
    parseSync("module.js", source, { lang: "js", sourceType }).errors.length === 0;
  // Leave JavaScript as it is, unless it contains JSX, or is a local file with cleanups to register.
  const hasCleanups = url === undefined && mayHaveCleanups.test(source);
  if (lang === "js" && (parsesAs("module") ? !hasCleanups : parsesAs("commonjs")))
    return { code: source, maps: [] };
  const { code, maps } = compile(source, {
    lang: lang === "js" ? "jsx" : lang,
    language,
    keepsImports: false,
  });
  return { code: withCleanups(code), maps };
}

/** Rewrites `import()` to fetch a remote module first, since Node's synchronous hooks cannot wait for the network. */
function withFetching({ code, maps }: Compiled, url: string | undefined): Compiled {
  if (!(url === undefined ? /\bimport\s*\(\s*.(?:npm|jsr|https?):/ : /\bimport\s*\(/).test(code))
    return { code, maps };
  const script = new MagicString(code);
  for (const { start, moduleRequest } of parseSync("module.js", code, { lang: "js" }).module.dynamicImports) {
    if (url === undefined && !isRemote(code.slice(moduleRequest.start + 1))) continue;
    script.overwrite(start, moduleRequest.start, `${modulesGlobal}.import(${JSON.stringify(url ?? "")}, `);
  }
  return { code: script.toString(), maps };
}

function isAssigningExports(source: string): boolean {
  return /^\s*(?:module\.)?exports(?:\.[\w$]+|\[[^\]]*\])?\s*=(?!=)/m.test(source);
}

/** Whether a module's export of this name is only a type. */
type IsType = (specifier: string, name: string) => boolean;

/** Blanks out re-exports of types, which TypeScript elides, without moving any other code. */
function withoutTypeExports(source: string, lang: "ts" | "tsx", isType: IsType): string {
  if (!/\bexport\s*\{/.test(source)) return source;
  const { program } = parse(source, lang);
  const imported = importsIn(program);
  let result = source;
  const blank = (start: number, end: number): void => {
    result =
      result.slice(0, start) + result.slice(start, end).replaceAll(/[^\r\n]/g, " ") + result.slice(end);
  };
  for (const statement of program.body) {
    if (statement.type !== "ExportNamedDeclaration" || statement.specifiers.length === 0) continue;
    const { source: from, specifiers, start, end } = statement;
    const types = specifiers.filter((specifier) => {
      const name = exportNameOf(specifier.local);
      const target = from ? { specifier: from.value, name } : imported.get(name);
      return target !== undefined && isType(target.specifier, target.name);
    });
    if (types.length === specifiers.length) blank(start, end);
    else for (const type of types) blank(type.start, endWithComma(source, type));
  }
  return result;
}

/** Maps the local name of each named import to its module and export. */
function importsIn({
  body,
}: Program): ReadonlyMap<string, { readonly specifier: string; readonly name: string }> {
  const imports = body.filter((statement) => statement.type === "ImportDeclaration");
  return new Map(
    imports.flatMap((statement) =>
      statement.specifiers
        .filter((item) => item.type === "ImportSpecifier")
        .map(
          ({ local, imported }) =>
            [local.name, { specifier: statement.source.value, name: exportNameOf(imported) }] as const,
        ),
    ),
  );
}

function endWithComma(source: string, { end }: ExportSpecifier): number {
  return end + (/^\s*,/.exec(source.slice(end))?.[0].length ?? 0);
}

interface Linking {
  /** Whether an imported module is CommonJS. */
  readonly isCommonJs: (specifier: string) => boolean;
  /**
   * Whether the default import of a CommonJS module is always `module.exports`, as in Node, even if that module was
   * compiled from an ES module.
   */
  readonly isNodeStyle: boolean;
}

/**
 * Gives an ES module the interop that TypeScript allows and Node does not: all named exports of imported CommonJS
 * modules, and globals such as `require`. The additions are prepended to the first line, so that line numbers do not
 * change.
 *
 * @param parsed the code, parsed with ranges. Its syntax tree is slow to read, and is only touched if needed.
 */
function linkModule(code: string, parsed: ParseResult, linking: Linking): string {
  if (!usesCommonJsGlobals(code) && !staticSpecifiers(parsed.module).some(linking.isCommonJs)) return code;
  const { program } = parsed;
  const script = new MagicString(code);
  const prologue = declareCommonJsGlobals(code, program);
  for (const statement of program.body) {
    const isImport = statement.type === "ImportDeclaration";
    if (!isImport && statement.type !== "ExportNamedDeclaration") continue;
    const { source, specifiers, start, end } = statement;
    if (!source || specifiers.length === 0 || !linking.isCommonJs(source.value)) continue;
    const alias = `__commonjs${start}`;
    const lines = "\n".repeat(code.slice(start, end).split("\n").length - 1);
    const module = `${modulesGlobal}.commonJs(${alias}, ${linking.isNodeStyle})`;
    let exports = "";
    if (isImport) prologue.push(declareImport(statement, module));
    else {
      const quoted = (name: ModuleExportName): string => JSON.stringify(exportNameOf(name));
      const properties = statement.specifiers.map(
        ({ local }, index) => `${quoted(local)}: ${alias}_${index}`,
      );
      const exported = statement.specifiers.map(
        ({ exported }, index) => `${alias}_${index} as ${quoted(exported)}`,
      );
      prologue.push(`const { ${properties.join(", ")} } = ${module};`);
      exports = ` export { ${exported.join(", ")} };`;
    }
    script.overwrite(
      start,
      end,
      `import * as ${alias} from ${JSON.stringify(source.value)};${exports}${lines}`,
    );
  }
  if (prologue.length > 0) script.prepend(`${prologue.join(" ")} `);
  return script.toString();
}

/** Declares the names of an import, given the expression for the module's namespace. */
function declareImport(statement: ImportDeclaration, module: string): string {
  const { namespace, names, pattern } = bindingsOf(statement);
  const args = [statement.source.value, names.map(([, imported]) => imported)].map((item) =>
    JSON.stringify(item),
  );
  const named = `${pattern} = ${modulesGlobal}.need(${namespace ?? module}, ${args.join(", ")})`;
  if (namespace === undefined) return `const ${named};`;
  return `const ${namespace} = ${module}${names.length > 0 ? `, ${named}` : ""};`;
}

const commonJsGlobals: Readonly<Record<string, string>> = {
  require: "require = process.getBuiltinModule('module').createRequire(import.meta.url)",
  __dirname: "__dirname = import.meta.dirname",
  __filename: "__filename = import.meta.filename",
  Deno: `Deno = ${kernelGlobal}.Deno`,
  module: "module = { id: import.meta.filename, filename: import.meta.filename, exports: {}, children: [] }",
};

function usesCommonJsGlobals(code: string): boolean {
  return Object.keys(commonJsGlobals).some((name) => new RegExp(`\\b${name}\\b`).test(code));
}

/** Declares the CommonJS globals, and `Deno`, if the module uses them without declaring them. */
function declareCommonJsGlobals(code: string, program: Program): string[] {
  const needed = Object.entries(commonJsGlobals).flatMap(([name, text]) =>
    code.includes(name) && unresolvedUses(program, name).length > 0 ? [text] : [],
  );
  return needed.length > 0 ? [`const ${needed.join(", ")};`] : [];
}
