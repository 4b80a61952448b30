// A thread that runs nothing but a user's model can watch everything that a step may not use. A notebook cannot, because its globals
// include the user's own variables.
import { isBuiltin, registerHooks, syncBuiltinESMExports } from "node:module";
import process from "node:process";
import {
  allowedModules,
  globalsBeyondAllowed,
  membersBeyond,
  unlistedUse,
  watchReading,
  watchSurroundings,
  type Members,
} from "../../engine/check/index.ts";

/** The globals whose functions are watched instead, because a file may take them out when it loads. */
const namespaces = ["process", "performance", "crypto"];

/**
 * Call this before the model's file loads. It is never undone, because the file may keep a function and call it later.
 * @param isUsersFile whether the modules that a file imports are to be watched.
 */
export function watchThisThread(isUsersFile: (url: string) => boolean): void {
  watchSurroundings();
  const watched = new Set<string>();
  const watchModule = (name: string): void => {
    if (watched.has(name)) return;
    watched.add(name);
    watchFunctions(process.getBuiltinModule(`node:${name}`)!, allowedModules[name] ?? [], `node:${name} `);
    syncBuiltinESMExports();
  };
  // The packages that a file imports may use these too.
  for (const name of ["process", "crypto"]) watchModule(name);
  watchFunctions(Object.getPrototypeOf(performance) as object, [], "performance.");
  watchFunctions(Object.getPrototypeOf(crypto) as object, [], "crypto.");
  for (const name of globalsBeyondAllowed(globalThis)) if (!namespaces.includes(name)) watchReading(name);
  registerHooks({
    resolve(specifier, context, nextResolve) {
      if (isBuiltin(specifier) && isUsersFile(context.parentURL ?? ""))
        watchModule(specifier.replace(/^node:/, ""));
      return nextResolve(specifier, context);
    },
  });
}

function watchFunctions(owner: object, allowed: Members, prefix: string): void {
  const functions = membersBeyond(allowed, owner).filter((key) => {
    const { get, value } = Object.getOwnPropertyDescriptor(owner, key) as { get?: unknown; value?: unknown };
    return typeof (get ?? value) === "function";
  });
  watchSurroundings(functions.map((key) => ({ owner, key, name: prefix + key, impurity: unlistedUse })));
}
