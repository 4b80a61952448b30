/** Opens a copy of lesson 12 that was completed with release f1643c5e, and then updated and saved by 28cd3314. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { Catalogue } from "../../src/lab/server/lessons/catalogue.ts";
import { WorkFolder } from "../../src/lab/server/storage/folder.ts";
import { WorkingCopies } from "../../src/lab/shared/working-copies.ts";
import { folderOfTest } from "../support/folders.ts";
import { needs, whyNoHistory } from "../support/needs.ts";
import { writeReleased } from "./month/course.ts";
import { unpackSamples } from "./samples.ts";

const slug = "12-notes-on-trial";

describe("a lesson that release 28cd3314 has updated", needs(whyNoHistory("28cd3314")), () => {
  let folder: string;
  let store: WorkFolder;
  let course: Catalogue;
  beforeEach(async () => {
    folder = folderOfTest();
    await unpackSamples("28cd3314", folder);
    await writeReleased("28cd3314", join(folder, "course"));
    store = new WorkFolder(join(folder, "updated"));
    course = new Catalogue(join(folder, "course"));
  });

  it("keeps its completed sections", async () => {
    const { progress } = await new WorkingCopies(store, course).summary(await course.read(slug), []);
    expect(progress).toMatchObject({ sections: 10, sectionsDone: 9 });
  });

  it("does not repeat the errata that the learner has seen, although a backup still has the errors", async () => {
    const file = join(folder, "course", `${slug}.ipynb`);
    // Of the lesson's three errata, only the one with a new id is unseen.
    const next = readFileSync(file, "utf8")
      .replace("The obvious fix", "One fix")
      .replace('"lease-for-fencing"', '"new"');
    writeFileSync(file, next);
    const { errata } = await new WorkingCopies(store, course).calls.lesson(slug);
    expect(errata).toEqual([{ cell: "monitor-after", text: expect.stringContaining("lease") }]);
  });
});
