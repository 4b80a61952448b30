import { join } from "node:path";
import { catalogue } from "../core/index.ts";
import { readText } from "../../platform/files/index.ts";
import { packageRoot } from "./package-root.ts";
import { isSolutionHidden } from "./reference-solutions.ts";

/**
 * The text to serve for a file of the package that a lesson links to. The protocols' sources solve most of the exercises, so
 * a course that hides any solution serves a notice in their place.
 */
export async function linkedSourceText(path: string, hiddenSolutions: readonly string[]): Promise<string> {
  const isWithheld =
    path.startsWith("src/") && catalogue.some(({ slug }) => isSolutionHidden(slug, hiddenSolutions));
  if (!isWithheld) return readText(join(packageRoot, path));
  return `${path} is not shown, because this course hides solutions that the protocols' sources would give away.\n`;
}
