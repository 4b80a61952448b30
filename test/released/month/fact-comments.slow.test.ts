import { mkdir, mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readNotebook, writeNotebook } from "../../../src/kernel/ipynb/index.ts";
import { Catalogue } from "../../../src/lab/server/lessons/catalogue.ts";
import { WorkFolder } from "../../../src/lab/server/storage/folder.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { emptyHistory, recordEvent } from "../../../src/lab/shared/review-history.ts";
import { reviewQuestions, planReview, studiedLesson } from "../../../src/lab/shared/recall.ts";
import { WorkingCopies } from "../../../src/lab/shared/working-copies.ts";
import { needs, whyNoHistory } from "../../support/needs.ts";
import { writeReleased } from "./course.ts";
import { study } from "./learner.ts";
import { lessonsIn } from "./outcome.ts";

/** The last release whose lessons had fact comments. */
const release = "01e32498";

// The update removes the comments and changes nothing else. What other changes do to a copy is the subject of month.slow.test.ts.
describe("when the released lessons lose their fact comments", needs(whyNoHistory(release)), () => {
  let folder = "";
  const [before, after] = [() => join(folder, "before"), () => join(folder, "after")];
  const copiesOf = (course: string, work: string) =>
    new WorkingCopies(new WorkFolder(work), new Catalogue(course));

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "fact-comments-"));
    await writeReleased(release, before());
    await mkdir(after());
    for (const name of await readdir(before())) {
      expect(await readFile(join(before(), name), "utf8")).toContain("<!-- fact:");
      const notebook = await readNotebook(join(before(), name));
      const cells = notebook.cells.map((cell) =>
        cell.cell_type === "markdown"
          ? { ...cell, source: cell.source.replaceAll(/<!-- fact:.*?-->/gs, "") }
          : cell,
      );
      await writeNotebook(join(after(), name), { ...notebook, cells });
    }
  });
  afterAll(async () => rm(folder, { recursive: true }));

  /** Each copy opens with the cells that it had, with no notice and no text to choose, and can be saved without a conflict. */
  async function expectCleanUpdate(work: string): Promise<void> {
    const copies = copiesOf(after(), work);
    for (const lesson of await lessonsIn(after())) {
      const cells = lessonCells(await readNotebook(join(work, `${lesson.slug}.ipynb`)));
      const copy = (await copies.open(lesson))!;
      expect(lessonCells(copy.notebook), lesson.slug).toEqual(cells);
      expect(copy.lessonChanged, lesson.slug).toBe(false);
      expect(copy.changes, lesson.slug).toBeUndefined();
      expect(await copies.save(lesson, copy.revision, cells)).toMatchObject({ kind: "saved", backup: null });
    }
  }

  it("an untouched copy is not disturbed", async () => {
    const work = join(folder, "untouched");
    const copies = copiesOf(before(), work);
    for (const lesson of await lessonsIn(before()))
      await copies.save(lesson, null, lessonCells(lesson.notebook));
    await expectCleanUpdate(work);
  });

  describe("a copy with notes, answers, and edited code and text", () => {
    const work = () => join(folder, "studied");
    beforeAll(async () => {
      await study(before(), work());
      const copies = copiesOf(before(), work());
      for (const lesson of await lessonsIn(before())) {
        const { notebook, revision } = (await copies.open(lesson))!;
        const cells = lessonCells(notebook).map((cell) =>
          cell.kind === "markdown" && cell.id.endsWith("-after")
            ? { ...cell, source: `${cell.source} I see!` }
            : cell,
        );
        await copies.save(lesson, revision, cells);
      }
    });

    it("keeps all of them", async () => {
      await expectCleanUpdate(work());
    });

    it("has the same questions due for recall", async () => {
      const answer = {
        kind: "answered",
        name: "01-bmc-meeting/ask-agree",
        isRight: true,
        day: "2026-03-01",
      } as const;
      const dueIn = async (course: string) => {
        const copies = copiesOf(course, work());
        const lessons = (await lessonsIn(course)).map(async (lesson) =>
          studiedLesson(lesson, reviewQuestions(lesson, new Map()), (await copies.open(lesson))!.notebook),
        );
        return planReview("2026-03-02", await Promise.all(lessons), recordEvent(emptyHistory, answer));
      };
      const due = await dueIn(before());
      expect(due.questions).not.toEqual([]);
      expect(await dueIn(after())).toEqual(due);
    });
  });
});
