// TypeScript has two kinds of decorators, which look the same at the point of use: standard ones, and the legacy
// `experimentalDecorators` that tslab enables. If the project does not say, we infer the kind from their definitions.
import { globSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Node } from "oxc-parser";
import { readModule } from "../../platform/files/read-sync.ts";
import { findFile } from "../project/find-file.ts";
import { folderOfPackage, packageName } from "../project/packages.ts";
import type { LanguageOptions } from "./compile.ts";
import { childrenOf } from "./walk.ts";
import { jsxPattern, parse, type Lang } from "./parse.ts";

const standardPattern = /DecoratorContext\b|\baddInitializer\b/;
/** Matches a second parameter that looks like the context object of a standard decorator. */
const takesContext = /\(\s*\w+(?::[^,()]+)?,\s*(?:_?(?:context|ctx)\b|\{\s*(?:kind|name)\b)/;
/** Matches a legacy decorator type, or a second parameter that looks like a member name. */
const legacyPattern =
  /\b(?:Property|Method|Parameter|Class)Decorator\b|PropertyDescriptor\b|\(\s*\w+(?::[^,()]+)?,\s*(?:_?(?:key|\w+Key|prop\w*|\w*[nN]ame)\b|\w+\??: *(?:string|PropertyKey)\b)/;

/**
 * The options for legacy decorators. Such decorators put accessors on the prototype, so class fields must be assigned
 * rather than defined, or they would shadow the accessors.
 */
export const legacyDecorators: Partial<LanguageOptions> = { hasLegacyDecorators: true, definesFields: false };

/**
 * Whether the code uses legacy decorators, or undefined if it uses no decorators.
 *
 * @param sourceOf returns the source of the earlier cell that declares a name.
 */
export function usesLegacyDecorators(
  source: string,
  folder: string,
  sourceOf: (name: string) => string | undefined = () => undefined,
): boolean | undefined {
  if (!/(?:^|[\s({,;])@[\p{ID_Start}$_]/u.test(source)) return undefined;
  const uses = [...decoratorsIn(parse(source, detectLang(source)).program, false)];
  if (uses.length === 0) return undefined;
  if (uses.some(({ isOnParameter }) => isOnParameter)) return true;
  const names = new Set(uses.map(({ start }) => /[\p{ID_Continue}$]+/u.exec(source.slice(start))?.[0] ?? ""));
  return [...names].some((name) => {
    const definition = [source, sourceOf(name) ?? ""].map((text) => isLegacyIn(text, name, folder));
    return definition.find((found) => found !== undefined);
  });
}

const detectLang = (source: string): Lang => (jsxPattern.test(source) ? "tsx" : "ts");

function* decoratorsIn(
  node: Node,
  isOnParameter: boolean,
): Iterable<{ readonly start: number; readonly isOnParameter: boolean }> {
  if (node.type === "Decorator") yield { start: node.start, isOnParameter };
  const isParameter = /^(?:Identifier|TSParameterProperty|\w+Pattern)$/.test(node.type);
  for (const child of childrenOf(node)) yield* decoratorsIn(child, isParameter);
}

/** Undefined if the code neither declares nor imports the decorator. */
function isLegacyIn(source: string, name: string, folder: string): boolean | undefined {
  const { program, module } = parse(source, detectLang(source));
  const imported = module.staticImports.find(({ entries }) =>
    entries.some(({ localName }) => localName.value === name),
  );
  if (imported) return isLegacyModule(imported.moduleRequest.value, folder);
  const declares = new RegExp(
    `^(?:export\\s+)?(?:function|const|let|var)\\s+${name.replaceAll("$", "\\$")}(?![\\w$])`,
  );
  const definition = program.body
    .map(({ start, end }) => source.slice(start, end))
    .find((text) => declares.test(text));
  return definition === undefined ? undefined : isLegacyText(definition);
}

function isLegacyText(text: string): boolean {
  return !standardPattern.test(text) && !takesContext.test(text) && legacyPattern.test(text);
}

function isLegacyModule(specifier: string, folder: string): boolean {
  const file = specifier.startsWith(".") ? findFile(resolve(folder, specifier)) : undefined;
  if (file !== undefined) return isLegacyText(readModule(file));
  // Assume that a package uses legacy decorators, as most do, unless its declarations mention the standard decorator types.
  const cwd = folderOfPackage(packageName(specifier) ?? specifier, folder);
  if (cwd === undefined) return true;
  const types = globSync("**/*.d.{ts,mts,cts}", { cwd, exclude: ["**/node_modules"] });
  return !types.some((path) => standardPattern.test(readModule(join(cwd, path))));
}
