import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { judgeForBrowsers } from "../../src/site/own-judge.ts";
import { folderOfSuite } from "../support/folders.ts";

const example = join(import.meta.dirname, "../../docs/example-course/tickets");

const folder = folderOfSuite();
beforeAll(async () => {
  await cp(example, folder, { recursive: true });
});

/** The judge of the example, which also does this before it asks its first question. */
async function judgeThat(does: string, imports = ""): Promise<string> {
  const judge = await readFile(join(example, "judge.ts"), "utf8");
  await writeFile(join(folder, "judge.ts"), imports + judge.replace("const drawn", `${does};\n const drawn`));
  return judgeForBrowsers({ slug: "tickets", folder, script: "" });
}

test("judgeForBrowsers bundles a custom judge and its imports into one module", async () => {
  const script = await judgeThat(
    "compare(1, 2)",
    'import { compareBallots as compare } from "paxoslab/core";\n',
  );
  expect(script).not.toMatch(/^import /m);
});

test("judgeForBrowsers rejects a judge that uses Node's modules or globals", async () => {
  await expect(judgeThat("hostname()", 'import { hostname } from "node:os";\n')).rejects.toThrow(
    /^tickets\/judge\.ts needs “node:os”, which a browser does not have\./,
  );
  await expect(judgeThat("process.cwd()")).rejects.toThrowErrorMatchingInlineSnapshot(
    `[SiteError: tickets/judge.ts does not run in a browser: process is not defined. On a site and in a workshop, the judge runs in each learner’s browser.]`,
  );
});
