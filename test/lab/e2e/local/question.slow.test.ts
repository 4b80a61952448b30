import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import type { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const question = `Five corporators vote, and two abstain. How many votes are a majority?

- two
- three

<details><summary>Answer</summary>

A majority of *all* is needed, whoever abstains.

Why not the others:

- Two are a majority only of those who voted.

</details>`;

const cells = [
  text("votes", "## Votes"),
  { ...text("majority", question), metadata: { paxoslab: { question: { right: 1 } } } },
  code("count", "Math.floor(5 / 2) + 1"),
  text("rain", "## Rain"),
  { ...code("drops", "'Not ' + 'yet'"), metadata: { paxoslab: { passMessage: "many drops" } } },
];

describeLab("questions and sections of a lesson", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    const notebook = { cells, metadata: {}, nbformat: 4, nbformat_minor: 5 };
    await writeFile(join(visit.folder, "02-votes.ipynb"), JSON.stringify(notebook));
    lesson = await visit.openLesson("02-votes");
  });

  const asked = () => lesson.cell("majority");
  const explanation = () => asked().getByText("whoever abstains");
  const section = (name: string) => lesson.page.locator(".contents a", { hasText: name });
  const focused = () => lesson.page.locator(":focus");

  test("a question can be answered and its explanation revealed by keyboard alone", async () => {
    await asked().getByRole("radio", { name: "two" }).focus();
    await lesson.press("Space");
    expect(await explanation().count()).toBe(0);
    await lesson.page.reload();
    await asked().getByRole("radio", { name: "two", checked: true }).focus();
    await lesson.press("Enter");
    await focused().getByText("Run the next cell").waitFor();
    expect(await explanation().count()).toBe(0);
    await section("Votes").getByText("not started").waitFor();
    await lesson.press("Enter");
    await focused().getByText("whoever abstains").waitFor();
    await focused().getByText("only of those who voted").waitFor();
    expect(await lesson.output("count").textContent()).toBe("3");
    await asked().getByRole("radio", { name: "two your answer" }).waitFor();
    await asked().getByRole("radio", { name: "three correct" }).waitFor();
    await section("Votes").getByText("done").waitFor();
  });

  test("the answer survives a reload", async () => {
    await lesson.isSaved();
    await lesson.page.reload();
    await explanation().waitFor();
    expect(await asked().getByRole("radio", { name: "two" }).isChecked()).toBe(true);
    await section("Votes").getByText("done").waitFor();
  });

  test("a section whose check fails says what remains, and so does the end of the lesson", async () => {
    await lesson.kernelIs("idle");
    await lesson.run("drops");
    await lesson.output("drops").getByText("Not yet").waitFor();
    await section("Rain").getByText("not started").waitFor();
    await section("Rain").getByText("pass 1 check").waitFor();
    const status = lesson.page.getByRole("region", { name: "1 section to go" });
    expect(await status.getByRole("link", { name: "Rain" }).getAttribute("href")).toBe("#cell:drops");
  });

  test("passing the check completes the lesson, which a later failure and a reload do not undo", async () => {
    await lesson.type("drops", "'many drops'");
    await lesson.run("drops");
    await lesson.page.getByText("You have completed this lesson").waitFor();
    await lesson.type("drops", "'none'");
    await lesson.run("drops");
    await lesson.output("drops").getByText("none").waitFor();
    await lesson.isSaved();
    await lesson.page.reload();
    await section("Rain").getByText("done").waitFor();
    await lesson.page.getByText("all done").waitFor();
  });
});

function text(id: string, source: string): object {
  return { cell_type: "markdown", id, source, metadata: {} };
}

function code(id: string, source: string): object {
  return { cell_type: "code", id, source, metadata: {}, execution_count: null, outputs: [] };
}
