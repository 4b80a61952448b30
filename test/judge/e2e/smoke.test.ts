import { join } from "node:path";
import { expect, test } from "vitest";
import { stubText } from "../../../src/judge/study/stubs.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { paxoslab } from "../../support/cli.ts";

test("paxoslab check passes the reference solution", async () => {
  const solution = join(import.meta.dirname, "../../../solutions/ballots/ballots.ts");
  const { code, stdout } = await paxoslab("check", solution);
  expect(code, stdout).toBe(0);
  expect(stdout).toMatch(/\b(\d+) of \1 points/);
});

test("paxoslab check fails the stub", async () => {
  const folder = writeFiles(folderOfTest(), { "ballots.ts": await stubText("ballots") });
  const { code, stdout } = await paxoslab("check", join(folder, "ballots.ts"));
  expect(code, stdout).toBe(1);
});
