import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { readNotebook, writeNotebook } from "../../../../src/kernel/ipynb/index.ts";
import { ownSpec } from "../../../../src/kernel/client/index.ts";
import { copyCourse } from "../../../../src/jupyter/commands/jupyter/copies.ts";
import { WorkFolder } from "../../../../src/lab/server/storage/folder.ts";
import { folderOfSuite } from "../../../support/folders.ts";
import { globIn } from "../../../support/glob.ts";

const work = folderOfSuite();
const [lessons, exercises] = [join(work, "notebooks"), join(work, "exercises")];
beforeAll(async () => copyCourse({ work, exercises, kernel: ownSpec() }));

test("a work file contains none of the copies until they are used", async () => {
  expect(await new WorkFolder(work).export()).toMatchObject({ count: 0, problems: [] });
});

test("every link in the copied lessons leads to a file in the work folder", async () => {
  const copies = await Promise.all(globIn(lessons, "*.ipynb").map(async (file) => readNotebook(file)));
  const prose = copies.flatMap(({ cells }) => cells.filter((cell) => cell.cell_type === "markdown"));
  const links = prose.flatMap(({ source }) => source.match(/(?<=\]\()(?!https?:|#)[^)#]+/g) ?? []);
  expect(links).toContain("../exercises/acceptor/README.md");
  expect(links.filter((link) => !existsSync(join(lessons, link)))).toEqual([]);
});

test("every link in the copied manual leads to a file in the work folder", () => {
  const targets = globIn(work, "reference/**/*.md").flatMap((page) => {
    const prose = readFileSync(page, "utf8").replaceAll(/^```[^]*?^```/gm, "");
    return (prose.match(/(?<=\]\()(?![a-z]+:|#)[^)#\s]+/g) ?? []).map((link) => join(page, "..", link));
  });
  expect(targets).toContain(join(lessons, "02-single-decree.ipynb"));
  expect(targets).toContain(join(exercises, "acceptor/README.md"));
  expect(targets.filter((target) => !existsSync(target))).toEqual([]);
});

test("a lesson copied for Jupyter has its figures, but no output that reveals an answer", async () => {
  const { cells } = await readNotebook(join(lessons, "01-bmc-meeting.ipynb"));
  const outputsOf = (cell: (typeof cells)[number]) => (cell.cell_type === "code" ? cell.outputs : []);
  const pictured = cells.filter((cell) =>
    outputsOf(cell).some((one) => "data" in one && one.data["image/png"]),
  );
  expect(pictured.map(({ id }) => id)).toEqual([
    "majority-run",
    "ask-again-run",
    "promise-sheet",
    "highest-ballot-sheet",
    "repaired-majority",
  ]);
  const paxos = await readNotebook(join(lessons, "02-single-decree.ipynb"));
  const answer = paxos.cells[paxos.cells.findIndex(({ id }) => id === "ask-scattered-votes") + 1]!;
  expect(answer).toMatchObject({ cell_type: "code", outputs: [] });
  expect(JSON.stringify(cells.map(outputsOf))).not.toContain("vnd.paxoslab");
});

test("switching the Jupyter kernel keeps edited lessons, solutions and damaged files", async () => {
  const [edited, damaged] = [join(lessons, "02-single-decree.ipynb"), join(lessons, "03-failures.ipynb")];
  const solution = join(exercises, "acceptor/acceptor.ts");
  const lesson = await readNotebook(edited);
  const cells = lesson.cells.slice(0, 3);
  await writeNotebook(edited, { ...lesson, cells });
  for (const file of [damaged, solution]) writeFileSync(file, "// mine");

  await copyCourse({
    work,
    exercises,
    kernel: { name: "tslab", displayName: "tslab", language: "typescript" },
  });

  const metadata = { kernelspec: { name: "tslab" } };
  expect(await readNotebook(edited)).toMatchObject({ cells, metadata });
  expect(await readNotebook(join(lessons, "00-welcome.ipynb"))).toMatchObject({ metadata });
  for (const file of [damaged, solution]) expect(readFileSync(file, "utf8")).toBe("// mine");
});
