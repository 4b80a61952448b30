import { spawn } from "node:child_process";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { program } from "../../support/program.ts";

/** An engineer's own folder, with a space in its path. */
let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "own project "));
});
afterAll(async () => rm(folder, { recursive: true }));

class Command {
  readonly #process;
  out = "";
  err = "";

  constructor(...args: readonly string[]) {
    this.#process = spawn(process.execPath, [program, ...args], { cwd: folder });
    this.#process.stdout.on("data", (text: Buffer) => (this.out += text.toString()));
    this.#process.stderr.on("data", (text: Buffer) => (this.err += text.toString()));
  }

  async code(): Promise<number | null> {
    return new Promise((resolve) => this.#process.on("close", resolve));
  }

  interrupt(): void {
    this.#process.kill("SIGINT");
  }
}

const store = (): string => join(folder, "store.ts");

it("paxoslab new protocol scaffolds a model, its test and a tsconfig, and refuses to overwrite", async () => {
  const written = new Command("new", "protocol", "store");
  expect(await written.code()).toBe(0);
  expect(written.out).toContain("npx paxoslab verify store.ts");
  expect((await readdir(folder)).toSorted()).toEqual(["store.test.ts", "store.ts", "tsconfig.json"]);
  expect(await readFile(join(folder, "store.test.ts"), "utf8")).toContain('from "./store.ts"');

  const again = new Command("new", "protocol", "store");
  expect(await again.code()).toBe(4);
  expect(again.err).toMatchInlineSnapshot(`
    "paxoslab: store.ts already exists. Move it away, or choose another name.
    "
  `);
});

it("paxoslab new protocol rejects an invalid name", async () => {
  const command = new Command("new", "protocol", "my/lock");
  expect(await command.code()).toBe(2);
  expect(command.err).toMatchInlineSnapshot(`
    "paxoslab: "my/lock" is not a valid protocol name. Use letters, digits and hyphens, as in two-phase-queue.
    "
  `);
});

it("verify --explore writes the run as an HTML page", async () => {
  const command = new Command("verify", "store.ts", "--explore", "run.html");
  expect(await command.code()).toBe(1);
  expect(command.err).toBe("Wrote run.html\n");
  expect(await readFile(join(folder, "run.html"), "utf8")).toContain("paxoslabBoard.mount(");
});

it("verify --html writes a page with the verdict, the clients' calls and typical runs", async () => {
  const command = new Command("verify", "store.ts", "--html", "verdict.html");
  expect(await command.code()).toBe(1);
  expect(command.err).toBe("Wrote verdict.html\n");
  const page = await readFile(join(folder, "verdict.html"), "utf8");
  expect(page).toContain("Not linearizable: no order of the calls explains their results");
  expect(page).toContain("What happens in typical runs");
});

it("verify reports type errors below the verdict and in the JSON, unless --no-types is given", async () => {
  const code = await readFile(store(), "utf8");
  await writeFile(join(folder, "typed.ts"), `${code}\nexport const count: number = "two";\n`);
  const [words, json, without] = [
    new Command("verify", "typed.ts"),
    new Command("verify", "typed.ts", "--json"),
    new Command("verify", "typed.ts", "--no-types"),
  ];
  expect(await Promise.all([words.code(), json.code(), without.code()])).toEqual([1, 1, 1]);
  expect(words.out).toMatch(
    /^Violated: [^]*\n1 type error:\n\ntyped\.ts:\d+:14 TS2322: Type 'string' is not/,
  );
  expect(JSON.parse(json.out)).toMatchObject({
    kind: "violated",
    typeErrors: [{ file: "typed.ts", code: 2322 }],
  });
  expect(without.out).not.toContain("type error");
});

it("verify --watch runs again when the file is saved", async () => {
  const watching = new Command("verify", "store.ts", "--watch");
  await expect.poll(() => watching.err, { timeout: 30_000 }).toContain("Waiting for store.ts");
  expect(watching.out).toMatch(/^Violated/);
  const code = await readFile(store(), "utf8");
  await writeFile(store(), code.replace("attempts: 2", "attempts: 1"));
  await expect.poll(() => watching.out, { timeout: 30_000 }).toContain("Held: store");
  watching.interrupt();
  expect(await watching.code()).toBe(130);
});
