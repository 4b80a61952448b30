import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import type { StageProgress } from "../../../src/judge/core/index.ts";
import { checkedText, checkFile } from "../../../src/judge/study/index.ts";
import { kvServerText, kvServerWith, repliesFirst } from "../../tools/projects/kv-server-edits.ts";
import { folderOfSuite } from "../../support/folders.ts";

const work = folderOfSuite();
const own = join(work, "exercises/kv-server/kv-server.ts");
const saved = join(work, "failures/kv-server.json");
mkdirSync(join(work, "exercises/kv-server"), { recursive: true });

async function check(
  text: string,
  file = own,
): Promise<{ output: string; first: StageProgress | undefined }> {
  vi.stubEnv("PAXOSLAB_EXERCISES", join(work, "exercises"));
  writeFileSync(file, text);
  const progress: StageProgress[] = [];
  const checked = await checkFile("kv-server", file, { work, onProgress: (one) => progress.push(one) });
  vi.unstubAllEnvs();
  return { output: checkedText(checked), first: progress[0] };
}

const savedStages = (): readonly string[] =>
  Object.keys((JSON.parse(readFileSync(saved, "utf8")) as { failures: object }).failures);

it("a project check saves a failing run and shows its output at the step that printed it", async () => {
  const { output } = await check(`console.log("loaded");\n${repliesFirst}`);
  expect(output).toContain("This failure is saved");
  expect(savedStages()).toEqual(["survives-restarts"]);
  expect(output).toMatch(/\d+\. [Ss]erver 0 receives “call” .*\n +│ executing (?:append|put)\n/);
  expect(output).toMatch(/Client 1 calls \{kind: "get".*\n[^]*its call returns/);
  expect(output.match(/executing/g)!.length).toBeLessThan(10);
  expect(output).toMatch(/Your solution printed:\nloaded$/);
});

it("a project check keeps a saved failure while an earlier stage fails, and abridges a long run", async () => {
  const { output } = await check(
    kvServerWith("(state, input) => (console.log(input.kind), unchanged(state))"),
  );
  expect(savedStages()).toEqual(["answers-calls", "survives-restarts"]);
  expect(output).toMatch(/… \d+ steps omitted …/);
  expect(output.match(/│ message/g)!.length).toBeLessThanOrEqual(30);
});

it("a project check does not replay another file's saved failure", async () => {
  const { output } = await check(kvServerWith("(state) => unchanged(state)"), join(work, "kv-server.ts"));
  expect(output).not.toContain("replayed first");
});

it("a project check replays saved failures first and drops those that now pass", async () => {
  const { output, first } = await check(repliesFirst);
  expect(first).toEqual({ stage: "answers calls", stillFails: false });
  expect(output).toContain("The saved run of “answers calls” was replayed first, and now passes.");
  expect(output).toContain("The saved run of “survives restarts” was replayed first, and still fails.");
  expect(savedStages()).toEqual(["survives-restarts"]);
});

it("a project check replays a failure in format 1 and deletes it once the solution passes", async () => {
  const sample = join(import.meta.dirname, "../../released/stored/kv-server.failures.json");
  copyFileSync(sample, saved);
  expect((await check(repliesFirst)).output).toContain("still fails");
  expect((await check(kvServerText)).output).toContain("10 of 10 points");
  expect(existsSync(saved)).toBe(false);
});

it("a project check keeps and reports the saved failure of an unknown stage", async () => {
  await check(repliesFirst);
  writeFileSync(saved, readFileSync(saved, "utf8").replace("survives-restarts", "survives-floods"));
  expect((await check(repliesFirst)).output).toContain("“survives-floods” was kept but not replayed");
  expect(savedStages()).toEqual(["survives-floods", "survives-restarts"]);
});

it.each([
  ["{ cut off", "it is not a file of saved failures"],
  ['{ "format": "paxoslab saved failures", "version": 3 }', "its format has version 3"],
  [
    '{ "format": "paxoslab saved failures", "version": 1, "failures": { "answers calls": { "version": 1 } } }',
    "The schedule is invalid at servers",
  ],
])("a project check reports and renames an unreadable file of saved failures: %s", async (text, reason) => {
  writeFileSync(saved, text);
  rmSync(`${saved}.unreadable`, { force: true });
  const { output } = await check(kvServerWith("(state) => unchanged(state)"));
  expect(output).toContain(reason);
  expect(readFileSync(`${saved}.unreadable`, "utf8")).toBe(text);
  expect(savedStages()).toEqual(["answers-calls"]);
});
