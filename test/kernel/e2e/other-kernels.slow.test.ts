import { describe, expect, it } from "vitest";
import { sharedSession, type Ran } from "./session.ts";

const { run, resultOf, errorOf, write } = sharedSession();

/** What a cell shows: the types of the messages with their data. */
async function shown(code: string): Promise<Ran["shown"]> {
  const ran = await run(code);
  expect(ran.error).toBeUndefined();
  return ran.shown;
}

describe("Deno compatibility", () => {
  it("shows values with Deno.jupyter", async () => {
    const bundle = `{ "text/markdown": "some *text*" }`;
    const markdown = ["display_data", { "text/markdown": "some *text*" }];
    expect(await shown(`await Deno.jupyter.display(${bundle}, { raw: true });`)).toEqual([markdown]);
    expect(await shown(`await Deno.jupyter.broadcast("display_data", { data: ${bundle} });`)).toEqual([
      markdown,
    ]);
    expect(await shown("Deno.jupyter.html`<b>hi</b>`")).toEqual([
      ["execute_result", { "text/html": "<b>hi</b>", "text/plain": "<b>hi</b>" }],
    ]);
    expect(await shown("Deno.jupyter.html`<i>${html`<b>hi</b>`}</i>`")).toMatchObject([
      ["execute_result", { "text/html": "<i><b>hi</b></i>" }],
    ]);
    expect(await shown(`({ [Deno.jupyter.$display]: () => (${bundle}) })`)).toMatchObject([
      ["execute_result", { "text/markdown": "some *text*" }],
    ]);
    const png = "new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a])";
    expect(await shown(`Deno.jupyter.image(${png})`)).toMatchObject([
      ["execute_result", { "image/png": "iVBORw0KGgo=" }],
    ]);
  });

  it("reads and writes files, and recognises their errors", async () => {
    const { result, error } = await run(`
      await Deno.mkdir("notes/old", { recursive: true });
      await Deno.writeTextFile("notes/a.txt", "hello");
      Deno.writeTextFileSync("notes/a.txt", " you", { append: true });
      const entries: Deno.DirEntry[] = [];
      for await (const entry of Deno.readDir("notes")) entries.push(entry);
      const text = await Deno.readTextFile("notes/a.txt");
      const { size } = await Deno.stat("notes/a.txt");
      await Deno.remove("notes", { recursive: true });
      let isGone = false;
      try { Deno.readTextFileSync("notes/a.txt"); } catch (error) { isGone = error instanceof Deno.errors.NotFound; }
      JSON.stringify([text, size, isGone, entries.filter((entry) => entry.isFile).map((entry) => entry.name)])
    `);
    expect(error).toBeUndefined();
    expect(result).toBe(`'["hello you",9,true,["a.txt"]]'`);
  });

  it("Deno.remove rejects a non-empty folder by default", async () => {
    const ran = await run(
      `Deno.mkdirSync("full"); Deno.writeTextFileSync("full/a", ""); await Deno.remove("full")`,
    );
    expect(ran.error).toMatch(/ENOTEMPTY/);
  });

  it("supports Deno.Command and Deno.test", async () => {
    const ran = await run(`
      const { code, stdout } = await new Deno.Command(Deno.execPath(), { args: ["-p", "6 * 7"] }).output();
      [code, new TextDecoder().decode(stdout).trim()]
    `);
    expect(ran.result).toBe("[ 0, '42' ]");
    const test = await run(
      `Deno.test("sum", async (t) => { await t.step("one", () => { throw new Error("not three"); }); });
       await new Promise((resolve) => setTimeout(resolve, 100));`,
    );
    expect(test.stderr).toMatch(/^one failed:\n[^]*not three/);
  });

  it("Deno.test.each runs one test per case", async () => {
    const { stderr } = await run(`
      const fail = (value) => { throw new Error(JSON.stringify(value)); };
      Deno.test.each([[1, 2]])("%#: %i + %i", (a, b) => fail(a + b));
      Deno.test.each([{ ward: { name: "Kurla" } }])("in $ward.name", fail);
      await new Promise((resolve) => Deno.test("last", () => resolve(0)));`);
    expect(stderr).toMatch(/^0: 1 \+ 2 failed:[^]*Error: 3[^]*^in Kurla failed:[^]*Error: \{"ward"/m);
  });

  it("Deno.spawn accepts a URL and piped stdin, and Deno.exitCode can be set", async () => {
    const { result } = await run(`
      const args = ["-e", "process.stdin.pipe(process.stdout)"];
      const child = Deno.spawn(require("node:url").pathToFileURL(process.execPath), { args, stdin: "piped", stdout: "piped" });
      await new Blob(["ja"]).stream().pipeTo(child.stdin);
      Deno.exitCode = 3;
      [await child.stdout.text(), child.stdin === child.stdin, Deno.exitCode]`);
    expect(result).toBe("[ 'ja', true, 3 ]");
  });

  it("opens files, and reads and writes parts of them", async () => {
    const { result, error } = await run(`
      using file = await Deno.open("part.txt", { read: true, write: true, create: true, truncate: true });
      await file.write(new TextEncoder().encode("hello you"));
      await file.seek(6, Deno.SeekMode.Start);
      const bytes = new Uint8Array(10);
      const count = await file.read(bytes);
      const end = file.readSync(bytes);
      const lines = (await Deno.open("part.txt")).readable.pipeThrough(new TextDecoderStream());
      [count, new TextDecoder().decode(bytes.subarray(0, 3)), end, (await Array.fromAsync(lines)).join("")]
    `);
    expect([error, result]).toEqual([undefined, "[ 3, 'you', null, 'hello you' ]"]);
  });

  it("Deno.serve keeps serving requests from later cells", async () => {
    const { stdout } = await run(`
      const server = Deno.serve({ port: 0 }, async (request) => {
        const { pathname } = new URL(request.url);
        if (pathname === "/broken") throw new Error("out of order");
        return Response.json({ pathname, got: await request.text() }, { status: 201 });
      });
      const home = \`http://localhost:\${server.addr.port}\`;
      await new Promise((resolve) => setTimeout(resolve, 50));
    `);
    expect(stdout).toMatch(/^Listening on http:\/\/127\.0\.0\.1:\d+\/\n$/);
    const asked = await run(`
      const answer = await fetch(\`\${home}/a\`, { method: "POST", body: "a letter" });
      const { status } = await fetch(\`\${home}/broken\`);
      JSON.stringify([answer.status, await answer.json(), status])
    `);
    expect(asked.result).toBe(`'[201,{"pathname":"/a","got":"a letter"},500]'`);
    const again = await run("Deno.serve({ port: server.addr.port }, () => new Response())");
    expect(again.error).toMatch(/^AddrInUse: Port \d+ is in use/);
    await run("await server.shutdown()");
    expect(await errorOf("await fetch(home)")).toMatch(/fetch failed/);
  });

  it.each([
    ["String(Deno.jupyter.html`<ul>${'<li>a</li>'}${undefined}</ul>`)", "'<ul><li>a</li></ul>'"],
    ["String(Deno.jupyter.md`a\\n${1}`)", "'a\\n1'"],
    ["Object.keys(Deno.errors).length", "25"],
    [
      "await Deno.stat('none').catch((error) => [error.name, error instanceof Deno.errors.InvalidData])",
      "[ 'NotFound', false ]",
    ],
    [
      "let name; try { new Deno.Command('no-such-program').spawn() } catch (error) { name = error.name } name",
      "'NotFound'",
    ],
    ["await Deno.spawn(Deno.execPath(), ['-p', '6 * 7'], { stdout: 'piped' }).stdout.json()", "42"],
    ["[{ [Symbol.for('Deno.customInspect')]: () => 'mine' }, { a: 1 }]", "[ mine, { a: 1 } ]"],
    ["require('tslab').versions.node === process.version", "true"],
  ])("%s", async (cell, result) => {
    expect(await run(cell)).toMatchObject({ error: undefined, result });
  });

  it("an unsupported API throws an error that suggests an alternative", async () => {
    const { error } = await run(`Deno.connect({ port: 80 })`);
    expect(error).toMatchInlineSnapshot(
      `"Error: Deno.connect is not supported by this kernel. Use connect from "node:net" instead."`,
    );
  });

  it("local modules can use Deno, although it is not a property of globalThis", async () => {
    await write({ "home.ts": `export const folder = (): string => Deno.cwd();` });
    const cell = `import { folder } from "./home.ts"; [folder() === process.cwd(), "Deno" in globalThis, typeof Deno]`;
    expect(await resultOf(cell)).toBe("[ true, false, 'object' ]");
    expect(await resultOf("const Deno = 5;\nDeno")).toBe("5");
    expect(await resultOf("Deno + 1")).toBe("6");
  });
});

it("the kernel supports tslab's display API", async () => {
  const cell = `
    import * as tslab from "tslab";
    tslab.display.html("<b>hi</b>");
    tslab.display.png(new Uint8Array([1, 2, 3]));
    const replaced = tslab.newDisplay();
    replaced.text("one");
    replaced.text("two");`;
  expect(await shown(cell)).toEqual([
    ["display_data", { "text/html": "<b>hi</b>" }],
    ["display_data", { "image/png": "AQID" }],
    ["display_data", { "text/plain": "one" }],
    ["update_display_data", { "text/plain": "two" }],
  ]);
});

it("a test of node:test prints why it fails", async () => {
  const { stdout, stderr } = await run(`
    import test from "node:test";
    import assert from "node:assert/strict";
    await test("sum", () => assert.equal(1 + 1, 3));
    await test("later", (context, done) => { setTimeout(() => done(new Error("too late")), 1); });
    await test("right", () => assert.equal(1 + 1, 2));`);
  expect(stdout).toMatch(/✖ sum[^]*✖ later[^]*✔ right/);
  expect(stderr).toMatch(/^sum failed:\n[^]*> 4 \| [^]*2 !== 3[^]*later failed:\n[^]*too late/);
  expect(stderr).not.toContain("right failed");
});

it("legacy and standard decorators both work without configuration", async () => {
  await run("const field = () => (target: object, key: string) => console.log(key);");
  const ran = [
    await run("class Car { @field() plate?: string }"),
    await run("const inject = (a, b, index) => console.log(index); class A { constructor(@inject x) {} }"),
    await run("const kind = (_, context) => console.log(context.kind); class B { @kind go() {} }"),
  ];
  expect(ran.map(({ stdout, result }) => result ?? stdout)).toEqual(["plate\n", "0\n", "method\n"]);
});

it("a worker and a fork start a TypeScript file of a CommonJS project", async () => {
  await write({
    "old/package.json": `{ "type": "commonjs" }`,
    "old/job.ts": `import { parentPort } from "node:worker_threads"; parentPort ? parentPort.postMessage(1) : process.send!(2);`,
  });
  const { result } = await run(`
    import { fork } from "node:child_process"; import { once } from "node:events"; import { Worker } from "node:worker_threads";
    [(await once(new Worker("./old/job.ts"), "message"))[0], (await once(fork("./old/job.ts"), "message"))[0]]`);
  expect(result).toBe("[ 1, 2 ]");
});
