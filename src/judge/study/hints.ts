import { join } from "node:path";
import { readText } from "../../platform/files/index.ts";
import { catalogued } from "../core/index.ts";
import { packageRoot } from "./package-root.ts";

export interface Hint {
  readonly title: string;
  readonly text: string;
}

/** The hints of an exercise's README, the gentlest first. */
export async function hintsOf(slug: string): Promise<readonly Hint[]> {
  const folder = catalogued(slug).packed?.folder ?? join(packageRoot, "exercises", slug);
  return hintsIn(await readText(join(folder, "README.md")));
}

export function hintsIn(markdown: string): readonly Hint[] {
  const folded = /<details><summary>(?<title>.*?)<\/summary>(?<text>.*?)<\/details>/gs;
  // A task may fold other passages too. Without the heading, as in some courses' own exercises, all count as hints.
  const section = markdown.slice(Math.max(0, markdown.search(/^## Hints$/m)));
  return [...section.matchAll(folded)].map(({ groups }) => ({
    title: groups!["title"]!.trim(),
    text: unfolded(groups!["text"]!.trim()),
  }));
}

/** Joins the lines of each paragraph, so that it can be wrapped at any width. Code blocks are left alone. */
function unfolded(markdown: string): string {
  const parts = markdown.split(/(```.*?```)/s);
  return parts
    .map((part) => (part.startsWith("```") ? part : part.replace(/(?<=\S)\n(?!\s|[-*>|#] |\d+\. )/g, " ")))
    .join("");
}
