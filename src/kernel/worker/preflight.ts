/**
 * Pre-flight checks that reject a cell before any of it runs if it would certainly fail on a missing name or module.
 */

import { existsSync } from "node:fs";
import type { Session } from "node:inspector";
import { isBuiltin } from "node:module";
import { fileURLToPath } from "node:url";
import { codeFrame } from "../language/position.ts";
import type { Imports } from "../modules/imports.ts";

import {
  kernelGlobal,
  withoutAliases,
  type Cell,
  type Needs,
  type Outcome,
  type Position,
} from "./protocol.ts";
import { similarTo } from "./missing-export.ts";
import { scripts } from "./stack.ts";

/**
 * Browser globals are exempt from the check, since libraries such as jsdom-global may define them while the cell runs.
 */
const browserGlobals =
  /^(?:window|document|self|location|history|screen|indexedDB|[A-Z][a-z]*Observer|Element|Node|Image|(?:CSS|DOM|HTML|SVG|XML)\w*|\w+AnimationFrame)$/;

/** Deno globals that this kernel lacks, with advice on what to use instead. */
const substitutes = new Map([
  ["Worker", 'Import it from "node:worker_threads".'],
  ["localStorage", 'Keep values in a file, or use DatabaseSync from "node:sqlite".'],
  ["sessionStorage", "Keep values in a Map."],
]);

/**
 * For each name that an earlier cell imported but its module does not export, the error to report when a later cell uses
 * the name. The importing cell did not fail, because it did not use the name as a value and so might have been importing
 * a type.
 */
export const missingImports = new Map<string, string>();

/** Returns an error outcome if the cell would certainly fail, and otherwise undefined. */
export function preflight(cell: Cell, session: Session): Outcome | undefined {
  if (!cell.needs) return undefined;
  const { names, modules } = cell.needs;
  const later = modules.filter(({ isFirst }) => !isFirst);
  return checkModules(cell, later) ?? checkNames(cell, names, session);
}

/** If a cell failed because of a missing module, returns an error that points at the import. */
export function missingModuleIn(cell: Cell, error: unknown): Outcome | undefined {
  const { code } = Object(error) as { readonly code?: unknown };
  return code === "ERR_MODULE_NOT_FOUND" ? checkModules(cell, cell.needs?.modules ?? []) : undefined;
}

function checkNames(cell: Cell, names: Needs["names"], session: Session): Outcome | undefined {
  for (const need of names) {
    const reason = missingImports.get(need.name);
    if (reason !== undefined) return notRun(cell, need, "SyntaxError", reason);
  }
  const unresolved = names.filter(({ name }) => !(name in globalThis) && !browserGlobals.test(name));
  const need = unresolved.length === 0 ? undefined : firstUndefined(session, unresolved);
  if (!need || scripts.mayDefine(need.name)) return undefined;
  const known = [...declaredNames(session).map(withoutAliases), ...Object.getOwnPropertyNames(globalThis)];
  const similar = similarTo(need.name, known);
  const substitute = substitutes.get(need.name) ?? (similar && `Did you mean ${similar}?`);
  const advice = substitute === undefined ? "" : `. ${substitute}`;
  return notRun(cell, need, "ReferenceError", `${withoutAliases(need.name)} is not defined${advice}`);
}

/** The first of these names that no script has initialised. They must not be properties of the global object. */
function firstUndefined(session: Session, names: Needs["names"]): Needs["names"][number] | undefined {
  const probes = names.map(({ name }, index) => `try { ${name} } catch { return ${index} }`);
  const expression = `(() => { ${probes.join(" ")} return -1 })()`;
  let index = -1;
  session.post("Runtime.evaluate", { expression }, (_, { result }) => (index = Number(result.value)));
  return names[index];
}

/** The names of variables, constants, functions and classes of all scripts. */
export function declaredNames(session: Session): readonly string[] {
  let found: readonly string[] = [];
  session.post("Runtime.globalLexicalScopeNames", {}, (_, { names }) => (found = names));
  return found;
}

function checkModules(cell: Cell, modules: Needs["modules"]): Outcome | undefined {
  for (const need of modules) {
    const problem = checkSpecifier(need.specifier);
    if (problem !== undefined) return notRun(cell, need, "Error", problem);
  }
  return undefined;
}

/** Why a specifier cannot be imported, or undefined if it appears to resolve. */
function checkSpecifier(specifier: string): string | undefined {
  const { meta } = Reflect.get(globalThis, kernelGlobal) as Pick<Imports, "meta">;
  try {
    const url = meta.resolve(specifier);
    const exists = url.startsWith("node:")
      ? isBuiltin(url)
      : !url.startsWith("file:") || existsSync(fileURLToPath(url.replace(/[?#].*$/, "")));
    return exists ? undefined : `Cannot find module '${specifier}'.`;
  } catch (error) {
    return (error as Error).message;
  }
}

function notRun(cell: Cell, need: Position, ename: string, evalue: string): Outcome {
  const { label, source, maps } = cell;
  // Skip the first source map, because the position refers to the compiled code from before the REPL rewrite.
  const position = scripts.positionIn({ label, source, maps: maps.slice(1) }, need);
  const location = `${label}:${position.line}:${position.column}`;
  const traceback = [
    codeFrame(source, position),
    `${ename}: ${evalue}\n    at ${location}`,
    "The cell was not run.",
  ];
  return { kind: "error", error: { ename, evalue, traceback }, isRefused: true };
}
