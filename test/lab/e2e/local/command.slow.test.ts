import { spawn, type ChildProcess } from "node:child_process";
import { writeFileSync } from "node:fs";
import { createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { program } from "../../../support/program.ts";
import { evaluate, startKernel } from "./jupyter-client.ts";
import { folderOfSuite } from "../../../support/folders.ts";

const fixtures = join(import.meta.dirname, "fixtures");

const work = folderOfSuite();

interface Ended {
  readonly code: number | null;
  readonly output: string;
}

const started: Command[] = [];
afterEach(async () => {
  for (const command of started.splice(0)) await command.end();
});

class Command {
  readonly #child: ChildProcess;
  readonly ended: Promise<Ended>;
  #output = "";

  constructor(...args: readonly string[]) {
    const all = [program, "lab", "--no-open", "--work", work, ...args];
    // The tokens of tests do not go into their user's own folder.
    const env = { ...process.env, XDG_DATA_HOME: work, LOCALAPPDATA: work, HOME: work };
    this.#child = spawn(process.execPath, all, { env, stdio: ["ignore", "pipe", "pipe"] });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.on("data", (chunk: Buffer) => (this.#output += chunk.toString()));
    }
    this.ended = new Promise((resolve) => {
      this.#child.on("close", (code) => resolve({ code, output: this.#output }));
    });
    started.push(this);
  }

  get output(): string {
    return this.#output;
  }

  /** The address it prints. */
  async url(): Promise<URL> {
    await expect.poll(() => this.#output).toContain("Press Ctrl-C");
    return new URL(/http:\S+/.exec(this.#output)?.[0] ?? "");
  }

  /** For whatever a test that failed left running. */
  async end(): Promise<void> {
    this.#child.kill("SIGTERM");
    await this.ended;
  }

  interrupt(): void {
    this.#child.kill("SIGINT");
  }
}

test("Ctrl-C ends the lab and every kernel it started", async () => {
  const command = new Command("--port", "0", "--notebooks", fixtures);
  const url = await command.url();
  const kernel = await startKernel(url, "paxoslab");
  const pid = Number(await evaluate(kernel, "process.pid"));
  expect(isAlive(pid)).toBe(true);
  command.interrupt();
  expect(await command.ended).toMatchObject({ code: 0 });
  expect(isAlive(pid)).toBe(false);
  kernel.dispose();
});

test("a second Ctrl-C stops the lab without waiting for a hanging cell", async () => {
  const command = new Command("--port", "0", "--notebooks", fixtures);
  const kernel = await startKernel(await command.url(), "paxoslab");
  const pid = Number(await evaluate(kernel, "process.on('SIGTERM', () => {}); process.pid"));
  kernel.requestExecute({ code: "while (true) {}" }).done.catch(() => undefined);
  command.interrupt();
  await expect.poll(() => command.output).toContain("Stopping the lab");
  command.interrupt();
  const { code } = await command.ended;
  expect([0, 130]).toContain(code);
  await expect.poll(() => isAlive(pid)).toBe(false);
  kernel.dispose();
});

test("paxoslab lab keeps its token across restarts, unless --new-token is given", async () => {
  const tokenAfter = async (...args: readonly string[]): Promise<string | null> => {
    const command = new Command("--port", "0", "--notebooks", fixtures, ...args);
    const url = await command.url();
    await command.end();
    return url.searchParams.get("token");
  };
  const yesterday = await tokenAfter();
  expect(await tokenAfter()).toBe(yesterday);
  const changed = await tokenAfter("--new-token");
  expect(changed).not.toBe(yesterday);
  expect(await tokenAfter()).toBe(changed);
});

test("paxoslab lab prints a startup message first, and serves the exercises of --course", async () => {
  const course = join(import.meta.dirname, "../../../../docs/example-course/course.yaml");
  const command = new Command("--port", "0", "--notebooks", fixtures, "--course", course);
  await expect.poll(() => command.output).not.toBe("");
  expect(command.output).toMatch(/^Starting the lab, a local web server/);
  const url = await command.url();
  const answer = await fetch(new URL(`/lab/api/course${url.search}`, url));
  expect(await answer.json()).toMatchObject({ exercises: [{ slug: "tickets" }] });
});

test("paxoslab lab withholds the solutions that --course hides", async () => {
  const course = join(work, "hiding.yaml");
  writeFileSync(course, "hideSolutions: [acceptor]\n");
  const url = await new Command("--port", "0", "--notebooks", fixtures, "--course", course).url();
  const statusOf = async (slug: string): Promise<number> =>
    (await fetch(new URL(`/lab/api/exercises/${slug}/reference${url.search}`, url), { method: "POST" }))
      .status;
  expect([await statusOf("acceptor"), await statusOf("quorum")]).toEqual([403, 200]);
});

test("paxoslab lab reports a port that is in use and exits with 3", async () => {
  const taken = createServer();
  await new Promise<void>((resolve) => {
    taken.listen(0, "127.0.0.1", resolve);
  });
  const { port } = taken.address() as AddressInfo;
  const { code, output } = await new Command("--port", String(port), "--notebooks", fixtures).ended;
  taken.close();
  expect(output).toContain(
    `paxoslab: Port ${port} is in use, perhaps by another lab: choose another with --port, or 0 for any free one.\n`,
  );
  expect(code).toBe(3);
});

test.each([
  [["--notebooks", "/no/such/folder"], 3, "Folder not found: /no/such/folder"],
  [["--kernel", "cobol"], 3, 'There is no kernel named "cobol".'],
  [["--port", "seven"], 2, "Expected a port number from 0 to 65535."],
])("paxoslab lab %j exits with %i and an error message", async (args, code, sentence) => {
  const ended = await new Command(...args).ended;
  expect(ended.output).toContain(sentence);
  expect(ended.code).toBe(code);
});

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
