import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { noteProgress } from "../../../../src/judge/study/progress.ts";
import { untouched } from "../../../../src/judge/study/progress-record.ts";
import { checkOnce, type CheckFlags } from "../../../../src/judge/commands/learn/check.ts";
import { coreSteps } from "../../../../src/judge/study/core-steps.ts";
import { solutionText } from "../../../../src/judge/study/reference-solutions.ts";
import { stubText } from "../../../../src/judge/study/stubs.ts";
import { kvServerText } from "../../../tools/projects/kv-server-edits.ts";
import { folderOfSuite } from "../../../support/folders.ts";

const loadReader = async () => import("../../../../src/grader/commands/reader.ts");

const folder = folderOfSuite();

const stub = stubText("ballots");

/** What `paxoslab check` prints for this text. */
async function printed(text: string, name = "ballots.ts", flags: CheckFlags = {}): Promise<string> {
  const file = join(folder, name);
  await writeFile(file, text);
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  try {
    await checkOnce(file, flags, loadReader, flags.seed !== undefined);
    return write.mock.calls.map(([chunk]) => String(chunk)).join("");
  } finally {
    write.mockRestore();
  }
}

it("paxoslab check explains a stricter judge to a learner who passed an earlier version", async () => {
  const noted = { ...untouched, passedAt: "2026-11-02T00:00:00.000Z", passedWith: "0.1.0" };
  await noteProgress("ballots", () => noted);
  expect(await printed(await stub)).toMatch(
    /that pass still counts\. The judge now requires `parseBallot`.*\n$/,
  );
  await noteProgress("ballots", () => untouched);
});

it.each(coreSteps.filter((step) => !/^\d/.test(step)))(
  "paxoslab check of the stub of %s fits on one screen",
  async (slug) => {
    const text = await printed(await stubText(slug), `${slug}.ts`);
    const rows = text.split("\n").reduce((sum, line) => sum + Math.ceil((line.length || 1) / 120), 0);
    expect([rows <= 40, text.match(/Why it matters/g)?.length], text).toEqual([true, 1]);
  },
);

it("paxoslab check writes the failures that it only lists to a page", async () => {
  const [, page] = /open (.*) in a browser/.exec(await printed(await stub))!;
  expect(await readFile(page!, "utf8")).toContain("parseBallot(");
});

it("paxoslab check names the next step after a pass", async () => {
  expect(await printed(await solutionText("proposer"), "proposer.ts")).toMatch(
    /Next: lessons 03 and 04, .* npx paxoslab learn paxos-server\n$/,
  );
});

it("paxoslab check explains how to add an unlisted exercise to course.yaml", async () => {
  await mkdir(join(folder, "clocks"));
  await writeFile(join(folder, "clocks/judge.ts"), "");
  await expect(checkOnce(join(folder, "clocks"), {}, loadReader)).rejects.toThrow(
    'add it to "exercises" in course.yaml',
  );
});

it.each(["Asha Rao - ballots.ts", "raoasha_LATE_5001_901_ballots-1.ts"])(
  "paxoslab check infers the exercise from the file name %s",
  async (name) => {
    expect(await printed(await stub, name)).toMatch(/^Ballots: \d+ of 14 points/);
  },
);

it("paxoslab check prints type errors before the verdict", async () => {
  expect(await printed(await stub)).toMatch(/^Ballots: \d+ of 14 points/);
  expect(await printed((await stub).replace("round: text.length", "round: text"))).toMatch(
    /^Fix the type error first\.\n\n.*ballots\.ts:27:12 TS2322: Type 'string' is not [^]*\n\nBallots: \d+ of 14 points/,
  );
});

const runsIn = (text: string): number =>
  Number(/No failure in ([\d,]+) adversarial/.exec(text)![1]!.replace(",", ""));

it("paxoslab check suggests --longer, which searches five times as long with the given seed", async () => {
  const usual = await printed(kvServerText, "kv-server.ts");
  const longer = await printed(kvServerText, "kv-server.ts", { longer: true, seed: "7" });

  expect(usual).toMatch(/with seed 1\.[^]*npx paxoslab check .*kv-server\.ts"? --longer/);
  expect(longer).toContain("with seed 7.");
  expect(runsIn(longer) / runsIn(usual)).toBeGreaterThan(4);
});

it("paxoslab check --longer uses a new seed by default", async () => {
  expect(await printed(kvServerText, "kv-server.ts", { longer: true })).toMatch(/with seed (?!1\.)\d+\./);
});

it("paxoslab check says that --seed alone does not change the search of a project", async () => {
  const warn = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  try {
    expect(await printed(kvServerText, "kv-server.ts", { seed: "7" })).toContain("with seed 1.");
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("To search with this seed, add --longer."));
  } finally {
    warn.mockRestore();
  }
});

it("paxoslab check rejects --longer for an exercise", async () => {
  await expect(printed(await stub, "ballots.ts", { longer: true })).rejects.toThrow(
    "--longer is only for projects",
  );
});
