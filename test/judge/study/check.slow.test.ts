import { mkdir, rm, writeFile, readFile } from "node:fs/promises";
import { join } from "node:path";
import { assert, describe, expect, it } from "vitest";
import { callsOf, isPass, catalogue } from "../../../src/judge/core/index.ts";
import { checkedText } from "../../../src/judge/study/notebook-check.ts";
import { checkFile, type Checked, type CheckOptions } from "../../../src/judge/study/check-exercise.ts";
import { layOut, reset } from "../../../src/judge/study/stubs.ts";
import { hintsOf } from "../../../src/judge/study/hints.ts";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { mistakes, serverWith } from "../../cli/e2e/bad-steps/table.ts";
import { upgradeHint } from "../../../src/text/index.ts";
import { folderOfSuite } from "../../support/folders.ts";

/** Seconds that a module which ends may take on a machine that is busy with others. */
const timeout = 100;

const folder = folderOfSuite();

async function checkText(text: string, seconds = timeout): Promise<Checked> {
  const file = join(folder, `mine-${text.length}.ts`);
  await writeFile(file, text);
  return checkFile("acceptor", file, { seconds });
}

describe("checking a learner's file", () => {
  it("passes a correct solution", async () => {
    const checked = await checkFile("acceptor", join(packageRoot, "solutions/acceptor/acceptor.ts"), {
      seconds: timeout,
    });
    expect(checked.kind === "judged" && isPass(checked.verdict)).toBe(true);
    expect(checkedText(checked)).toMatch(/^The acceptor: 13 of 13 points\. All checks passed\./);
  });

  it("says what is wrong with the stub, and why it matters", async () => {
    const checked = await checkFile("acceptor", join(packageRoot, "exercises/acceptor/acceptor.ts"), {
      seconds: timeout,
    });
    const text = checkedText(checked, { details: "first" });
    expect(text).toMatch(/Why it matters: .*[a-z]+/);
    expect(text).toContain("To reproduce it, paste this at the end of your file:");
  });

  it("logs the whole result when the printed calls are pasted, and gives the same points", async () => {
    const stub = await readFile(join(packageRoot, "exercises/acceptor/acceptor.ts"), "utf8");
    const before = await checkText(stub);
    assert(before.kind === "judged");
    const [calls] = before.verdict.cases.map(({ outcome }) => callsOf(outcome));
    const after = await checkText([stub, ...calls!].join("\n"));
    expect(after).toMatchObject({ verdict: { points: before.verdict.points, disqualified: null } });
    expect(after.printed).toContain("kind: 'promise'");
    expect(after.printed).not.toContain("[Object]");
  });

  it("reports the line of a syntax error", async () => {
    const checked = await checkText("export function acceptorRole() {\n  return {{;\n}\n");
    expect(checked).toMatchObject({
      kind: "not judged",
      sentence: expect.stringMatching(/cannot be read: .+ \(line 2\)\./),
    });
    expect(checkedText(checked)).toMatch(/\(line 2\)\. The grader gives no points for this file\.$/);
  });

  it("reports a missing export", async () => {
    const checked = await checkText("export const acceptor = 1;\n");
    expect(checked).toMatchObject({
      sentence: `acceptor.ts must export a function acceptorRole, but it exports acceptor. ${upgradeHint}`,
    });
  });

  it("reports that process.exit is unavailable, and shows what was printed", async () => {
    const checked = await checkText('console.log("bye");\nprocess.exit(0);\nexport {};\n');
    expect(checked).toMatchObject({
      kind: "not judged",
      printed: "bye\n",
      sentence: expect.stringContaining("process is not available in an exercise"),
    });
  });

  it("stops a module that loops for ever", async () => {
    const checked = await checkText("while (true);\nexport {};\n");
    expect(checked).toMatchObject({
      kind: "not judged",
      sentence: expect.stringContaining("endless loop"),
    });
  });

  it("stops a runaway regular expression at the CPU time limit", async () => {
    const checked = await checkText("/^(a+)+$/.test('a'.repeat(40) + 'b');\nexport {};\n", 0.5);
    expect(checked).toMatchObject({
      kind: "not judged",
      sentence: expect.stringMatching(/^The check was stopped after 0\.5 s of processor time/),
    });
  });
});

describe("a solution that has to be stopped", { timeout: 100_000 }, () => {
  const allocation = "for (const all = []; ; ) all.push(new Array(1000).fill(1));";
  const isRetry = "last && sequence <= last.sequence";

  async function checkServer(text: string, options: CheckOptions = {}): Promise<Checked> {
    const file = join(folder, "kv-server.ts");
    await writeFile(file, text);
    return checkFile("kv-server", file, options);
  }

  it("runs the checks that do not call the faulty function, and reports each check once", async () => {
    const right = await readFile(join(packageRoot, "solutions/acceptor/acceptor.ts"), "utf8");
    const file = join(folder, "allocates.ts");
    await writeFile(file, right.replace("const { promised } = state;", `$& ${allocation}`));
    const reported: string[] = [];

    const checked = await checkFile("acceptor", file, { judged: ({ name }) => reported.push(name) });

    assert(checked.kind === "judged");
    expect(checked.verdict.cases[0]!.outcome).toEqual({ kind: "passed" });
    expect(checkedText(checked)).toContain("onAccept needs more memory than the allowed 512 MB");
    expect(reported).toEqual(checked.verdict.cases.map(({ name }) => name));
  });

  it("keeps a project's passed stages when the whole check runs out of time", async () => {
    const checked = await checkServer(serverWith(mistakes["hangs in a built-in function"], isRetry), {
      seconds: 2,
    });

    expect(checked).toMatchObject({ verdict: { points: 1.5 } });
    expect(checkedText(checked)).toContain("The check was stopped after 2 s of processor time");
  });

  it("keeps a project's passed stages after a memory leak, and hides V8's crash report", async () => {
    const leak = `const all = []; ${serverWith("if (isNow) all.push(new Array(1e6).fill(1.5));", isRetry)}`;

    const checked = await checkServer(leak);

    expect(checked).toMatchObject({ verdict: { points: 1.5 }, printed: "" });
    expect(checkedText(checked)).toContain("Your solution ran out of memory");
  });

  it("does not lose the first stage to the saved failure of a later one", async () => {
    const work = join(folder, "work");
    await checkServer(serverWith(mistakes["throws an object"], isRetry), { work });

    const checked = await checkServer(serverWith(mistakes["allocates in a loop"], isRetry), { work });

    expect(checked).toMatchObject({ verdict: { points: 1.5 } });
  });
});

describe("exercises on a learner's disk", () => {
  it("layOut does not overwrite an existing file", async () => {
    await layOut("ballots", folder);
    const file = join(folder, "ballots/ballots.ts");
    await writeFile(file, "// mine\n");
    await layOut("ballots", folder);
    expect(await readFile(file, "utf8")).toBe("// mine\n");
  });

  it("reset restores the stub and backs up every attempt", async () => {
    const file = join(folder, "ballots/ballots.ts");
    expect(await reset("ballots", folder)).toBe("ballots.attempt-1.ts");
    expect(await readFile(file, "utf8")).toContain("TODO");
    expect(await readFile(join(folder, "ballots/ballots.attempt-1.ts"), "utf8")).toBe("// mine\n");
    expect(await reset("ballots", folder)).toBe("ballots.attempt-2.ts");
  });

  it("work in a folder that npm init made", async () => {
    const project = join(folder, "project");
    const exercises = join(project, "exercises");
    await mkdir(project);
    await writeFile(join(project, "package.json"), JSON.stringify({ name: "project", type: "commonjs" }));
    await layOut("acceptor", exercises);
    expect(JSON.parse(await readFile(join(exercises, "package.json"), "utf8"))).toMatchObject({
      type: "module",
    });
    expect(await readFile(join(exercises, "acceptor/acceptor.test.ts"), "utf8")).toContain(
      'from "./acceptor.ts"',
    );

    // Someone who began before there was a package.json beside the exercises.
    await rm(join(exercises, "package.json"));
    const checked = await checkFile("acceptor", join(exercises, "acceptor/acceptor.ts"), {
      seconds: timeout,
    });
    expect(checked).toMatchObject({ kind: "judged", printed: "" });
  });

  it.each(catalogue.map(({ slug }) => slug))("%s has at least three hints", async (slug) => {
    const hints = await hintsOf(slug);
    expect(hints.length).toBeGreaterThanOrEqual(3);
    for (const { text } of hints) expect(text.length).toBeGreaterThan(40);
  });
});
