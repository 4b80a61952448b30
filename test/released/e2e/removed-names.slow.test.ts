/** Wherever code imports a name or an entry point that the package no longer has, the error points to the upgrade notes. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadExercise } from "../../../src/judge/core/index.ts";
import { prepareSubmission } from "../../../src/judge/submission/read.ts";
import { newSession } from "../../kernel/e2e/session.ts";
import { paxoslab } from "../../support/cli.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";

const hint = "see docs/upgrading.md";

describe.each([
  ["a removed name", 'import { calmNetwork } from "paxoslab/sim"; console.log(calmNetwork);', "calmNetwork"],
  [
    "a removed entry point",
    'import { desks } from "paxoslab/protocols/desks"; console.log(desks);',
    "paxoslab/protocols/desks",
  ],
])("%s", (_, code, name) => {
  const message = new RegExp(`${name}.*${hint}`);

  it("in a cell, and in a file that a cell imports", async () => {
    const file = join(writeFiles(folderOfTest(), { "old.mts": code }), "old.mts");
    const session = await newSession();
    for (const cell of [code, `await import(${JSON.stringify(file)})`])
      expect((await session.run(cell)).error, cell).toMatch(message);
  });

  it("in a model for verify", async () => {
    const file = join(writeFiles(folderOfTest(), { "old.ts": code }), "old.ts");
    expect(await paxoslab("verify", file, "--no-types")).toMatchObject({
      code: 4,
      stderr: expect.stringMatching(message),
    });
  });
});

it("a removed helper of paxoslab/core in a solution", async () => {
  const { port } = await loadExercise("ballots");
  const prepared = prepareSubmission('import { inWords } from "paxoslab/core"; inWords(1);', port);
  expect(prepared).toMatchObject({ fault: { sentence: expect.stringMatching(`inWords.*${hint}`) } });
});
