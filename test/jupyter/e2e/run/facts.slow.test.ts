import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { writeNotebook, type Notebook } from "../../../../src/kernel/ipynb/index.ts";
import { codeCell, markdownCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { paxoslab } from "../../../support/cli.ts";

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "paxoslab-facts-"));
});
afterEach(async () => rm(folder, { recursive: true }));

/** A lesson with one run, and a text before and after it. */
function lesson({ seed, first }: { readonly seed: number; readonly first: string }): Notebook {
  const takeover = new URL("../../../support/fixtures/scenarios/paxos/takeover.ts", import.meta.url);
  const code = `import { bmcTakeover } from "${takeover.href}";
const evening = bmcTakeover.run({ seed: ${seed} });
let round = 1;`;
  return notebookOf(
    { ...markdownCell("This is round one<!-- fact: round -->."), id: "before" },
    codeCell(code),
    {
      ...markdownCell(
        `**${first}** decides first<!-- fact: whoDecided(evening.trace)[0] -->, after 96 ms<!-- fact: decidedAt(evening.trace) -->.`,
      ),
      id: "after",
    },
    codeCell("let round = 2;"),
  );
}

async function check(changed: { readonly seed?: number; readonly first?: string }) {
  const file = join(folder, "07-evening.ipynb");
  await writeNotebook(file, lesson({ seed: 1, first: "Dadar", ...changed }));
  return paxoslab("run", file, "--facts");
}

it("run --facts passes a lesson whose text agrees with its results", async () => {
  expect(await check({})).toMatchObject({ code: 0, stderr: "" });
});

it("run --facts reports a mismatch with the lesson, cell, words and actual value", async () => {
  const otherSeed = await check({ seed: 3 });
  expect(otherSeed.code).toBe(1);
  expect(otherSeed.stderr).toBe(
    `paxoslab: ${join(folder, "07-evening.ipynb")}, cell "after": The words "Dadar decides first" do not match "Andheri", the value of whoDecided(evening.trace)[0].
paxoslab: ${join(folder, "07-evening.ipynb")}, cell "after": The words "after 96 ms" do not match 96.684, the value of decidedAt(evening.trace).
`,
  );
  const otherName = await check({ first: "Kurla" });
  expect(otherName.code).toBe(1);
  expect(otherName.stderr).toContain(
    `cell "after": The words "Kurla decides first" do not match "Dadar", the value of whoDecided(evening.trace)[0].`,
  );
});
