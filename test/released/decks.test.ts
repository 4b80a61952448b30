import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, it } from "vitest";
import { courseDeck } from "../lab/shared/deck/course-decks.ts";
import { folderOfTest } from "../support/folders.ts";
import { globIn } from "../support/glob.ts";
import { unpackSamples } from "./samples.ts";

it.each(["f2ae0208"])("a copy of each written deck of %s has all its slides and figures", async (release) => {
  const folder = folderOfTest();
  await unpackSamples(release, folder);
  const files = globIn(folder, "slides/*.md");
  expect(files).toHaveLength(7);
  for (const file of files) {
    const { slides } = await courseDeck(basename(file, ".md"), file);
    const parts = slides.flatMap(({ content }) => (content.kind === "written" ? [content.parts] : []));
    expect(parts, file).toHaveLength(readFileSync(file, "utf8").match(/^#+ /gm)!.length);
    expect(
      parts.flat().filter(({ kind }) => kind === "problem"),
      file,
    ).toEqual([]);
  }
});
