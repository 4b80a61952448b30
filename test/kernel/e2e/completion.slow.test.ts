import { beforeAll, describe, expect, it } from "vitest";
import { typed } from "../../support/typed.ts";
import { printed, sharedSession } from "./session.ts";

const session = sharedSession({ env: typed });
const { run, ask } = session;

interface CompleteReply {
  readonly status: string;
  readonly matches: readonly string[];
  readonly cursor_start: number;
  readonly cursor_end: number;
  readonly metadata: { readonly _jupyter_types_experimental: readonly object[] };
}

/** Completes the code at the mark; the protocol counts code points. */
async function complete(marked: string): Promise<CompleteReply> {
  const content = await ask("complete_request", place(marked));
  return content as unknown as CompleteReply;
}

async function inspect(marked: string, detail = 0): Promise<string> {
  const content = await ask("inspect_request", {
    ...place(marked),
    detail_level: detail,
  });
  const data = content["data"] as Readonly<Record<string, string>>;
  return content["found"] === true ? (data["text/plain"] ?? "") : "nothing";
}

function place(marked: string): { readonly code: string; readonly cursor_pos: number } {
  const [before = "", after = ""] = marked.split("¦");
  return { code: before + after, cursor_pos: Array.from(before).length };
}

it("complete_request offers names from earlier cells, with their types", async () => {
  await run("/** All of them. */ const members = ['Ada']; class Vote { for = 1; against = 2 }");
  expect(await complete("memb¦")).toEqual({
    status: "ok",
    matches: ["members"],
    cursor_start: 0,
    cursor_end: 4,
    metadata: {
      _jupyter_types_experimental: [
        { text: "members", type: "variable", signature: "const members: string[]", start: 0, end: 4 },
      ],
    },
  });
  expect((await complete("new Vote().¦")).matches).toEqual(["against", "for"]);
  expect((await complete("members.toS¦")).matches).toContain("toSorted");
});

it("complete_request offers names from the unfinished cell, with positions in code points", async () => {
  const reply = await complete("const 数 = '🦜'; const parrot = 数; /* 🦜 */ parr¦\nif (");
  expect(reply).toMatchObject({ matches: ["parrot"], cursor_start: 41, cursor_end: 45 });
});

it("complete_request offers module names and exports", async () => {
  expect((await complete("import { joi¦ } from 'node:path'")).matches).toEqual(["join"]);
  expect((await complete("import {} from 'node:pa¦'")).matches).toContain("node:path");
});

it("inspect_request returns type and documentation, and the source at detail level 1", async () => {
  const { reply } = await run("/** Doubles a number. */\nfunction twice(n: number) {\n  return 2 * n;\n}");
  expect(await inspect("tw¦ice(2)")).toBe("function twice(n: number): number\nDoubles a number.");
  expect(await inspect("'🦜'; twice(¦")).toContain("twice(n: number): number");
  expect(await inspect("twice¦", 1)).toContain(
    `Declared at In [${reply.execution_count}]:2:\n\nfunction twice`,
  );
  expect(await inspect("¦")).toBe("nothing");
});

it("completion and inspection work while a cell loops, and completion sees that cell's names", async () => {
  const { kernel } = session;
  await run("const kept = 1");
  const running = kernel.execute("const running = [1, 2];\nconsole.log(running);\nwhile (true) {}");
  for await (const { header } of running) if (header.msg_type === "stream") break;
  expect((await complete("kep¦")).matches).toEqual(["kept"]);
  expect((await complete("running.toRe¦")).matches).toEqual(["toReversed"]);
  expect(await inspect("kept¦")).toBe("const kept: 1");
  await kernel.interrupt();
  expect((await running.reply).status).toBe("error");
});

it("an invalid complete_request gets an error reply", async () => {
  const content = await ask("complete_request", { code: "x", cursor_pos: "end" });
  expect(content).toMatchObject({
    status: "error",
    evalue: "complete_request: cursor_pos must be a non-negative number.",
  });
});

it("inspect_request with `problems` returns the type errors of unexecuted code", async () => {
  await run("const members = 5;");
  const problemsIn = async (code: string): Promise<unknown> => {
    const request = { code, cursor_pos: 0, problems: true };
    const content = await ask("inspect_request", request);
    return (content["metadata"] as { readonly paxoslab?: { readonly problems?: unknown } }).paxoslab
      ?.problems;
  };
  const message = "Type 'number' is not assignable to type 'string'.";
  expect(await problemsIn("/* 🦜 */ const ward: string = members;")).toEqual([
    { start: 14, end: 18, message },
  ]);
  expect(await problemsIn("%types off\nconst ward: string = members;")).toEqual([]);
  // What was only typed declares nothing.
  expect(await problemsIn("ward")).toEqual([{ start: 0, end: 4, message: "Cannot find name 'ward'." }]);
});

it("a later cell continues a namespace, until the name is declared as something else", async () => {
  await run("namespace Geo { export const pi = 3; export interface Point { x: number } }");
  await run("export namespace Geo { export let e = 2 }");
  const continued = await run(
    "namespace Geo { export const origin: Point = { x: 1 } }; Geo.pi + Geo.e + Geo.origin.x",
  );
  expect(continued).toMatchObject({ result: "6", error: undefined });
  expect((await complete("Geo.¦")).matches).toEqual(["e", "origin", "pi"]);
  await run("const Geo = { other: 1 }");
  expect((await run("namespace Geo { export const fresh = 1 }; Geo")).result).toBe("{ fresh: 1 }");
  expect((await complete("Geo.¦")).matches).toEqual(["fresh"]);
});

describe("completion of runtime keys, for a value whose type has no members", () => {
  beforeAll(async () => {
    await session.write({ "parsed.bin": "" });
    const { error } = await run(`
      const parsed = await new Response('{"alpha":1,"beta":{"gamma":[{"delta":"d"}]},"first name":{"it\\'s":null}}').json();
      let calls = 0;
      const traps = new Proxy({}, { get: () => void (calls += 1) });
      const guarded: any = { get lazy() { calls += 1; return { a: 1 } }, load() { calls += 1; return parsed }, proxy: new Proxy({ a: 1 }, traps) };
      guarded.heir = Object.create(guarded.proxy);
      calls = 0;`);
    expect(error).toBeUndefined();
  });

  /** The code after accepting each match. */
  async function completed(code: string): Promise<readonly string[]> {
    const { matches, cursor_start: start } = await complete(`${code}¦`);
    return matches.map((match) => code.slice(0, start) + match);
  }

  it.each([
    ["parsed.", ["parsed.alpha", "parsed.beta"]],
    ["[...parsed.be", ["[...parsed.beta"]],
    ["parsed?.beta!.gamma[0]?.", ["parsed?.beta!.gamma[0]?.delta"]],
    ["parsed.beta\n  .gamma.flatM", ["parsed.beta\n  .gamma.flatMap"]],
    ["parsed.beta.gamma[0].delta.len", ["parsed.beta.gamma[0].delta.length"]],
    ['parsed["', ['parsed["alpha', 'parsed["beta', 'parsed["first name']],
    ['parsed["first name"][\'', ["parsed[\"first name\"]['it\\'s"]],
    ["parsed.fi", ['parsed["first name"]']],
    ["parsed?.fi", ['parsed?.["first name"]']],
    ["`${parsed.al", ["`${parsed.alpha"]],
    ['String("parsed.b', ['String("parsed.bin']],
    ["parsed.missing.deeper.", []],
    ['parsed.alpha.missing["', []],
  ])("%j", async (code, expected) => expect(await completed(code)).toEqual(expected));

  it("runs no getters, proxy traps or calls", async () => {
    expect(await completed("guarded.la")).toEqual(["guarded.lazy"]);
    for (const code of [
      "guarded.lazy.",
      "guarded.proxy.",
      "guarded.proxy.a.",
      "guarded.heir.",
      "guarded.load().",
      "guarded.load().parsed.",
    ])
      expect(await completed(code)).toEqual([]);
    expect((await run("calls")).result).toBe("0");
  });

  it("returns no matches instead of waiting for a busy cell", async () => {
    const heard = session.listen();
    const running = run('console.log("computing"); while (true);');
    await expect.poll(() => printed(heard)).toContain("computing");
    expect(await completed("parsed.al")).toEqual([]);
    await session.kernel.interrupt();
    await running;
    expect(await completed("parsed.al")).toEqual(["parsed.alpha"]);
  });
});
