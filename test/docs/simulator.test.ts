import { readFile } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import * as core from "../../src/api/core.ts";
import * as figures from "../../src/api/figures.ts";
import { player } from "../../src/figures/player/index.ts";
import * as paxos from "../../src/api/protocols/single-decree.ts";
import * as scenarios from "../../src/api/scenarios.ts";
import * as sim from "../../src/api/sim.ts";
import { expectExcerpt } from "./transcript.ts";

const page = await readFile(new URL("../../docs/simulator.md", import.meta.url), "utf8");

/** The page's code, with the sources in place of the package. */
function playExample(print: (...values: unknown[]) => void, show: (figure: unknown) => void): void {
  const code = Array.from(page.matchAll(/```ts\n(.*?)```/gs), ([, block]) => block).join("\n");
  const names: Readonly<Record<string, unknown>> = {
    ...core,
    ...figures,
    ...paxos,
    ...scenarios,
    ...sim,
    player,
    show,
  };
  const imported = Array.from(code.matchAll(/import \{(.*?)\}/g), ([, list = ""]) => list.split(","))
    .flat()
    .map((name) => name.trim());
  expect(imported.filter((name) => !(name in names))).toEqual([]);
  const body = code.replaceAll(/^import.*$/gm, "").replace("<string>", "");
  // oxlint-disable-next-line typescript/no-implied-eval -- A page holds its example as text.
  const run = new Function("console", ...imported, body) as (...values: unknown[]) => void;
  run({ log: print }, ...imported.map((name) => names[name]));
}

it("the examples of docs/simulator.md print what the page shows, and display their figures", () => {
  const print = vi.fn<(...values: unknown[]) => void>();
  const show = vi.fn<(figure: unknown) => void>();
  playExample(print, show);
  expectExcerpt(print.mock.calls.flat().join("\n"), /```text\n(.*?)```/s.exec(page)![1]!);
  expect(show).toHaveBeenCalledTimes(3);
});

it("every function that docs/simulator.md mentions exists", () => {
  const named = Array.from(page.matchAll(/`(\w+)\(/g), ([, name = ""]) => name);
  expect(named).toContain("swarm");
  const known = { ...figures, ...sim, chosenIn: scenarios.chosenIn, run: "a method of each scenario" };
  expect(named.filter((name) => !(name in known))).toEqual([]);
});
