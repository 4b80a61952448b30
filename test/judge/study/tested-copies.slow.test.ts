import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../../dev/places.ts";
import { layOut } from "../../../src/judge/study/stubs.ts";
import { noticesOfCopies } from "../../../src/judge/study/tested-copies.ts";
import { folderOfTest } from "../../support/folders.ts";

it("Vitest names the copy that it tests, and only for the exercises that were asked for", async () => {
  const work = folderOfTest();
  const { stderr: before } = list(work);
  await Promise.all(["ballots", "quorum"].map((slug) => layOut(slug, join(work, "exercises"))));
  const { stdout, stderr } = list(work);
  expect(before).not.toContain("Testing");
  expect(stdout).toContain("[yours]");
  expect(stderr.match(/Testing.*/g)).toEqual([
    `Testing your copy, ${join(work, "exercises/ballots/ballots.ts")}.`,
  ]);
});

function list(work: string) {
  const args = ["node_modules/vitest/vitest.mjs", "list", "--filesOnly", "exercises/ballots"];
  return spawnSync(process.execPath, args, {
    cwd: root,
    encoding: "utf8",
    env: { ...process.env, PAXOSLAB_WORK: work },
  });
}

it("noticesOfCopies warns if the file that was edited is not the one that is tested", async () => {
  const [copies, originals] = [join(folderOfTest(), "copies"), join(folderOfTest(), "originals")];
  await Promise.all([copies, originals].map((folder) => layOut("ballots", folder)));
  writeFileSync(join(originals, "ballots/ballots.ts"), "// my solution\n");
  expect(await noticesOfCopies(copies, [], originals)).toEqual([
    expect.stringMatching(/Your edits to .*originals.*ballots\.ts are not tested/),
  ]);
});
