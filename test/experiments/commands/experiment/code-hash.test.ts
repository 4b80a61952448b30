import { cp, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { fingerprintCode } from "../../../../src/experiments/commands/experiment/cache.ts";
import { resolveExperiment } from "../../../../src/experiments/commands/experiment/run.ts";
import { load } from "../../../../src/experiments/commands/experiment/load.ts";
import { folderOfTest } from "../../../support/folders.ts";

let folder = "";
beforeEach(() => void (folder = folderOfTest()));

const write = async (name: string, code: string): Promise<void> => writeFile(join(folder, name), code);
const hash = (name = "main.ts"): string => fingerprintCode(join(folder, name)).sha256;

describe("fingerprintCode", () => {
  it("covers the file and its transitive imports, static and dynamic", async () => {
    await write("main.ts", 'import "./a.ts"; export * from "./b.ts"; export const c = import("./c.ts");');
    for (const name of ["a.ts", "b.ts", "c.ts", "d.ts", "stranger.ts"]) await write(name, "export {};");
    await write("b.ts", 'import "./d.ts"; import "./main.ts";');
    const seen = new Set([hash()]);
    for (const name of ["a.ts", "b.ts", "c.ts", "d.ts"]) {
      await write(name, name === "b.ts" ? 'import "./d.ts"; 1;' : "1;");
      expect(seen.has(hash())).toBe(false);
      seen.add(hash());
    }
    const before = hash();
    await write("stranger.ts", "1;");
    expect(hash()).toBe(before);
  });

  it("ignores type-only imports and the file's location", async () => {
    await write("types.ts", "export interface T {}");
    await write(
      "main.ts",
      'import type { T } from "./types.ts"; import { type T as U } from "./types.ts"; 1;',
    );
    const before = hash();
    await write("types.ts", "export interface T { a: 1 }");
    expect(hash()).toBe(before);
    const copy = folderOfTest();
    await cp(folder, copy, { recursive: true });
    expect(fingerprintCode(join(copy, "main.ts")).sha256).toBe(before);
  });

  it("ignores line endings", async () => {
    const files = { "main.ts": 'import "./table.json";\n1;\n', "table.json": "[\n1\n]\n" };
    for (const [name, text] of Object.entries(files)) await write(name, text);
    const before = hash();
    for (const [name, text] of Object.entries(files)) await write(name, text.replaceAll("\n", "\r\n"));
    expect(hash()).toBe(before);
    await write("table.json", "[2]");
    expect(hash()).not.toBe(before);
  });

  it("uses the version of other packages, but the code of paxoslab", async () => {
    await write("main.ts", 'import "other"; import "paxoslab/core"; import "node:fs"; import("missing");');
    await install("other", "1.0.0", "1;");
    await install("paxoslab", "1.0.0", "1;");
    const before = hash();
    await install("other", "1.0.0", "2;");
    await install("paxoslab", "1.0.1", "1;");
    expect(hash()).toBe(before);
    await install("other", "1.0.1", "1;");
    const after = hash();
    expect(after).not.toBe(before);
    await install("paxoslab", "1.0.1", "2;");
    expect(hash()).not.toBe(after);
  });
});

async function install(name: string, version: string, code: string): Promise<void> {
  const path = `node_modules/${name}`;
  await mkdir(join(folder, path), { recursive: true });
  const exports = { ".": "./index.js", "./core": "./index.js" };
  await write(`${path}/package.json`, JSON.stringify({ name, version, exports }));
  await write(`${path}/index.js`, code);
}

describe("loading an experiment", () => {
  it("finds a built-in experiment by name, and lists all names for an unknown one", async () => {
    const experiment = await load(resolveExperiment("quorum-latency"));
    expect(experiment.name).toBe("quorum-latency");
    expect(() => resolveExperiment("quorum")).toThrowErrorMatchingInlineSnapshot(
      `[SweepError: Unknown experiment "quorum". Choose one of batch-size, pipeline-window, duel, availability, leader-crash, wire-bytes, disk-bytes, stickiness, thrifty, quorum-latency, flexible-quorums, fast-or-classic, collisions, reads, reconfiguration, alarms, alarm-signals, relatives, byzantine-cost, view-change-cost, or pass your own *.ts file.]`,
    );
  });

  it.each([
    ["throw new Error('oh');", /cannot be loaded: oh$/],
    ["export const run = 1;", /does not export an experiment\. Add `export default experiment/],
    ["export default { name: 'x' };", /does not export a valid experiment: x needs a `question`/],
    ["export default 7;", /does not export a valid experiment: An experiment must be an object/],
  ])("rejects a file without a valid experiment: %s", async (code, sentence) => {
    await write("own.ts", code);
    await expect(load(join(folder, "own.ts"))).rejects.toThrow(sentence);
    await expect(load(join(folder, "none.ts"))).rejects.toThrow(/^File not found: /);
  });
});
