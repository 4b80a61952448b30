import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { LessonOnPage } from "../../lab/e2e/local/lab-page.ts";
import { checkImportCompletion, checkTypeHover } from "../../lab/e2e/local/solution-editor.ts";
import { SiteVisit } from "./site-visit.ts";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";

describeInBrowser("cells on the static site", {}, () => {
  let visit: SiteVisit;
  let lesson: LessonOnPage;

  beforeAll(async () => {
    visit = await SiteVisit.begin(join(import.meta.dirname, "../../lab/e2e/local/fixtures"));
    lesson = await visit.openLesson("00-first-steps");
    await lesson.type("sum", `import { majority } from "paxoslab/core"; const few = majority([0, 1, 2]);`);
    await lesson.run("sum");
  });

  afterAll(async () => visit.end());

  test("underlines a type error, using the types of cells that have run", async () => {
    await lesson.type("fail", "const name: number = few.name;");
    const wrong = lesson.cell("fail").locator(".cm-lintRange-error");
    await wrong.waitFor();
    expect(await wrong.textContent()).toBe("name");
  });

  test("completes the members of a value", async () => {
    await lesson.write("fail", "few.isPh");
    await lesson.page.locator(".cm-completionLabel", { hasText: "isPhase1Quorum" }).waitFor();
    await lesson.editor("fail").press("Escape");
  });

  test("shows documentation on hover", async () => {
    await lesson.type("fail", "majority([0])");
    await lesson.cell("fail").getByText("majority").hover();
    await lesson.page
      .locator(".documentation")
      .getByText("any majority of the acceptors is a quorum")
      .waitFor();
  });

  test("a cell may declare or import every global of the worker, and only cells see it", async () => {
    const outputOf = async (source: string) => {
      await lesson.type("sum", source);
      await lesson.run("sum");
      return lesson.output("sum").innerText();
    };
    const listed = await outputOf(
      "const real = globalThis; console.log(Object.getOwnPropertyNames(real).join())",
    );
    const names = [...listed.trim().split(","), "addEventListener"].filter(
      (name) => !["eval", "real"].includes(name),
    );
    expect(names).toEqual(expect.arrayContaining(["Promise", "postMessage", "display"]));
    await outputOf(`const ${names.map((name) => `${name} = 1`).join()}; "declared"`);
    expect(await outputOf(`real.console.log(${names.join("+")})`)).toContain(String(names.length));
    await outputOf(
      `import { ${names.map((name) => `majority as ${name}`).join()} } from "paxoslab/core"; "imported"`,
    );
    const cell = `import "paxoslab/figures"; real.display([{ quorum: Set([0]).name }])`;
    expect(await outputOf(cell)).toMatch(/quorum[^]*majority/);
  });

  test("the editor of an exercise imports a helper, and shows the fields of a type", async () => {
    const page = await visit.open("exercises/leader/");
    await checkImportCompletion(page);
    await checkTypeHover(page);
  });
});
