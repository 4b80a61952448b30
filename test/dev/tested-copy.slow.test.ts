import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../../dev/places.ts";
import { noticeOfCopy } from "../../dev/tested-copy.ts";
import { layOut } from "../../src/judge/study/stubs.ts";
import { folderOfTest } from "../support/folders.ts";

it("Vitest names the copy that it tests, and only for the exercise that was asked for", async () => {
  const work = folderOfTest();
  for (const slug of ["ballots", "quorum"]) await layOut(slug, join(work, "exercises"));
  const { stderr } = spawnSync(
    process.execPath,
    ["node_modules/vitest/vitest.mjs", "run", "exercises/ballots"],
    {
      cwd: root,
      encoding: "utf8",
      env: { ...process.env, PAXOSLAB_WORK: work },
    },
  );
  expect(stderr.match(/Testing your.*/g)).toEqual([
    `Testing your copy, ${join(work, "exercises/ballots/ballots.ts")}.`,
  ]);
});

it("noticeOfCopy warns if the file that was edited is not the one that is tested", async () => {
  const originals = folderOfTest();
  await layOut("ballots", originals);
  writeFileSync(join(originals, "ballots/ballots.ts"), "// my solution\n");
  expect(await noticeOfCopy("work/exercises/ballots/ballots.test.ts", originals)).toMatch(
    /Your edits to .*ballots\.ts are not tested/,
  );
});
