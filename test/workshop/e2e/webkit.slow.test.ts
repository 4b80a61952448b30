import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { root } from "../../../dev/places.ts";
import { licenceFiles } from "../../../src/lab/host/licence-files.ts";
import { startLab } from "../../../src/lab/server/index.ts";
import { startWorkshop } from "../../../src/workshop/index.ts";
import type { WebElement } from "selenium-webdriver";
import { doubleClickMs, wholeGame } from "../../lab/e2e/opening.ts";
import { buttonsFor, solutions } from "../../course/levels/solutions.ts";
import { needs } from "../../support/needs.ts";
import { writeSite } from "../../site/e2e/site-visit.ts";
import { StaticServer } from "../../site/e2e/static-server.ts";
import { WebKit, whyNoWebKit } from "./webkit.ts";

const lesson = "02-single-decree";
const cell = (id: string): string => `[data-cell="${id}"]`;

/** A lesson of cells that need more than WebKit has, or in which it differs from Chromium. */
const scratchCells = {
  note: "1 + 1",
  using: `const closed: string[] = [];
    const open = (name: string) => ({ [Symbol.dispose]: () => void closed.push(name) });
    using top = open("top");
    { using a = open("a"); await using b = { [Symbol.asyncDispose]: async () => void closed.push("b") }; }`,
  closed: "closed.join()",
  progress: `for (const step of progress([1, 2, 3])) if (step === 2) break;\n"left the loop"`,
  error: "function count(): number {\n  return missingName;\n}\ncount()",
};

describe("WebKit", needs(whyNoWebKit), () => {
  const cleanup = new AsyncDisposableStack();
  let folder: string;
  let notebooks: string;
  let browser: WebKit;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "paxoslab-in-webkit-"));
    cleanup.defer(() => rmSync(folder, { recursive: true }));
    notebooks = join(folder, "notebooks");
    mkdirSync(notebooks);
    copyFileSync(join(root, "notebooks", `${lesson}.ipynb`), join(notebooks, `${lesson}.ipynb`));
    const empty = { cell_type: "code", metadata: {}, outputs: [], execution_count: null };
    const cells = Object.entries(scratchCells).map(([id, source]) => ({ ...empty, id, source }));
    const scratch = { cells, metadata: {}, nbformat: 4, nbformat_minor: 5 };
    writeFileSync(join(notebooks, "scratch.ipynb"), JSON.stringify(scratch));
    browser = cleanup.adopt(await WebKit.launch(), async (one) => one.close());
  });

  afterAll(async () => cleanup.disposeAsync());

  async function run(id: string): Promise<void> {
    await browser.scrollTo(cell(id));
    await browser.click(`${cell(id)} .run`);
    await browser.find(`${cell(id)}[data-run="finished"]`);
  }

  /** Runs the cell of a game, plays it to an end, and finds the cell's result again after a reload. */
  async function playAndReload(address: string): Promise<void> {
    const game = "by-hand-witness";
    await browser.openLesson(address);
    await run(game);
    const player = `${cell(game)} >>> .player`;
    await browser.find(`${cell(game)} .of-course`);
    while (!(await browser.has(`${player} .ending`))) {
      await browser.click(
        `${player} :is(fieldset button, .bar button:nth-of-type(2)[aria-disabled="false"], .ending)`,
      );
    }
    await browser.find('.pill.save[data-state="saved"]');
    await browser.driver.navigate().refresh();
    await browser.find(".pill.kernel");
    await browser.scrollTo(cell(game));
    await browser.find(`${cell(game)}[data-run="finished"] .of-course`);
  }

  const solution = readFileSync(join(root, "solutions/acceptor/acceptor.ts"), "utf8");

  async function check(text: string): Promise<void> {
    await browser.paste(".solution", text);
    await browser.click(".exercise-page button", "Check");
  }

  async function passExercise(address: string): Promise<void> {
    await browser.driver.get(address);
    await check(solution);
    await browser.find(".tally strong.good");
  }

  async function expectLicencesInFooter(address: string): Promise<void> {
    await browser.driver.get(address);
    await browser.find(".colophon .work-file");
    for (const [file, content] of [
      [licenceFiles.own, "Apache License"],
      [licenceFiles.thirdParty, "SIL OPEN FONT LICENSE"],
    ]) {
      const link = await browser.find(`footer a[href$="${file}"]`);
      expect(await (await fetch((await link.getAttribute("href"))!)).text()).toContain(content);
    }
  }

  describe("a static site", () => {
    let address: string;

    beforeAll(async () => {
      writeSite(join(folder, "site"), notebooks);
      const server = await StaticServer.start(join(folder, "site"), "/paxos/");
      cleanup.defer(async () => server.stop());
      ({ address } = server);
    });

    test("links to the licences", async () => expectLicencesInFooter(address));

    test("has an opening game that can be won with the pointer", async () => {
      await browser.driver.get(address);
      for (const name of wholeGame) {
        const button = await browser.driver.wait(async () => {
          const buttons: [WebElement, string][] = await browser.driver.executeScript(
            `const root = document.querySelector(".level-place > div")?.shadowRoot;
            return [...(root?.querySelectorAll("button") ?? [])].map((button) => [button, button.textContent]);`,
          );
          return buttons.find(([, text]) =>
            typeof name === "string" ? text.includes(name) : name.test(text),
          )?.[0];
        }, 20_000);
        await button!.click();
        if (typeof name === "string") await browser.driver.sleep(doubleClickMs);
      }
      await browser.find(".levels >>> .stake", "invented Paxos");
    });

    test("has a level that can be won with the pointer", async () => {
      await browser.driver.get(`${address}#level-3`);
      // Only the fragment has changed, so the opening game and its stage remain until the page has followed it.
      await browser.find(".levels >>> .heading", "Level 3");
      const stage = await browser.find(".levels >>> .stage");
      for (const name of solutions[3]!.flatMap(buttonsFor)) {
        const items = await stage.findElements({ css: "button" });
        const names = await Promise.all(items.map(async (item) => item.getAttribute("title")));
        await items[names.findIndex((one) => name.test(one!))]!.click();
      }
      expect(await browser.textOf(".levels >>> .ending")).toContain("You broke it in 4 moves");
    });

    test("fits a level's stage to the paper under the print rules", async () => {
      await browser.driver.get(`${address}#level-9`);
      await browser.find(".levels >>> .heading", "Level 9");
      const stage = await browser.find(".levels >>> .stage");
      const shares: number[] = await browser.driver.executeScript(
        `const [stage] = arguments, root = stage.getRootNode();
        for (const rule of root.querySelector("style").sheet.cssRules)
          if (rule.media?.mediaText === "print") rule.media.mediaText = "all";
        return [356, 600, 680, 700, 720].map((width) => {
          root.host.style.width = width + "px";
          const box = stage.getBoundingClientRect();
          return box.height > 0 ? box.width / width : 0;
        });`,
        stage,
      );
      expect(shares.filter((share) => share < 0.7 || share > 1)).toEqual([]);
      await browser.driver.navigate().refresh();
    });

    test("runs a game and keeps it over a reload", async () => playAndReload(`${address}lessons/${lesson}/`));

    test("runs `using` and progress bars, and reports an error", async () => {
      await browser.openLesson(`${address}lessons/scratch/`);
      await browser.runAll();
      await browser.find('.code-cell[data-run="finished"] .error');
      expect(await browser.textOf(`${cell("closed")} .outputs`)).toContain("b,a,top");
      expect(await browser.textOf(`${cell("progress")} .outputs`)).toContain("left the loop");
      const error = await browser.textOf(`${cell("error")} .error`);
      expect(error).toMatch(/ReferenceError.*missingName/);
      expect(error).not.toContain("/assets/");
    });

    test("a page that is left while it saves neither blocks the next one nor loses text", async () => {
      for (const text of ["'first edit'", "'second edit'"]) {
        await browser.openLesson(`${address}lessons/scratch/`);
        await browser.driver.executeScript(stallSaves);
        await browser.paste(cell("note"), text);
        await browser.find("html[data-save-stalled]");
        await browser.openLesson(`${address}lessons/${lesson}/`);
      }
      await browser.openLesson(`${address}lessons/scratch/`);
      expect(await browser.textOf(`${cell("note")} .editor`)).toContain("'second edit'");
    });

    test("passes an exercise, and recognises a solution that changes its argument", async () => {
      await passExercise(`${address}exercises/acceptor/`);
      await check(solution.replace("const { promised, accepted }", "(state as any).promised = ballot; $&"));
      await browser.find(".tally ~ *", "in place");
    });
  });

  test("the lab runs a game, keeps it over a reload and passes an exercise", async () => {
    const lab = await startLab({ port: 0, notebooks, work: join(folder, "work") });
    cleanup.defer(async () => lab.close());
    await expectLicencesInFooter(lab.url);
    await playAndReload(new URL(`/lessons/${lesson}`, lab.url).href);
    await passExercise(new URL("/exercises/acceptor", lab.url).href);
  });

  test("a participant of a workshop joins and plays, and the instructor sees them", async () => {
    const options = { host: "127.0.0.1", port: 0, folder: join(folder, "room"), plan: undefined };
    const room = await startWorkshop(options);
    cleanup.defer(async () => room.close());
    await browser.driver.get(room.link);
    await (await browser.find('.join-page[open] input[name="name"]')).sendKeys("Asha");
    await browser.click('.join-page button[type="submit"]');
    await browser.find(".room-bar", "Asha");
    await expectLicencesInFooter(room.address);
    await playAndReload(`${room.address}lessons/${lesson}/`);
    await browser.driver.get(room.instructorAddress);
    await browser.find(".people", "Asha");
  });
});

/** Runs in the page. Holds every writing transaction open between its read and its write, which is usually a short moment. */
function stallSaves(): void {
  const begin = IDBDatabase.prototype.transaction;
  IDBDatabase.prototype.transaction = function (this: IDBDatabase, ...args: Parameters<typeof begin>) {
    const transaction = begin.apply(this, args);
    const stall = (event: Event): void => {
      event.stopPropagation();
      // A transaction stays open as long as it has a pending request.
      transaction.objectStore("files").count();
      document.documentElement.dataset["saveStalled"] = "";
    };
    if (transaction.mode === "readwrite") transaction.addEventListener("success", stall, { capture: true });
    return transaction;
  };
}
