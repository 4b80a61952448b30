import { existsSync } from "node:fs";
import { extname, join } from "node:path";
import { allowedImports, loadExercise } from "../../../judge/core/index.ts";
import { readText } from "../../../platform/files/index.ts";
import { packageRoot } from "../../../judge/study/package-root.ts";
import type { Importable } from "../../host/exercises.ts";

/**
 * The names that the editor offers to import into a solution: the values that the grader allows, and the types of those
 * modules and of the modules that the stub imports.
 */
export async function importableIn(slug: string, stub: string): Promise<readonly Importable[]> {
  const allowed = allowedImports((await loadExercise(slug)).port);
  const ofStub = Array.from(stub.matchAll(/\bfrom ["']([^"']+)["']/g), ([, module = ""]) => module);
  const found = new Map<string, Importable>();
  for (const module of new Set([...Object.keys(allowed), ...ofStub])) {
    for (const { name, isType, origin } of await exportsOf(module)) {
      // Some protocols re-export types of `paxoslab/core`, which are offered only once.
      const key = `${origin} ${name}`;
      if (!found.has(key) && (isType || allowed[module]?.includes(name)))
        found.set(key, { name, module, isType });
    }
  }
  return [...found.values()];
}

/** The names that an entry point lists. */
async function exportsOf(module: string) {
  const path = /^paxoslab\/([\w/-]+)$/.exec(module)?.[1];
  // The package ships only the declarations.
  const file = join(
    packageRoot,
    extname(import.meta.url) === ".ts" ? `src/api/${path}.ts` : `dist/api/${path}.d.ts`,
  );
  if (path === undefined || !existsSync(file)) return [];
  const text = (await readText(file)).replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, "");
  return [...text.matchAll(/export (type )?\{([^}]*)\} from "[./]*([^"]+)"/g)].flatMap(
    ([, allTypes, list = "", origin]) =>
      Array.from(list.matchAll(/(type )?(?:\w+ as )?(\w+)/g), ([, type, name = ""]) => ({
        name,
        isType: (allTypes ?? type) !== undefined,
        origin,
      })),
  );
}
