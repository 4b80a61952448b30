import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { runNotebook, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { findKernelSpec } from "../../../src/kernel/client/index.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { findDependencies } from "../../../src/lab/shared/needed-cells.ts";
import { releases } from "./course.ts";
import { lessonsIn, monthWith, todaysLessons, update, withinLesson, type Copies } from "./outcome.ts";
import { needs, whyNoHistory } from "../../support/needs.ts";

/** Lessons of which the course has changed much since the first of these releases. */
const lessons = ["00-welcome", "03-failures", "05-multi-paxos"];

describe.each(lessons)(
  "a learner's copy of %s after the update",
  needs(whyNoHistory(releases[0])),
  (slug) => {
    let folder = "";
    let copies: Copies;
    beforeAll(async () => {
      folder = await mkdtemp(join(tmpdir(), "month-"));
      await monthWith(releases[0], folder);
      copies = await update(await lessonsIn(todaysLessons), join(folder, "work"));
    });
    afterAll(async () => rm(folder, { recursive: true }));

    it("runs without errors, except in cells that depend on a cell that the learner edited", async () => {
      const copy = copies.get(slug)!;
      const lesson = (await lessonsIn(todaysLessons)).find((one) => one.slug === slug)!;
      const tags = { tags: ["raises-exception"] };
      const cells = withinLesson(copy, lesson).map((cell) => ({
        ...cell,
        metadata: { ...cell.metadata, ...tags },
      }));
      const { notebook } = await runNotebook(
        { ...copy, cells },
        {
          kernel: await findKernelSpec("paxoslab"),
          cwd: todaysLessons,
        },
      );
      const texts = new Map(lessonCells(lesson.notebook).map(({ id, source }) => [id, source]));
      const isChanged = ({ id = "", source }: Notebook["cells"][number]): boolean =>
        texts.has(id) && texts.get(id) !== source;
      const code = notebook.cells.filter((cell) => cell.cell_type === "code");
      const failed = code.filter(({ outputs }) => outputs.some(({ output_type: type }) => type === "error"));
      const withoutCure = failed.filter((cell) => !findDependencies(code, cell).some(isChanged));
      expect(withoutCure.map(({ id }) => id)).toEqual([]);
    }, 600_000);
  },
);
