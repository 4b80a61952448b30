import type { Compiled } from "../language/compile.ts";
import { lazyRequire } from "./lazy-require.ts";

/**
 * Compiles a TypeScript module as standard JavaScript, whatever its tsconfig.json says, and keeps its imports, as Node
 * does when it strips types.
 *
 * @returns the code, with a source map.
 * @throws SyntaxError whose stack starts with the URL and the line, as Node's does.
 */
export function compileFile(source: string, url: string): string {
  const { compile, defaultOptions, CellSyntaxError } = lazyRequire("language/module");
  try {
    return withInlineSourceMap(
      compile(source, { lang: "ts", language: defaultOptions, keepsImports: true }),
      url,
    );
  } catch (error) {
    if (!(error instanceof CellSyntaxError)) throw error;
    const located = new SyntaxError(error.message);
    located.stack = `${url}:${error.position.line}\n${error.frame}\n\n${String(located)}`;
    throw located;
  }
}

/** Makes the `#` members of classes ordinary ones. A false match, as in a comment, costs only the time to load the parser. */
export const exposePrivateNames = (source: string, lang: "ts" | "js"): string =>
  /\.\s*#[\p{ID_Start}$_]/u.test(source)
    ? lazyRequire("language/module").withoutPrivateNames(source, lang)
    : source;

/** Appends an inline source map for debuggers. Code that went through two compilation steps gets none. */
export function withInlineSourceMap({ code, maps }: Compiled, url: string): string {
  const [map] = maps.length === 1 ? maps : [];
  if (!map) return code;
  // Omit `sourcesContent`, which would slow down every import; the source is on disk.
  const trimmed = {
    version: map.version,
    sources: [url.replace(/\?v=\d+$/, "")],
    names: map.names,
    mappings: map.mappings,
  };
  const base64 = Buffer.from(JSON.stringify(trimmed)).toString("base64");
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${base64}`;
}
