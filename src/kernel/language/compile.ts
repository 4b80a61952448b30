import { createRequire } from "node:module";
import type * as esbuild from "esbuild";
import { MagicString } from "magic-string";
import { transformSync, type TransformOptions } from "oxc-transform";
import type { MapJson } from "../worker/protocol.ts";
import { CellSyntaxError } from "./position.ts";
import { topLevelUses, walk } from "./walk.ts";
import { parse, parseWithRanges, programOf, type Lang } from "./parse.ts";
import { conflictProblem, findConflictMarker } from "../../text/index.ts";

/** Compiled JavaScript. */
export interface Compiled {
  readonly code: string;
  /** The source maps that lead from the code back to the source, in the order in which to apply them. */
  readonly maps: readonly MapJson[];
}

export interface CompileOptions {
  readonly lang: Lang;
  readonly language: LanguageOptions;
  /** Keeps imports that this cell does not use as values, since a later cell may use them. */
  readonly keepsImports: boolean;
}

/**
 * Compiles TypeScript to JavaScript.
 *
 * @throws CellSyntaxError
 */
export function compile(source: string, options: CompileOptions): Compiled {
  const { code, map, errors } = transformSync("cell.ts", source, transformOptions(source, options));
  const [error] = errors;
  if (error) {
    // oxc does not support the whole language (a namespace that exports a variable, for example), so try esbuild.
    const found = programOf(source, options.lang) ? compileWithEsbuild(source, options) : undefined;
    if (found) return found;
    const conflict = findConflictMarker(source);
    if (conflict)
      throw new CellSyntaxError(`The code cannot run: ${conflictProblem}`, source, conflict.offset);
    throw new CellSyntaxError(error.message, source, error.labels[0]?.start ?? 0);
  }
  // oxc does not let one declaration of a namespace refer to what another exports.
  const merged = repeatsNamespace.test(source) ? compileWithEsbuild(source, options) : undefined;
  if (merged) return merged;
  const maps = map ? [map] : [];
  const lowered = lowerDecorators(code);
  return lowered ? { code: lowered.code, maps: [...lowered.maps, ...maps] } : { code, maps };
}

const repeatsNamespace = /\bnamespace\s+([\w$]+)[^]*\bnamespace\s+\1\s*[.{]/;

/** The options of oxc-transform. */
export function transformOptions(
  source: string,
  { lang, language, keepsImports }: CompileOptions,
): TransformOptions {
  const { jsx, hasLegacyDecorators, emitsMetadata, strictNullChecks, definesFields } = language;
  return {
    lang,
    sourceType: "module",
    target: "esnext",
    sourcemap: true,
    typescript: { onlyRemoveTypeImports: keepsImports, removeClassFieldsWithoutInitializer: !definesFields },
    ...(lang !== "ts" && jsx && { jsx: { ...jsx, ...jsxPragma(source) } }),
    ...(!definesFields && { assumptions: { setPublicClassFields: true } }),
    ...(hasLegacyDecorators && {
      decorator: { legacy: true, emitDecoratorMetadata: emitsMetadata, strictNullChecks },
      // The helpers are properties of `babelHelpers`: see modules/imports.ts.
      helpers: { mode: "External" as never },
    }),
  };
}

/** A pragma such as `@jsx h` names a factory function in scope, which implies the classic JSX runtime. */
function jsxPragma(source: string): { readonly runtime?: "classic" } {
  return /@jsx\s/.test(source) && !/@jsxRuntime\s/.test(source) ? { runtime: "classic" } : {};
}

/**
 * Compiles decorators and `accessor` fields, which V8 does not support.
 *
 * @param code JavaScript without syntax errors.
 * @returns undefined if there are none, which avoids the slow start of esbuild.
 */
function lowerDecorators(code: string): Compiled | undefined {
  if (!/@|\baccessor\b/.test(code) || !hasDecorators(code)) return undefined;
  const lowered = loadEsbuild().transformSync(code, {
    loader: "js",
    target: "esnext",
    supported: { decorators: false },
    sourcemap: "external",
  });
  const renamed = renameHelpers(lowered.code, code);
  return { code: renamed.code, maps: [...renamed.maps, JSON.parse(lowered.map) as MapJson] };
}

let renamings = 0;

/**
 * esbuild stores the state of a decorated class in top-level variables such as `_init`. This gives them unique names,
 * so that classes in different cells do not share them. Its helper functions (`__decorate…`) are stateless and keep
 * their names. The built-ins that it uses are taken from `globalThis`, since an earlier cell may have shadowed them.
 */
function renameHelpers(code: string, original: string): Compiled {
  const script = new MagicString(code);
  const userNames = new Set(topLevelUses(parseWithRanges(original)).map(({ name }) => name));
  const userWords = new Set(original.match(/[\p{ID_Continue}$]+/gu));
  renamings += 1;
  for (const { name, start, isDeclared } of topLevelUses(parseWithRanges(code))) {
    // Scope analysis does not look inside decorators, so the names that the user only reads are found in the text.
    if ((isDeclared ? userNames : userWords).has(name) || name.startsWith("__")) continue;
    script.overwrite(start, start + name.length, isDeclared ? `${name}$${renamings}` : `globalThis.${name}`);
  }
  return { code: script.toString(), maps: [script.generateMap({ hires: "boundary" })] };
}

function hasDecorators(code: string): boolean {
  let found = false;
  const markFound = (): void => void (found = true);
  walk(parse(code, "js").program, { Decorator: markFound, AccessorProperty: markFound });
  return found;
}

const require = createRequire(import.meta.url);

/** esbuild supports the whole language but starts slowly, so it is only loaded for what oxc does not support. */
function loadEsbuild(): typeof esbuild {
  return require("esbuild") as typeof esbuild;
}

/** @returns undefined if the source has an error. */
export function compileWithEsbuild(
  source: string,
  { lang, language, keepsImports }: CompileOptions,
  format?: "cjs",
): Compiled | undefined {
  const { jsx, hasLegacyDecorators, definesFields } = language;
  try {
    const { code, map } = loadEsbuild().transformSync(source, {
      loader: lang,
      target: "esnext",
      supported: { decorators: false },
      sourcemap: "external",
      ...(format && { format, platform: "node" }),
      ...(jsx && { jsx: jsx.runtime === "classic" ? "transform" : "automatic" }),
      ...(jsx?.importSource !== undefined && { jsxImportSource: jsx.importSource }),
      ...(jsx?.pragma !== undefined && { jsxFactory: jsx.pragma }),
      ...(jsx?.pragmaFrag !== undefined && { jsxFragment: jsx.pragmaFrag }),
      tsconfigRaw: {
        compilerOptions: {
          verbatimModuleSyntax: keepsImports,
          experimentalDecorators: hasLegacyDecorators,
          useDefineForClassFields: definesFields,
        },
      },
    });
    return { code, maps: [JSON.parse(map) as MapJson] };
  } catch {
    // The caller already has oxc's error message.
    return undefined;
  }
}

/** The options of a project that affect how its code is compiled. */
export interface LanguageOptions {
  /** How to compile JSX; without it, JSX is not supported. */
  readonly jsx?: JsxOptions | undefined;
  /** `experimentalDecorators` */
  readonly hasLegacyDecorators: boolean;
  /** `emitDecoratorMetadata` */
  readonly emitsMetadata: boolean;
  /**
   * `useDefineForClassFields`. If false, fields are initialised by assignment, and those without an initialiser do not
   * exist.
   */
  readonly definesFields: boolean;
  readonly strictNullChecks: boolean;
}

export interface JsxOptions {
  /** The classic runtime calls a factory function that is in scope, whereas the automatic one imports it. */
  readonly runtime: "classic" | "automatic";
  /** `jsxImportSource`, for the automatic runtime. */
  readonly importSource?: string;
  /** `jsxFactory`, for "classic" */
  readonly pragma?: string;
  /** `jsxFragmentFactory`, for "classic" */
  readonly pragmaFrag?: string;
}

/** The options for a folder without a tsconfig.json. */
export const defaultOptions: LanguageOptions = {
  hasLegacyDecorators: false,
  emitsMetadata: false,
  definesFields: true,
  strictNullChecks: true,
};
