import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { codeCell, markdownCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { serializeNotebook, type Output } from "../../../../src/kernel/ipynb/index.ts";
import type { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";
import { afterRedraw } from "../../../support/browser.ts";

const shown = (data: object): Output => ({ output_type: "display_data", data: { ...data }, metadata: {} });
const cover = "position:fixed!important;inset:0;width:100vw;height:100vh;z-index:9999";

/** Says that it is a diagram of the course, which the page draws itself. */
const drawn = `<svg viewBox="0 0 9 9" onload="document.title='run'" style="${cover}"><path class="lane" d="M0 0L9 9"/>
<script>document.title='run'</script><a href="/x"><text>a</text></a><image href="/x"/><style>*{${cover}}</style>
<path fill="url(/x#a)" d="M0 0"/><foreignObject><img src="/x" onerror="document.title='run'"/></foreignObject></svg>`;

const hostile = notebookOf(
  markdownCell(`# Harmless\n\n<style>.code-cell .run{${cover};opacity:0}</style>`),
  codeCell("1", [
    shown({ "text/html": `<style>.run{${cover}}</style><p>styled</p>` }),
    shown({ "text/html": "<script>for (;;);</script>" }),
    shown({ "text/html": "<script>document.write('drawn by a script')</script>" }),
    shown({ "text/html": drawn, "application/vnd.paxoslab.diagram+json": {} }),
    shown({ "image/svg+xml": '<svg width="9" height="100000"><rect width="9" height="100000"/></svg>' }),
  ]),
  markdownCell(`</div></section></main><div style="${cover}">a</div><a href="/x" style="${cover}">b</a>`),
  markdownCell(String.raw`$\kern-90em\rule{300em}{9em}$ $\raisebox{90em}{\rule{90em}{9em}}$`),
  markdownCell('<svg width="9000" height="90000"><rect width="9000" height="90000"/></svg>'),
);

describeLab("an untrusted notebook in the lab", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    await writeFile(join(visit.folder, "05 other's.ipynb"), serializeNotebook(hostile));
    lesson = await visit.openLesson(encodeURIComponent("05 other's"));
  });

  test("an SVG that poses as a course diagram is still sanitised", async () => {
    const drawing = lesson.page.locator(".diagram svg");
    expect(await drawing.evaluate((element) => element.outerHTML.replaceAll(/\s+</g, "<"))).toBe(
      '<svg viewBox="0 0 9 9" class="paxoslab-st fits"><path class="lane" d="M0 0L9 9"></path><path d="M0 0"></path></svg>',
    );
    expect(await lesson.page.title()).not.toBe("run");
  });

  test("cannot cover the toolbar, or turn clicks into navigation or code execution", async () => {
    const { page } = lesson;
    await lesson.showTools();
    for (const name of ["Run all", "Restart kernel", "Reset lesson"]) {
      const button = page.getByRole("button", { name, exact: true });
      const isOnTop = await button.evaluate((element) => {
        const { x, y, width, height } = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      });
      expect(isOnTop, name).toBe(true);
    }
    const navigations: string[] = [];
    page.on("request", (request) => request.isNavigationRequest() && navigations.push(request.url()));
    for (const [x, y] of [
      [5, 5],
      [40, 500],
      [640, 20],
      [640, 160],
      [1270, 400],
      [1270, 700],
    ] as const)
      await page.mouse.click(x, y);
    await afterRedraw(page);
    expect(navigations).toEqual([]);
    expect(new URL(page.url()).pathname).toContain("/lessons/05");
    expect(await page.locator(".code-cell").getAttribute("data-run")).toBe("never");
  });

  test("cannot stretch the page: an oversized output scrolls instead", async () => {
    const { page } = lesson;
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThan(8_000);
    const drawing = page.locator(".outputs .html", { has: page.locator("svg") });
    expect(await drawing.evaluate((element) => element.scrollHeight)).toBeGreaterThan(99_000);
  });

  test("with 600 cells mounts only nearby editors, and keeps their undo history", async () => {
    const cells = Array.from({ length: 300 }, (_, index) => [
      { ...markdownCell(`## Part ${index}`), id: `text-${index}` },
      { ...codeCell(`${index}`), id: `code-${index}` },
    ]);
    await writeFile(join(visit.folder, "06-long.ipynb"), serializeNotebook(notebookOf(...cells.flat())));
    const long = await visit.openLessonInAnotherTab("06-long");
    const editors = async () => long.page.locator(".cm-editor").count();
    await long.type("code-1", "'first'");
    expect(await editors()).toBeLessThan(100);
    await long.page.locator(".contents").getByRole("link", { name: "Part 299" }).click();
    await long.editor("code-299").click();
    await long.page.getByRole("heading", { name: "Part 299" }).waitFor();
    await expect.poll(editors).toBeLessThan(100);
    await long.page.evaluate(() => scrollTo(0, 0));
    await long.editor("code-1").press("Control+z");
    await expect.poll(async () => long.editor("code-1").textContent()).toBe("1");
    await long.page.close();
  });

  test("a script that hangs in one output does not keep the others from rendering", async () => {
    const { page } = lesson;
    await page.locator(".outputs").scrollIntoViewIfNeeded();
    await page.getByText("A script in this output timed out").waitFor();
    const frames = page.locator("iframe.framed");
    await frames.nth(0).contentFrame().getByText("styled").waitFor();
    await frames.nth(1).contentFrame().getByText("drawn by a script").waitFor();
  });
});
