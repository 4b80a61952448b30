import { relative } from "node:path";
import type { TestProject } from "vitest/node";
import { allParts, build, type PartName } from "../../dev/build.ts";
import { root } from "../../dev/places.ts";

/** What tests use of `dist`, by their path. The first line that fits counts. The page takes longest by far. */
const needs: readonly (readonly [RegExp, readonly PartName[]])[] = [
  [/^test\/cli\/e2e\/package\/kernel/, ["programs"]],
  [
    /^test\/(?:cli\/e2e\/package|jupyter\/e2e\/jupyterlab|(?:lab|site|workshop|released|dev)\/e2e)\b/,
    allParts,
  ],
  [/\/e2e\//, ["programs", "player", "exercises"]],
  [/\.(?:slow|campaign)\.test\.ts$/, ["programs", "player", "exercises"]],
  [/./, ["exercises"]],
];

/** Vitest runs this once before the tests of a project, so that none of them starts an old build. */
export default async function setup({ name, vitest }: TestProject): Promise<void> {
  const wanted = vitest.state.getPaths().flatMap((path) => {
    const file = relative(root, path).replaceAll("\\", "/");
    return needs.find(([pattern]) => pattern.test(file))![1];
  });
  await build([...new Set<PartName>(name === "catalogue" ? ["programs", ...wanted] : wanted)]);
}
