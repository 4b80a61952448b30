import { execFile, type ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import { checkFile } from "../../../src/judge/study/check-exercise.ts";
import { ReadyChecker } from "../../../src/judge/study/ready-checker.ts";
import { stubText } from "../../../src/judge/study/stubs.ts";
import { solutionFile } from "../core/bank.ts";
import { isRunning } from "../../kernel/e2e/session.ts";
import { folderOfTest } from "../../support/folders.ts";

/** A checker, and the processes that are started from now on. */
function watched() {
  const [checker, children] = [new ReadyChecker(), [] as ChildProcess[]];
  const note = (message: unknown) => void children.push((message as { process: ChildProcess }).process);
  subscribe("child_process", note);
  onTestFinished(() => {
    unsubscribe("child_process", note);
    checker.close();
  });
  const alive = () =>
    children.filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null).length;
  return { checker, children, alive };
}

it.each(["acceptor", "proposer", "leader"])(
  "a judge that has warmed up gives the stub of %s the verdict of a cold one",
  async (slug) => {
    const file = join(folderOfTest(), `${slug}.ts`);
    writeFileSync(file, await stubText(slug));
    const { checker } = watched();
    checker.prepare(slug);
    const cold = await checkFile(slug, file, { seed: 7 });
    await sleep(1_000);
    expect(cold.kind).toBe("judged");
    expect(await checker.check(slug, file, { seed: 7 })).toEqual(cold);
  },
);

it("each check uses the process that waits, and leaves one other until the checker is closed", async () => {
  const { checker, children, alive } = watched();
  for (const [index, file] of [solutionFile("quorum"), "missing.ts", solutionFile("quorum")].entries()) {
    await checker.check("quorum", file);
    await expect.poll(() => children.length).toBe(index + 2);
  }
  await expect.poll(alive).toBe(1);
  checker.prepare("ballots");
  checker.close();
  await expect.poll(alive).toBe(0);
});

it("a check survives the death of the process that waits", async () => {
  const { checker, children, alive } = watched();
  checker.prepare("quorum");
  children[0]!.kill("SIGKILL");
  await expect.poll(alive).toBe(0);
  expect(await checker.check("quorum", solutionFile("quorum"))).toMatchObject({ kind: "judged" });
});

it("the process that waits ends after ten idle minutes, even if a check of another exercise was aborted", async () => {
  const { checker, children } = watched();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  checker.prepare("quorum");
  await checker.check("ballots", solutionFile("ballots"), { signal: AbortSignal.abort() });
  vi.advanceTimersByTime(9 * 60_000);
  expect(children[0]!.killed).toBe(false);
  vi.advanceTimersByTime(60_000);
  expect(children[0]!.killed).toBe(true);
});

it("a check that ends just before the tenth idle minute still leaves a process waiting", async () => {
  const { checker, children } = watched();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  checker.prepare("quorum");
  vi.advanceTimersByTime(10 * 60_000 - 1);
  await checker.check("quorum", solutionFile("quorum"));
  vi.advanceTimersByTime(1_000);
  expect(children.slice(1)).toMatchObject([{ killed: false }]);
});

it("a script that checks a solution ends by itself, and so does the process that waits", async () => {
  const module = new URL("../../../src/judge/study/ready-checker.ts", import.meta.url).href;
  const script = join(folderOfTest(), "script.mjs");
  writeFileSync(
    script,
    `import { subscribe } from "node:diagnostics_channel";
    import { ReadyChecker } from ${JSON.stringify(module)};
    let last;
    subscribe("child_process", ({ process }) => (last = process));
    const checker = new ReadyChecker();
    checker.prepare("quorum");
    const { kind } = await checker.check("quorum", ${JSON.stringify(solutionFile("quorum"))});
    checker.prepare("quorum");
    console.log(JSON.stringify({ kind, pid: last.pid }));`,
  );
  const { kind, pid } = JSON.parse((await promisify(execFile)(process.execPath, [script])).stdout);
  expect(kind).toBe("judged");
  await expect.poll(() => isRunning(pid)).toBe(false);
});
