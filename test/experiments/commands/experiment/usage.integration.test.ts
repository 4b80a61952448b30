import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, it, vi } from "vitest";
import { main } from "../../../../src/cli/main.ts";
import { folderOfSuite } from "../../../support/folders.ts";

/** The command in this process: it fails before it starts a thread. */
async function runCommand(
  args: readonly string[],
): Promise<{ readonly err: string; readonly code: unknown }> {
  let err = "";
  const spy = vi.spyOn(process.stderr, "write").mockImplementation((text) => {
    err += String(text);
    return true;
  });
  try {
    await main(["experiment", ...args]);
    return { err, code: process.exitCode };
  } finally {
    spy.mockRestore();
    process.exitCode = 0;
  }
}

const folder = folderOfSuite();
beforeAll(async () => {
  await writeFile(join(folder, "none.ts"), "export default 7;");
  await writeFile(join(folder, "none.json"), "{}");
});

it("paxoslab experiment without a name lists the experiments, questions and parameters", async () => {
  const spy = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  const { code } = await runCommand([]);
  const [[text]] = spy.mock.calls as unknown as [[string]];
  spy.mockRestore();
  expect(text).toMatch(/leader-crash +How long do clients get no answers.*\n +nodes: 3 \| 5; patience: /);
  expect(code).toBe(0);
});

describe("paxoslab experiment reports bad usage in one line and exits with 2", () => {
  it.each([
    [["nope"], 'Unknown experiment "nope". Choose one of batch-size, pipeline-window'],
    [["--seeds", "3"], "These options need the name of an experiment to run."],
    [
      ["quorum-latency", "--set", "head=3"],
      "quorum-latency has no parameter head; its parameters are: nodes, phase2, jitter.",
    ],
    [["quorum-latency", "--set", "phase2=9"], "Invalid parameters for quorum-latency: phase2 must be"],
    [["quorum-latency", "--set", "phase2=few"], 'The parameter phase2 takes numbers, such as 1; got "few".'],
    [["quorum-latency", "--set", "phase2="], 'The parameter phase2 takes numbers, such as 1; got "".'],
    [["quorum-latency", "--set", "phase2"], 'Expected a parameter and its values, for example "nodes=3,5".'],
    [["quorum-latency", "--set", "phase2=1", "--set", "phase2=2"], "phase2 is set twice"],
    [["quorum-latency", "--seeds", "0"], "A sweep needs at least 1 seed for each point; got 0."],
    [["quorum-latency", "--seeds", "many"], "Expected a whole number, for example 3."],
    [["quorum-latency", "--jobs", "0"], "Expected a number from 1 to 1024."],
    [
      ["quorum-latency", "--shard", "4/4"],
      "There is no shard 4/4: shards are numbered from 0, so use 0/4 to 3/4.",
    ],
    [
      ["quorum-latency", "--shard", "first"],
      "Expected a shard's index and the number of shards, for example 0/4",
    ],
    [["quorum-latency", "--format", "xml"], "Allowed choices are json, csv."],
    [
      ["quorum-latency", "--figure", "a.pdf"],
      "--figure writes an HTML page, so the file name must end in .html; got a.pdf.",
    ],
    [
      ["quorum-latency", "--compare", "phase2=1"],
      '--compare takes two values of one parameter, such as "phase2=',
    ],
    [
      ["quorum-latency", "--compare", "phase2=1,2", "--shard", "0/2"],
      "A shard contains only some of the runs",
    ],
    [
      ["quorum-latency", "--precision", "0%"],
      "Expected a number greater than 0, for example 5%, 0.5 or time=5%.",
    ],
    [["merge"], "missing required argument 'file'"],
  ])("%j", async (args, sentence) => {
    const { err, code } = await runCommand(args);
    expect(err).toContain(sentence);
    expect(err).toMatch(/^paxoslab: .*\n$/);
    expect(code).toBe(2);
  });
});

describe("paxoslab experiment reports a missing or invalid file and exits with 4", () => {
  it.each([
    [["FOLDER/missing.ts"], "File not found: FOLDER/missing.ts"],
    [
      ["FOLDER/none.ts"],
      "FOLDER/none.ts does not export a valid experiment: An experiment must be an object",
    ],
    [["merge", "FOLDER/missing.json"], "File not found: FOLDER/missing.json"],
    [
      ["merge", "FOLDER/none.json"],
      'FOLDER/none.json is not an experiment result: its "format" field is not',
    ],
    [
      ["quorum-latency", "--out", "FOLDER/nowhere/a.json"],
      "FOLDER/nowhere/a.json cannot be written: the folder FOLDER/nowhere does not exist or is not writable",
    ],
    [["quorum-latency", "--out", "FOLDER"], "FOLDER cannot be written: it is a folder."],
    [
      ["quorum-latency", "--cache", "FOLDER/none.json"],
      `paxoslab: The cache cannot be used: ${process.platform === "win32" ? "ENOENT" : "ENOTDIR"}`,
    ],
  ])("%j", async (args, sentence) => {
    const withPaths = (text: string): string =>
      text.replaceAll(/FOLDER(\S*)/g, (_, path: string) => join(folder, path));
    const { err, code } = await runCommand(args.map(withPaths));
    expect(err).toContain(withPaths(sentence));
    expect(code).toBe(4);
  });
});
