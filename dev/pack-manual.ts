/**
 * The manual links to sources and tests that the package does not contain. `prepack` replaces each such link with the file's
 * path, and `postpack` restores the pages.
 */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { packageFiles } from "../src/grader/commands/grade/pack.ts";
import { rewriteLinks } from "../src/jupyter/commands/jupyter/manual-links.ts";

/** Rewrites the relative links of a page whose targets are not among the packed files and their folders. */
export function withoutDeadLinks(page: string, text: string, packed: readonly string[]): string {
  const isPacked = (path: string): boolean =>
    packed.some((file) => file === path || file.startsWith(`${path}/`));
  return rewriteLinks(page, text, (path) =>
    isPacked(path) ? posix.relative(posix.dirname(page), path) || "." : null,
  );
}

if (import.meta.main) {
  const root = join(import.meta.dirname, "..");
  const originals = join(root, "node_modules/.cache/manual");
  // The originals are still there if npm was stopped before it reached `postpack`.
  if (existsSync(originals)) {
    cpSync(originals, root, { recursive: true });
    rmSync(originals, { recursive: true });
  }
  if (process.env["npm_lifecycle_event"] === "prepack") {
    const packed = packageFiles(root);
    for (const page of packed.filter(
      (file) => /^(?:docs\/|src\/|[A-Z]+\.md$)/.test(file) && file.endsWith(".md"),
    )) {
      cpSync(join(root, page), join(originals, page));
      writeFileSync(join(root, page), withoutDeadLinks(page, readFileSync(join(root, page), "utf8"), packed));
    }
  }
}
