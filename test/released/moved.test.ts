import { cp, mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readNotebook, writeNotebook, type Cell, type Notebook } from "../../src/kernel/ipynb/index.ts";
import { Catalogue } from "../../src/lab/server/lessons/catalogue.ts";
import { lessonCells, ourMetadata } from "../../src/lab/shared/cells.ts";
import { WorkFolder } from "../../src/lab/server/storage/folder.ts";
import { WorkingCopies } from "../../src/lab/shared/working-copies.ts";

/**
 * Copies as released versions of the lab have stored them: lesson 07 of the first release, with a run, code and a cell of
 * the learner's, and lesson 12b of December 2026, with answers.
 */
const stored = fileURLToPath(new URL("stored/copies", import.meta.url));

let folder = "";
let copies: WorkingCopies;
let catalogue: Catalogue;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "moved-"));
  await cp(stored, join(folder, "work"), { recursive: true });
  await mkdir(join(folder, "lessons"));
  catalogue = new Catalogue(join(folder, "lessons"));
  copies = new WorkingCopies(new WorkFolder(join(folder, "work")), catalogue);
});
afterEach(async () => rm(folder, { recursive: true }));

const textCell = (id: string, source: string): Cell => ({ cell_type: "markdown", id, metadata: {}, source });

async function writeLesson(slug: string, cells: readonly Cell[], from?: readonly string[]): Promise<void> {
  const notebook: Notebook = {
    nbformat: 4,
    nbformat_minor: 5,
    metadata: from ? { paxoslab: { from } } : {},
    cells,
  };
  await writeNotebook(join(folder, "lessons", `${slug}.ipynb`), notebook);
}

/** Cells of a released lesson as the course had them. */
async function released(slug: string, ...ids: readonly string[]): Promise<readonly Cell[]> {
  const { cells } = await readNotebook(join(stored, `${slug}.ipynb`));
  return ids.map((id) => {
    const cell = cells.find((one) => one.id === id)!;
    const { question } = ourMetadata(cell.metadata);
    const source = cell.source.replace(/\n(?:\/\/ my|\nMy note).*$/, "");
    const metadata = question === undefined ? {} : { paxoslab: { question } };
    if (cell.cell_type !== "code") return { ...cell, source, metadata };
    return { ...cell, source, metadata, outputs: [], execution_count: null };
  });
}

async function open(name: string) {
  const lesson = await catalogue.read(name);
  const copy = await copies.open(lesson);
  const cells = copy && lessonCells(copy.notebook);
  const cell = (id: string) => cells?.find((one) => one.id === id);
  return { lesson, copy, cells: cells ?? [], cell };
}

/** As the page does when it has opened a lesson of which the course has a new version. */
async function openAndSave(name: string): Promise<void> {
  const { lesson, copy, cells } = await open(name);
  await copies.save(lesson, copy?.revision ?? null, cells);
}

const old = "07-membership-and-reads";

describe("the learner's work in a section that has moved to another lesson", () => {
  beforeEach(async () => {
    await writeLesson(old, [textCell("title", "# Members"), ...(await released(old, "calm", "calm-run"))]);
    const [said, ...code] = await released(old, "no-lease", "no-lease-run", "lease-code");
    const moved = [{ ...said!, source: `${said!.source} And more.` }, ...code];
    await writeLesson("07b-reads", [textCell("title", "# Reads"), ...moved], [old]);
  });

  const expectMoved = async (): Promise<void> => {
    const { cell, cells } = await open("07b-reads");
    expect(cell("title")).toEqual({ kind: "markdown", id: "title", source: "# Reads" });
    expect(cell("no-lease-run")).toMatchObject({
      run: { finished: true },
      outputs: [{ text: "two answers\n" }],
    });
    expect(cell("lease-code")!.source).toContain("// my lease");
    expect(cells.map(({ source }) => source).join("\n")).toMatch(/my lease[^]*my trial/);
  };

  it("is migrated on opening, without writing to disk", async () => {
    await expectMoved();
    expect(await new WorkFolder(join(folder, "work")).read("07b-reads")).toBeNull();
  });

  it("is migrated even if the old lesson was opened and saved first", async () => {
    await openAndSave(old);
    await openAndSave(old);
    const { cells } = await open(old);
    const text = cells.map(({ source }) => source).join("\n");
    expect(text).toContain("My note on calm");
    expect(text).not.toMatch(/my lease|my trial/);
    await expectMoved();
  });

  it("is not duplicated if the new lesson has changed an edited cell, and is opened first", async () => {
    const [code] = await released(old, "lease-code");
    await writeLesson("07b-reads", [{ ...code!, source: `${code!.source}\n// revised` }], [old]);
    await openAndSave("07b-reads");
    const withEdit = async (name: string) =>
      (await open(name)).cells.filter(({ source }) => source.includes("my lease"));
    expect([await withEdit("07b-reads"), await withEdit(old)]).toMatchObject([[{ kind: "raw" }], []]);
  });

  it("returns to the old lesson, once, if its section is gone before the new lesson has been opened", async () => {
    await openAndSave(old);
    await writeLesson("07b-reads", [textCell("title", "# Reads")], [old]);
    for (const title of ["# Members, rewritten", "# Members, rewritten again"]) {
      await writeLesson(old, [textCell("title", title)]);
      await openAndSave(old);
      const { cells } = await open(old);
      expect(cells.filter(({ source }) => /my lease|my trial/.test(source))).toHaveLength(2);
    }
  });

  it("is migrated even if the old lesson was reset", async () => {
    const { copy, backup } = await copies.reset(await catalogue.read(old));
    expect(backup).toContain(old);
    expect(copy!.notebook.cells.map(({ id }) => id)).toEqual(["title", "calm", "calm-run"]);
    await expectMoved();
  });

  it("is migrated only once, so deleted or reset cells do not return", async () => {
    await openAndSave("07b-reads");
    const { lesson, copy, cells } = await open("07b-reads");
    await copies.save(
      lesson,
      copy!.revision,
      cells.filter(({ id }) => id !== "lease-code"),
    );
    expect((await open("07b-reads")).cell("lease-code")).toBeUndefined();
    const afresh = await copies.reset(lesson);
    expect(afresh.copy!.revision).toBe((await open("07b-reads")).copy!.revision);
    const again = await open("07b-reads");
    expect(again.cell("lease-code")!.source).not.toContain("my lease");
    expect(again.cell("no-lease-run")).toMatchObject({ run: null, outputs: [] });
  });
});

describe("a lesson that has been merged into another", () => {
  const gone = "12b-notes-on-systems";
  beforeEach(async () => {
    const [fast, trial, batch] = await released(gone, "ask-fast", "fast-trial", "ask-batch");
    const asksOther = { ...batch!, source: batch!.source.replaceAll(/^- /gm, "- perhaps: ") };
    const own = [
      textCell("title", "# One trial"),
      textCell("practice", "## In practice\n\nAsk who loses what."),
    ];
    await writeLesson("12-notes-on-trial", [own[0]!, fast!, trial!, asksOther, own[1]!]);
  });

  it("opens by its old name, with the answers that still apply", async () => {
    const { lesson, cell } = await open(gone);
    expect(lesson.slug).toBe("12-notes-on-trial");
    expect(cell("ask-fast")).toMatchObject({ answer: { isSettled: true } });
    expect(cell("fast-trial")).toMatchObject({ run: { finished: true } });
    expect(cell("ask-batch")).not.toHaveProperty("answer");
    for (const id of ["title", "practice"]) expect(cell(id)).not.toHaveProperty("isRead");
  });

  it("has the learner's cells migrated exactly once", async () => {
    const mine = async () => (await open(gone)).cells.filter(({ source }) => /my lock|My note/.test(source));
    expect(await mine()).toHaveLength(2);
    await openAndSave(gone);
    expect(await mine()).toHaveLength(2);
    const { lesson, copy, cells } = await open(gone);
    await copies.save(
      lesson,
      copy!.revision,
      cells.filter(({ source }) => !source.includes("My note")),
    );
    expect(await mine()).toHaveLength(1);
  });
});
