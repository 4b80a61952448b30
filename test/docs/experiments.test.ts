import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runSweep } from "../../src/experiments/sweeps/index.ts";
import { load } from "../../src/experiments/commands/experiment/load.ts";
import { sourceOf } from "../support/source-of.ts";

const page = await readFile(new URL("../../docs/experiments.md", import.meta.url), "utf8");

it("the experiment in docs/experiments.md shows that a longer head start decides sooner", async () => {
  const blocks = [...page.matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code);
  const code = blocks.find((code) => code?.includes("export default"));
  const folder = await mkdtemp(join(tmpdir(), "experiments-page-"));
  const file = join(folder, "duel.ts");
  await writeFile(
    file,
    code!.replaceAll(/"(paxoslab\/.*)"/g, (_, name: string) => JSON.stringify(sourceOf(name))),
  );
  const duel = await load(file);
  await rm(folder, { recursive: true });
  const { summary } = runSweep(duel, { seeds: 100, set: { nodes: [5], head: [5, 50] } });
  const [soon, later] = summary.map(({ measures }) => measures["decided"]!.mean!);
  expect(later!.high).toBeLessThan(soon!.low!);
});
