import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { EarlierCopy, Lesson, LessonCell, SaveReply } from "../../../src/lab/host/lessons.ts";
import { serverOfSuite } from "./server-for-tests.ts";

const server = serverOfSuite({ resets: true });

const { lesson } = server;

async function save(revision: string | null, cells: readonly LessonCell[]): Promise<SaveReply> {
  const answer = await server.save(revision, cells);
  expect(answer.statusCode).toBe(200);
  return answer.json<SaveReply>();
}

interface StoredCell {
  id: string;
  cell_type: string;
  source: string | string[];
}

/** The next version of the course: the lesson with other cells. */
async function nextVersion(
  edit: (cells: StoredCell[]) => StoredCell[],
  settings: { readonly resultsAfterRun?: true } = {},
): Promise<void> {
  const path = server.path("00-first-steps.ipynb");
  const notebook = JSON.parse(await readFile(path, "utf8")) as { cells: StoredCell[]; metadata: object };
  const metadata = { ...notebook.metadata, paxoslab: settings };
  await writeFile(path, JSON.stringify({ ...notebook, metadata, cells: edit(notebook.cells) }));
}

const withFields = <Cell extends { id: string }>(
  cells: readonly Cell[],
  id: string,
  fields: object,
): Cell[] => cells.map((cell) => (cell.id === id ? { ...cell, ...fields } : cell));

const withText = (id: string, source: string) => (cells: StoredCell[]) => withFields(cells, id, { source });

/** The learner changes a cell of the lesson as it came. */
const change = async (id: string, fields: object): Promise<SaveReply> =>
  save(null, withFields((await lesson()).cells, id, fields));

const cellIn = ({ cells }: Lesson, id: string) => cells.find((cell) => cell.id === id);

const run = { requestId: "r", finished: true, elapsedMs: 3 };

test("a lesson update replaces an unedited cell and marks its output as outdated", async () => {
  await change("sum", { run });
  const source = `${cellIn(await lesson(), "sum")!.source} // revised`;
  await nextVersion(withText("sum", source));
  expect(cellIn(await lesson(), "sum")).toMatchObject({ source, run: { ...run, isOutdated: true } });
});

test("a lesson update that adds outputs leaves the working copy unchanged and serves them separately", async () => {
  const { revision } = await change("sum", { run });
  const copied = await lesson();
  const outputs = [{ output_type: "stream", name: "stdout", text: "shipped" }];
  await nextVersion(
    (cells) =>
      cells.map((cell) => (cell.cell_type === "code" ? { ...cell, execution_count: 1, outputs } : cell)),
    { resultsAfterRun: true },
  );
  expect(await lesson()).toEqual(copied);
  expect(copied).toMatchObject({ revision, lessonChanged: false });
  await server.ask("POST", "lessons/00-first-steps/reset");
  expect(JSON.stringify(await lesson())).not.toContain("shipped");
  expect(await server.get("lessons/00-first-steps/outputs")).toMatchObject({ sum: outputs });
});

test("a lesson update keeps the answer and read status of a reworded cell, but not of another with its id", async () => {
  const answered = { answer: { choice: "two", isSettled: true }, isRead: true } as const;
  await change("stop", answered);
  const source = `${cellIn(await lesson(), "stop")!.source} More.`;
  await nextVersion(withText("stop", source));
  expect(cellIn(await lesson(), "stop")).toMatchObject({ source, ...answered });
  await nextVersion(withText("stop", "## Leases"));
  expect(cellIn(await lesson(), "stop")).toEqual({ kind: "markdown", id: "stop", source: "## Leases" });
});

test("a lesson update keeps a cell that only the learner changed", async () => {
  await change("sum", { source: "const wards = ['mine'];" });
  expect((await lesson()).lessonChanged).toBe(false);
  await nextVersion(withText("intro", "# Another title"));
  const updated = await lesson();
  expect(updated.lessonChanged).toBe(true);
  expect(cellIn(updated, "sum")).toMatchObject({ source: "const wards = ['mine'];" });
  expect(cellIn(updated, "intro")).toMatchObject({ source: "# Another title" });
});

test("a lesson update replaces a cell that both sides changed, keeps the learner's below it, and links to it", async () => {
  await change("sum", { source: "'mine'" });
  await nextVersion(withText("sum", "2 + 2"));
  const updated = await lesson();
  const index = updated.cells.findIndex(({ id }) => id === "sum");
  const both = [
    { kind: "code", source: "2 + 2" },
    { kind: "raw", source: "'mine'" },
  ];
  expect(updated.cells.slice(index, index + 2)).toMatchObject(both);
  expect(updated.changes!.flatMap(({ links }) => links)).toMatchObject([{ cell: "sum" }, { copy: "latest" }]);
  expect(updated.news).toContain("now have the course’s version");

  const { revision, backup } = await save(updated.revision, updated.cells);
  expect(await readFile(backup ?? "", "utf8")).toContain("'mine'");
  const later = await lesson();
  expect(later).toMatchObject({ revision, lessonChanged: false });
  expect(later.cells.slice(index, index + 2)).toMatchObject(both);
});

test("the answer to a question that is gone is in the copy that the notice links to, before and after the save", async () => {
  const answer = { choice: "two", isSettled: true };
  await change("stop", { answer });
  await nextVersion((cells) => cells.filter(({ id }) => id !== "stop"));
  const updated = await lesson();
  expect(updated.changes![0]!.links).toMatchObject([{ copy: "latest", cell: "stop" }]);
  const earlier = async (name: string) => server.get<EarlierCopy>(`lessons/00-first-steps/backups/${name}`);
  const withAnswer = expect.arrayContaining([expect.objectContaining({ id: "stop", answer })]);
  expect((await earlier("latest")).cells).toEqual(withAnswer);
  await save(updated.revision, updated.cells);
  const { name, names, cells } = await earlier("latest");
  expect([names, cells]).toEqual([[name], withAnswer]);
  expect((await earlier(name)).cells).toEqual(cells);
  expect(await earlier(encodeURIComponent("../00-first-steps"))).toBeNull();
});

test("a lesson update that reorders cells keeps each added cell after its predecessor", async () => {
  const { cells } = await lesson();
  const own: LessonCell = { kind: "markdown", id: "learner-1", source: "My note." };
  await save(
    null,
    cells.flatMap((cell) => (cell.id === "sum" ? [cell, own] : [cell])),
  );
  await nextVersion((before) => [
    ...before.filter(({ id }) => id !== cells.at(-1)?.id).reverse(),
    { ...before[0]!, id: "added", source: "An added text." },
  ]);
  const before = cells.slice(0, -1).map(({ id }) => id);
  const expected = [...before.reverse(), "added"].flatMap((id) => (id === "sum" ? [id, "learner-1"] : [id]));
  expect((await lesson()).cells.map(({ id }) => id)).toEqual(expected);
});

test("a lesson update keeps a removed cell if the learner edited it", async () => {
  await change("sum", { source: "'mine'" });
  await nextVersion((before) => before.filter(({ id }) => id !== "sum"));
  expect((await lesson()).cells.at(-1)).toMatchObject({ id: "learner-sum", source: "'mine'" });
});
