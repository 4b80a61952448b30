import { registerHooks } from "node:module";
import { isOwnSpecifier, missingEntryPoint } from "../../text/index.ts";

let areInstalled = false;

/**
 * Installs module hooks that let this thread import users' TypeScript files from any folder. Such a file can import
 * `paxoslab/...` even where the package is not installed, and it is loaded as an ES module even if the nearest
 * package.json says otherwise, as the one created by `npm init` does. Idempotent.
 */
export function setImportRules(): void {
  if (areInstalled) return;
  areInstalled = true;
  registerHooks({
    load: (url, context, next) => {
      const isUserFile = /(?<!\.[cm])\.ts(?:\?.*)?$/.test(url) && !url.includes("/node_modules/");
      return next(url, isUserFile ? { ...context, format: "module-typescript" } : context);
    },
    resolve(specifier, context, next) {
      if (!isOwnSpecifier(specifier)) return next(specifier, context);
      try {
        return next(specifier, { ...context, parentURL: import.meta.url });
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        if (code !== "ERR_PACKAGE_PATH_NOT_EXPORTED") throw error;
        throw Object.assign(new Error(missingEntryPoint(specifier), { cause: error }), { code });
      }
    },
  });
}
