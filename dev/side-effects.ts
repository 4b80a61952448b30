import { relative } from "node:path";
import { isPure } from "./parts.ts";

const sources = `${import.meta.dirname}/../src`;

/** The pure code (except the matcher, which registers itself with Vitest), and the index files of `platform` and `kernel`. */
const hasNoSideEffects = (path: string): boolean =>
  /^api\/(?!vitest)|^(?:platform|kernel)\/.*\/(?:index|browser)\.ts$/.test(path) ||
  (isPure(path) && !path.startsWith("tools/vitest/"));

/**
 * Tells the bundlers which modules have no side effects when they are loaded, so that an import through an index file
 * costs only the modules that declare the imported names.
 */
export const treeshake = {
  moduleSideEffects: (id: string): false | undefined =>
    hasNoSideEffects(relative(sources, id).replaceAll("\\", "/")) ? false : undefined,
};
