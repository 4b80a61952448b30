import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { parseReport, type ClassReport } from "../../../src/grader/index.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { program } from "../../support/program.ts";
import { paxoslab, start, type Outcome } from "../../support/cli.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { crooked, writeClass } from "./class.ts";
import { needs } from "../../support/needs.ts";

/** The real command, over a folder of submissions, in real sandboxes. */
describe("paxoslab grade", needs(whyNoBubblewrap()), () => {
  const [submissions, out] = [folderOfSuite(), folderOfSuite()];
  beforeAll(async () => {
    await writeClass(submissions);
    // Who is killed cannot clean up: let it lie where it is found again.
    vi.stubEnv("TMPDIR", out);
  });
  afterAll(() => vi.unstubAllEnvs());

  const command = (name: string, ...more: readonly string[]): readonly string[] => [
    "grade",
    submissions,
    "--exercise",
    "ballots",
    "--seed",
    "monsoon over Mumbai",
    "--format",
    "json",
    "--out",
    join(out, name),
    ...more,
  ];
  const grade = (name: string, ...more: readonly string[]): Promise<Outcome> =>
    paxoslab(...command(name, ...more));
  const written = async (name: string): Promise<ClassReport> =>
    parseReport(await readFile(join(out, name), "utf8"), name);
  const ledger = (name: string): string => join(out, `${name}.ledger.jsonl`);
  const linesIn = (name: string): readonly string[] =>
    existsSync(ledger(name)) ? readFileSync(ledger(name), "utf8").split("\n").slice(0, -1) : [];

  /** Sends the signal as soon as somebody is judged. On a machine that is busy elsewhere it may come too late: once more. */
  async function interrupted(name: string, signal: NodeJS.Signals): Promise<Outcome> {
    for (;;) {
      const { process, outcome } = start(...command(name, "--jobs", "1"));
      const isGoing = (): boolean => process.exitCode === null;
      // The first line is the seed's.
      while (isGoing() && linesIn(name).length < 3) await setTimeout(2);
      process.kill(signal);
      const ended = await outcome;
      if (ended.code !== 0) return ended;
      await rm(join(out, name));
    }
  }

  it("writes the same report, byte for byte, with 1 and with 2 jobs", async () => {
    const [{ stderr }] = await Promise.all([
      grade("one.json", "--jobs", "1"),
      grade("two.json", "--jobs", "2"),
    ]);
    expect(stderr).toContain(`Wrote ${join(out, "one.json")}\n`);
    const one = await readFile(join(out, "one.json"), "utf8");
    expect(await readFile(join(out, "two.json"), "utf8")).toBe(one);
    expect(existsSync(ledger("one.json"))).toBe(false);
    const { grades } = await written("one.json");
    expect(grades.map(({ student, result }) => [student, result.kind])).toEqual(
      expect.arrayContaining([
        ["Asha", "judged"],
        ["Chandra", "judged"],
        ["Damaged", "not readable"],
        ["Nobody", "not readable"],
        [crooked.replace("\n", "\uFFFD"), "judged"],
      ]),
    );
  });

  it("resumes after SIGKILL with the same report, and judges no submission twice", async () => {
    await interrupted("killed.json", "SIGKILL");
    expect(existsSync(join(out, "killed.json"))).toBe(false);
    // If the marks that are there are marked, the mark tells who was not judged again.
    const lines = linesIn("killed.json");
    const marked = lines.map((line) => line.replace(/"questions":\d+/, '"questions":12345'));
    await writeFile(ledger("killed.json"), `${marked.join("\n")}\n["cut of`);
    const { code, stderr } = await grade("killed.json");
    // 5: graded, and somebody must look at the damaged archive.
    expect({ code, stderr }).toMatchObject({ code: 5, stderr: expect.stringContaining("resuming from") });
    const again = await written("killed.json");
    const kept = again.grades.filter(
      ({ result }) => result.kind === "judged" && result.verdict.questions === 12345,
    );
    expect(kept).toHaveLength(lines.length - 1);
    const unmarked = (report: ClassReport): string =>
      JSON.stringify(report).replace(/"questions":\d+/g, '"questions":0');
    expect(unmarked(again)).toBe(unmarked(await written("one.json")));
    expect(existsSync(ledger("killed.json"))).toBe(false);
  });

  it("exits with 130 on SIGINT and keeps the finished grades", async () => {
    const { code, stderr } = await interrupted("stopped.json", "SIGINT");
    expect(stderr).toMatchInlineSnapshot(`
      "paxoslab: stopping. Run the same command to resume.
      "
    `);
    expect(code).toBe(130);
    expect(existsSync(join(out, "stopped.json"))).toBe(false);
    expect(linesIn("stopped.json").length).toBeGreaterThanOrEqual(3);
  });

  it("exits with 4 if strong isolation is unavailable, and explains the options", () => {
    const { status, stderr } = spawnSync(process.execPath, [program, "grade", submissions], {
      encoding: "utf8",
      env: { PATH: "/nowhere" },
    });
    expect(stderr).toMatch(/paxoslab doctor to see what is missing.*--allow-weak-isolation/);
    expect(status).toBe(4);
  });
});
