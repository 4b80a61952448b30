// Loaded lazily, when an import or re-export might refer to a type.
import { statSync } from "node:fs";
import type { Program } from "oxc-parser";
import { readModule } from "../../platform/files/read-sync.ts";
import { exportNameOf } from "../language/declarations.ts";
import { parse } from "../language/parse.ts";

/** What a file exports under a name: a value, a type, or an export of another file. */
type Export = "value" | "type" | { readonly from: string; readonly name: string };

interface Exports {
  readonly stamp: number;
  readonly named: ReadonlyMap<string, Export>;
  /** The specifiers of its `export *` statements. */
  readonly all: readonly string[];
}

/**
 * Distinguishes exported types from exported values in TypeScript files. TypeScript elides the re-export of a type,
 * such as `export { Props } from "./props"`, and a single-file compiler has to read the other file to do the same.
 */
export class TypeExports {
  readonly #resolve: (specifier: string, parent: string) => string | undefined;
  readonly #files = new Map<string, Exports>();

  /** @param resolve finds an imported TypeScript file. */
  constructor(resolve: (specifier: string, parent: string) => string | undefined) {
    this.#resolve = resolve;
  }

  isType(specifier: string, name: string, parent: string): boolean {
    return this.#kindOf(specifier, name, parent, new Set()) === "type";
  }

  /** False if the file certainly exports no type of this name. */
  mayExport(specifier: string, name: string, parent: string, seen = new Set<string>()): boolean {
    const path = this.#resolve(specifier, parent);
    if (path === undefined) return true;
    if (seen.has(path)) return false;
    seen.add(path);
    const { named, all } = this.#exportsOf(path);
    // Be conservative about forms of export that are not analysed here.
    const unsupportedForms =
      name === "default" ? /\bexport\s*(?:=|default\b)/ : /\bexport\s*(?:=|(?:declare|import)\b|type\s*\*)/;
    if (named.has(name) || unsupportedForms.test(readModule(path))) return true;
    return all.some((other) => this.mayExport(other, name, path, seen));
  }

  #kindOf(specifier: string, name: string, parent: string, seen: Set<string>): "value" | "type" | undefined {
    const path = this.#resolve(specifier, parent);
    if (path === undefined || seen.has(`${name} ${path}`)) return undefined;
    seen.add(`${name} ${path}`);
    const { named, all } = this.#exportsOf(path);
    const found = named.get(name);
    if (typeof found === "object") return this.#kindOf(found.from, found.name, path, seen);
    if (found !== undefined) return found;
    for (const other of all) {
      const kind = this.#kindOf(other, name, path, seen);
      if (kind !== undefined) return kind;
    }
    return undefined;
  }

  #exportsOf(path: string): Exports {
    const stamp = statSync(path).mtimeMs;
    const known = this.#files.get(path);
    if (known?.stamp === stamp) return known;
    const lang = path.endsWith("x") ? "tsx" : "ts";
    const { program } = parse(readModule(path), lang);
    const exports = { stamp, ...collectExports(program) };
    this.#files.set(path, exports);
    return exports;
  }
}

function collectExports({ body }: Program): Omit<Exports, "stamp"> {
  const locals = new Map<string, Export>();
  const named = new Map<string, Export>();
  const all: string[] = [];
  const declare = (
    names: Map<string, Export>,
    node: { readonly type: string; readonly id?: unknown },
  ): void => {
    const name = (node.id as { readonly name?: string } | null | undefined)?.name;
    // If a type and a value share a name, the value wins.
    if (name !== undefined && names.get(name) !== "value") {
      names.set(name, /^TS(?:Interface|TypeAlias)Declaration$/.test(node.type) ? "type" : "value");
    }
  };
  for (const statement of body) {
    if (statement.type === "ImportDeclaration") {
      for (const specifier of statement.specifiers) {
        if (specifier.type !== "ImportSpecifier") continue;
        const isType = statement.importKind === "type" || specifier.importKind === "type";
        const from = { from: statement.source.value, name: exportNameOf(specifier.imported) };
        locals.set(specifier.local.name, isType ? "type" : from);
      }
    } else if (statement.type === "ExportNamedDeclaration" && statement.declaration) {
      declare(named, statement.declaration);
    } else if (statement.type === "ExportAllDeclaration" && !statement.exported) {
      all.push(statement.source.value);
    } else declare(locals, statement);
  }
  for (const statement of body) {
    if (statement.type !== "ExportNamedDeclaration") continue;
    const { source, specifiers, exportKind } = statement;
    for (const specifier of specifiers) {
      const name = exportNameOf(specifier.local);
      const isType = exportKind === "type" || specifier.exportKind === "type";
      const target = source ? { from: source.value, name } : (locals.get(name) ?? "value");
      named.set(exportNameOf(specifier.exported), isType ? "type" : target);
    }
  }
  return { named, all };
}
