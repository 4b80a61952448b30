import { appendFileSync, globSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { keyOf } from "../../../../src/experiments/sweeps/plan.ts";
import { Cache } from "../../../../src/experiments/commands/experiment/cache.ts";
import { folderOfTest } from "../../../support/folders.ts";

it("a damaged line of the cache loses only its own run, with a warning", () => {
  const folder = folderOfTest();
  const open = (): Cache => new Cache(folder, "coin", { paxoslab: "0.2.0", sha256: "ab" });
  const kept = { parameters: {}, seed: 1, measures: { heads: 1 } };
  const lost = { parameters: {}, seed: 2 };
  const first = open();
  first.keep(kept);
  first.close();
  expect(open().warnings).toEqual([]);

  const file = join(folder, globSync("*/*.jsonl", { cwd: folder })[0]!);
  appendFileSync(file, JSON.stringify({ key: keyOf(lost), measures: null }));
  const second = open();
  expect([second.find(kept), second.find(lost)]).toEqual([kept, null]);
  expect(second.warnings).toEqual([`${file} is damaged, so the runs that were lost are computed again.`]);
});
