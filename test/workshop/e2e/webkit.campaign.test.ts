import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { root } from "../../../dev/places.ts";
import { parseNotebook } from "../../../src/kernel/ipynb/index.ts";
import { needs } from "../../support/needs.ts";
import { writeSite } from "../../site/e2e/site-visit.ts";
import { StaticServer } from "../../site/e2e/static-server.ts";
import { hasEnded, readStored } from "../../site/e2e/stored-lesson.ts";
import { WebKit, whyNoWebKit } from "./webkit.ts";

const lessons = readdirSync(join(root, "notebooks"))
  .filter((name) => name.endsWith(".ipynb"))
  .map((name) => basename(name, ".ipynb"));
const timeout = 900_000;

describe("every lesson of the site runs to its end in WebKit", needs(whyNoWebKit), () => {
  const cleanup = new AsyncDisposableStack();
  let address: string;

  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), "paxoslab-in-webkit-"));
    cleanup.defer(() => rmSync(folder, { recursive: true }));
    writeSite(folder);
    const server = await StaticServer.start(folder, "/paxos/");
    cleanup.defer(async () => server.stop());
    ({ address } = server);
  });

  afterAll(async () => cleanup.disposeAsync());

  test.for(lessons)("%s", { timeout }, async (slug, { onTestFinished }) => {
    const browser = await WebKit.launch();
    onTestFinished(async () => browser.close());
    await browser.openLesson(`${address}lessons/${slug}/`);
    await browser.runAll();
    const ended = async () => {
      const text = await browser.driver.executeScript<string | null>(readStored, `lessons/${slug}.ipynb`);
      const notebook = text === null ? null : parseNotebook(text, slug);
      return notebook && hasEnded(notebook) ? notebook : null;
    };
    const { cells } = (await browser.driver.wait(ended, timeout, "The lesson does not end", 1_000))!;
    const problems = cells.flatMap((cell) =>
      cell.cell_type === "code"
        ? cell.outputs.filter(
            (output) =>
              output.output_type === "error" || (output.output_type === "stream" && output.name === "stderr"),
          )
        : [],
    );
    expect(problems).toEqual([]);
  });
});
