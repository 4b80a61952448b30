import { relative } from "node:path";

const sources = `${import.meta.dirname}/../src`;

/** The pure layers (except the matcher, which registers itself with Vitest), and the index files of `notebook`. */
const withoutSideEffects =
  /^(?:api|text|protocols|engine|course)\/(?!vitest)|^notebook\/.*\/(?:index|browser)\.ts$/;

/**
 * Tells the bundlers which modules have no side effects when they are loaded, so that an import through an index file
 * costs only the modules that declare the imported names.
 */
export const treeshake = {
  moduleSideEffects: (id: string): false | undefined =>
    withoutSideEffects.test(relative(sources, id).replaceAll("\\", "/")) ? false : undefined,
};
