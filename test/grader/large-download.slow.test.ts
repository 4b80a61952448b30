import { expect, it } from "vitest";
import { findSubmissions, readParts } from "../../src/grader/index.ts";
import { folderOfTest } from "../support/folders.ts";
import { tar, writeFiles, zip } from "./fixtures.ts";

it.each([
  ["zip", zip],
  ["tar", tar],
])("in a %s download, the limit on files applies to each student", async (extension, pack) => {
  const clutter = Array.from(
    { length: 5_001 },
    (_, nth) => [`Asha Rao_1_assignsubmission_file/${nth}.txt`, ""] as const,
  );
  const files = { ...Object.fromEntries(clutter), "Bela Sen_2_assignsubmission_file/quorum.ts": "// Mine." };
  const folder = await writeFiles(folderOfTest(), { [`download.${extension}`]: await pack(files) });
  const { submissions } = await findSubmissions([folder], { slugs: ["quorum"] });
  expect(await Promise.all(submissions.map(({ parts }) => readParts(parts, ["quorum"])))).toMatchObject([
    [{ sentence: expect.stringContaining("more than 5000 files") }],
    [{ text: "// Mine." }],
  ]);
});
