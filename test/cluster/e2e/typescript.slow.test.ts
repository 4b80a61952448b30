import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { writeFiles } from "../../support/folders.ts";
import { notErasable } from "../../support/not-erasable.ts";
import { MaelstromNetwork } from "./maelstrom-network.ts";
import { ClusterRuns } from "./runs.ts";

const runs = new ClusterRuns();
afterAll(() => runs.end());

/** Writes a protocol file, and returns its path. */
const fileWith = (text: string): string => join(writeFiles(runs.folder, { "mine.ts": text }), "mine.ts");

/** Without faults, this protocol is linearizable. */
const hasty =
  notErasable + readFileSync(join(import.meta.dirname, "../../../docs/examples/hasty.js"), "utf8");

const briefly = "--nodes 3 --for 1s --rate 100 --nemesis none".split(" ");

it("cluster run starts servers that have enums, parameter properties and namespaces", async () => {
  const { out, err } = await runs.run(fileWith(hasty), ...briefly);
  expect(err + out).toContain("Linearizable");
});

it("cluster maelstrom serves such a file", async () => {
  const network = new MaelstromNetwork(3, [fileWith(hasty)], createRandom(1));
  onTestFinished(() => network.end());
  await network.begin();
  const answer = await network.ask("c1", "n1", { type: "write", key: "ward", value: 1 }, 30_000);
  expect(answer).toMatchObject({ type: "write_ok" });
});

it("cluster run gives the source line at which a compiled step throws", async () => {
  const text = `enum Phase { Working, Done }

export const protocol = {
  name: "broken",
  initial: () => Phase.Working,
  step(): never {
    throw new Error("lost");
  },
};`;
  const { err } = await runs.run(fileWith(text), ...briefly);
  expect(err).toMatch(/Error: lost \(.*mine\.ts, line 7\)/);
});
