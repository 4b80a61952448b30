// Times one verdict in a process of its own, so that no code is warm: node one.ts CHECKOUT MODEL SECONDS
import type * as Verify from "../../src/tools/verify/index.ts";
import { plantedBugs } from "../../test/engine/mutants/own-protocols/bank.ts";
import { brokenModels, correctModels, largeModels } from "../../test/engine/mutants/plain/models.ts";
import { sourceIn } from "../release.ts";
import { unseenModels } from "./unseen.ts";

const [checkout, name, limit] = process.argv.slice(2) as [string, string, string];
const { verify, modelNamed } = await sourceIn<typeof Verify>(
  checkout,
  "tools/verify/index.ts",
  "course/verify/index.ts",
);
const plain: Readonly<Record<string, () => Promise<Verify.AnyModel>>> = {
  ...unseenModels,
  ...correctModels,
  ...largeModels,
  ...brokenModels,
};
const model =
  (await plain[name]?.()) ?? plantedBugs.find(({ bug }) => bug === name)?.model ?? modelNamed(name);
const start = performance.now();
const { outcome, report } = await verify(model, { seconds: Number(limit) });
const { states, search = "exact", violation } = report;
const seconds = (performance.now() - start) / 1_000;
console.log(JSON.stringify({ kind: outcome.kind, search, states, steps: violation?.script.length, seconds }));
