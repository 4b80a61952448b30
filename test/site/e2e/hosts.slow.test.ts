import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { whyNoBrowser } from "../../support/browser.ts";
import { LabVisit, type LessonOnPage } from "../../lab/e2e/local/lab-page.ts";
import { SiteVisit } from "./site-visit.ts";
import { needs } from "../../support/needs.ts";

interface Visit {
  openLesson(slug: string): Promise<LessonOnPage>;
  end(): Promise<void>;
}

const hosts: readonly (readonly [string, () => Promise<Visit>])[] = [
  ["the lab", async () => new LabVisit().begin()],
  ["the static site", async () => SiteVisit.begin(join(import.meta.dirname, "../../lab/e2e/local/fixtures"))],
];

/** What the page relies on, wherever it runs. */
describe.each(hosts)("the web UI on %s", needs(whyNoBrowser), (_, begin) => {
  let visit: Visit;
  let lesson: LessonOnPage;

  beforeAll(async () => {
    visit = await begin();
    lesson = await visit.openLesson("00-first-steps");
  });

  afterAll(async () => visit.end());

  const shown = async (code: string): Promise<string> => {
    await lesson.type("sum", code);
    await lesson.run("sum");
    // A cell that shows nothing has no outputs to wait for.
    return (await lesson.output("sum").allTextContents()).join("");
  };

  test("prints in order, and shows the last value", async () => {
    const code = `console.log("one"); console.error("two"); display("three"); console.log("four %d", 4); 5`;
    expect(await shown(code)).toBe("one\ntwo\n'three'four 4\n5");
  });

  test("a cell may redeclare a name, and earlier functions see the new value", async () => {
    await shown("const wards: number = 3; function half() { return wards / 2 } class Ward {}");
    expect(await shown("const wards = 8; half()")).toBe("4");
    expect(await shown("class Ward { name = 'Kurla' }; new Ward()")).toBe("Ward { name: 'Kurla' }");
  });

  test("supports top-level await and imports from paxoslab", async () => {
    const code = `import { majority, type NodeId } from "paxoslab/core";
const all: NodeId[] = await Promise.resolve([0, 1, 2]);
majority(all).name`;
    expect(await shown(code)).toBe("'majority, 2 of 3'");
  });

  test("an error names the cell, the line and the column", async () => {
    const error = await shown("const rain = (x: number): number => {\n  return x + missing;\n};\nrain(1)");
    expect(error).toContain("missing is not defined");
    expect(error).toMatch(/rain.*In \[\d+\]:2:14/);
    expect(error).toMatch(/\b2 {2}return x \+ missing;/);
  });

  test("rejects assignment to a constant", async () => {
    expect(await shown("const fixed = 1; fixed = 2;")).toContain("Assignment to constant variable.");
  });

  test("stops an endless loop, and the next cell has the variables", async () => {
    await shown("const kept = { ward: 'Andheri' };");
    await lesson.type("forever", "console.log('spinning');\nwhile (true) {}");
    await lesson.editor("forever").press("Control+Enter");
    await lesson.output("forever").getByText("spinning").waitFor();
    await lesson.click("Interrupt");
    await lesson.output("forever").getByText("interrupted").first().waitFor();
    await lesson.kernelIs("idle");
    expect(await shown("kept.ward")).toBe("'Andheri'");
  });

  test("keeps a cell's output across a reload", async () => {
    await shown("'after the reload'");
    await lesson.isSaved();
    await lesson.page.reload();
    await lesson.kernelIs("idle");
    expect(await lesson.output("sum").textContent()).toBe("'after the reload'");
    // The lab's kernel has outlived the page.
    if (visit instanceof SiteVisit)
      await lesson.cell("sum").getByText("output from an earlier session").waitFor();
  });

  test("shows a saved edit in another tab", async () => {
    const other = await (visit instanceof LabVisit
      ? visit.openLessonInAnotherTab("00-first-steps")
      : visit.openLesson("00-first-steps"));
    await lesson.type("sum", "'typed in one tab'");
    await lesson.isSaved();
    await other.editor("sum").getByText("typed in one tab").waitFor();
    await other.page.close();
  });
});
