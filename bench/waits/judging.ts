import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, copyFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { ownSpec, startKernel } from "../../src/kernel/client/index.ts";
import { shellArgument } from "../../src/text/index.ts";
import { run } from "../kernel/station.ts";

/** Sets up one wait with the code of a checkout. Each call of `seconds` then measures it once, in wall time. */
export type Wait = (
  checkout: string,
  work: string,
) => Promise<AsyncDisposable & { seconds(): Promise<number> }>;

const programOf = (checkout: string): string => join(checkout, "dist/cli/bin.js");

const paxoslab = async (checkout: string, work: string, ...args: readonly string[]) =>
  promisify(execFile)(process.execPath, [programOf(checkout), ...args], {
    cwd: work,
    env: { ...process.env, PAXOSLAB_WORK: work },
  });

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

/** A learner types for longer than this between two saves, and it lets both sides come to rest. */
const typingMs = 4_000;

/** Lays out the exercise with its reference solution, and returns a function that edits it. */
async function solve(checkout: string, work: string, slug: string): Promise<() => void> {
  // The stub fails.
  await paxoslab(checkout, work, "check", slug).catch((error: { code?: number }) => {
    if (error.code !== 1) throw error;
  });
  const file = join(work, "exercises", slug, `${slug}.ts`);
  copyFileSync(join(checkout, "solutions", slug, `${slug}.ts`), file);
  return () => appendFileSync(file, "// edited\n");
}

async function until(isDone: () => boolean): Promise<void> {
  for (const deadline = Date.now() + 120_000; !isDone(); await sleep(5))
    if (Date.now() > deadline) throw new Error("There was no verdict within two minutes.");
}

const withoutCleanup = (seconds: () => Promise<number>) => ({
  seconds,
  [Symbol.asyncDispose]: async () => undefined,
});

export const coldCheck =
  (slug: string): Wait =>
  async (checkout, work) => {
    await solve(checkout, work, slug);
    return withoutCleanup(async () => timed(async () => paxoslab(checkout, work, "check", slug)));
  };

export const examPapers =
  (count: number): Wait =>
  async (checkout, work) => {
    let seed = 0;
    return withoutCleanup(async () =>
      timed(async () =>
        paxoslab(
          checkout,
          work,
          "exam",
          "--papers",
          `${count}`,
          "--seed",
          `${++seed}`,
          "--out",
          `exam-${seed}`,
        ),
      ),
    );
  };

/** Runs a watcher in a terminal. @param verdicts changes whenever there is a new verdict, and is 0 before the first. */
async function watching(
  command: readonly string[],
  work: string,
  edit: () => void,
  verdicts: (printed: string) => number,
) {
  const env = { ...process.env, PAXOSLAB_WORK: work, CI: undefined };
  const line = `stty cols 120 rows 40; exec ${[process.execPath, ...command].map(shellArgument).join(" ")}`;
  const terminal = spawn("script", ["--quiet", "--flush", "--command", line, "/dev/null"], {
    cwd: join(work, "exercises"),
    env,
  });
  let printed = "";
  terminal.stdout.setEncoding("utf8").on("data", (text: string) => (printed += text));
  const next = async (): Promise<void> => {
    const before = verdicts(printed);
    await until(() => verdicts(printed) !== before);
  };
  await next();
  return {
    async seconds() {
      await sleep(typingMs);
      edit();
      const seconds = await timed(next);
      await sleep(typingMs / 2);
      return seconds;
    },
    async [Symbol.asyncDispose]() {
      terminal.stdin.write("q");
      await once(terminal, "close");
    },
  };
}

/** `learn` saves the progress just after it has shown a verdict. */
export const inLearn =
  (slug: string): Wait =>
  async (checkout, work) =>
    watching(
      [programOf(checkout), "learn", slug],
      work,
      await solve(checkout, work, slug),
      () => statSync(join(work, "progress.json")).mtimeMs,
    );

export const inVitest =
  (slug: string): Wait =>
  async (checkout, work) =>
    watching(
      [join(checkout, "node_modules/vitest/vitest.mjs"), "--watch", `${slug}/`],
      work,
      await solve(checkout, work, slug),
      (printed) => printed.match(/PASS.*Waiting for file changes/g)?.length ?? 0,
    );

export const inNotebook =
  (slug: string): Wait =>
  async (checkout, work) => {
    const edit = await solve(checkout, work, slug);
    const argv = [process.execPath, join(checkout, "dist/kernel/main.js"), "{connection_file}"];
    const kernel = await startKernel({ ...ownSpec(), argv, env: { PAXOSLAB_WORK: work } }, { cwd: checkout });
    const check = async (): Promise<number> => {
      const { status, messages, ms } = await run(
        kernel,
        `import { check } from "paxoslab/study";\nawait check("${slug}")`,
      );
      if (status !== "ok" || !JSON.stringify(messages).includes("✓"))
        throw new Error(`The check of ${slug} did not pass.`);
      return ms / 1000;
    };
    await check();
    return {
      async seconds() {
        await sleep(typingMs);
        edit();
        return check();
      },
      [Symbol.asyncDispose]: async () => kernel.shutdown(),
    };
  };
