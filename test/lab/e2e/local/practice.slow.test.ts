import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { markdownCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { serializeNotebook, type Cell } from "../../../../src/kernel/ipynb/index.ts";
import { type LessonOnPage, focusIn } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const code = (id: string, source: string, metadata: Cell["metadata"] = {}): Cell => ({
  cell_type: "code",
  id,
  metadata,
  source,
  outputs: [],
  execution_count: null,
});

const lessonText = notebookOf(
  markdownCell("# Practice"),
  code("mend", "function mayAccept(promised: unknown, ballot: unknown) {\n  return true;\n}"),
  code("draw", "console.log('drawn')", { jupyter: { source_hidden: true } }),
  code(
    "check",
    'import { show } from "paxoslab/figures";\nimport { check } from "paxoslab/study";\nshow(await check("acceptor", { mayAccept }));',
  ),
  code("short", "console.log('a result')"),
  code("tall", "// a line\n".repeat(30)),
);

describeLab("practice in a lesson", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    await writeFile(join(visit.folder, "12-notes-on-trial.ipynb"), serializeNotebook(lessonText));
    lesson = await visit.openLesson("12b-notes-on-systems#practice");
  });

  test("a lesson's former URL redirects to the current one", () => {
    expect(lesson.page.url()).toBe(visit.address("/lessons/12-notes-on-trial#practice"));
  });

  test("supporting code is folded, runs while folded, and unfolds for editing", async () => {
    await lesson.editor("mend").press("Shift+Enter");
    await lesson.page.locator('[data-cell="draw"]:focus').waitFor();
    expect(await lesson.editor("draw").count()).toBe(0);
    await lesson.press("Control+Enter");
    await lesson.output("draw").getByText("drawn").waitFor();
    await lesson.cell("draw").press("Enter");
    await focusIn(lesson.editor("draw"));
    await lesson.cell("draw").getByText("Supporting code").click();
    await lesson.editor("draw").waitFor({ state: "detached" });
  });

  test("a result stays in sight when a tall cell follows", async () => {
    await lesson.page.setViewportSize({ width: 1280, height: 500 });
    await lesson.editor("short").press("Shift+Enter");
    await focusIn(lesson.editor("tall"));
    const result = lesson.output("short").getByText("a result");
    await result.waitFor();
    const { y } = (await result.boundingBox())!;
    expect(y).toBeGreaterThan(100);
    expect(y).toBeLessThan(480);
  });

  test("a check cell judges the learner's function and links to the exercise once it is right", async () => {
    await lesson.run("check");
    const output = lesson.output("check");
    await output.getByText("Not yet: mayAccept(3:3, 2:4) must be false.").waitFor();
    expect(await output.getByRole("link").count()).toBe(0);
    await lesson.type(
      "mend",
      "const mayAccept = (p, b) => !p || (b.round - p.round || b.node - p.node) >= 0;",
    );
    await lesson.run("mend");
    await lesson.run("check");
    await output.getByRole("link", { name: "The acceptor" }).click();
    await lesson.page.getByRole("heading", { name: "The acceptor" }).waitFor();
  });
});
