import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { storeBugs } from "../../tools/projects/planted/replicated-store.ts";
import { referenceText } from "../../tools/projects/solutions/index.ts";
import { ClusterRuns, type Ran } from "./runs.ts";

const runs = new ClusterRuns();
afterAll(() => runs.end());

async function runWithKills(text: string): Promise<Ran> {
  writeFileSync(join(runs.folder, "replicated-store.ts"), text);
  return runs.run(..."replicated-store.ts --nodes 3 --for 6s --rate 100 --nemesis kill".split(" "));
}

it("the reference store survives kill -9, and one that does not persist what it accepts loses writes", async () => {
  const correct = await runWithKills(referenceText("replicated-store"));
  expect(correct.err + correct.out).toContain("Linearizable, and no acknowledged write was lost");
  expect(correct.code).toBe(0);

  const forgetful = await runWithKills(
    storeBugs.find(({ name }) => name === "does not persist what it accepts")!.text,
  );
  expect(forgetful.err + forgetful.out).toContain("Not linearizable");
  expect(forgetful.code).toBe(1);
});
