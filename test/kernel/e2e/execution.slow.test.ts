import { expect, it } from "vitest";
import type { Message } from "../../../src/kernel/client/index.ts";
import { typed } from "../../support/typed.ts";
import { sharedSession } from "./session.ts";
import { needsPosix } from "../../support/needs.ts";

const session = sharedSession({ env: typed });
const { run, resultOf, ask } = session;

const types = (messages: readonly Message[]): readonly string[] =>
  messages.map(({ header }) => header.msg_type);

it("a cell's last expression is its result", async () => {
  expect(await resultOf("const x: number = 41; x + 1")).toBe("42");
  expect(await resultOf("({ a: [1, 'two'] })")).toBe("{ a: [ 1, 'two' ] }");
  expect(await resultOf("await Promise.resolve('later')")).toBe("'later'");
  expect(await resultOf("10n ** 20n")).toBe("100000000000000000000n");
  expect(await resultOf("export default 5")).toBe("5");
  expect(await resultOf("if (x) { 5 }")).toBe("5");
  expect(await resultOf("{ x; }")).toBe("41");
  for (const code of ["const y = 1", "undefined", "", "// only a comment", "for (const n of [5]) n"]) {
    expect(await resultOf(code), code).toBeUndefined();
  }
});

it("execute_request counts executions, publishes execute_input and honours `silent`", async () => {
  const first = await run("1");
  const count = first.reply.execution_count ?? 0;
  expect(first.reply.status).toBe("ok");
  expect(types(first.messages)).toEqual(["execute_input", "execute_result"]);
  expect(first.messages[0]?.content).toEqual({ code: "1", execution_count: count });
  const silent = await run("console.log(2); var seen = 'by the next cell'; 2", { silent: true });
  expect(silent.messages).toEqual([]);
  expect(await run("seen", { storeHistory: false })).toMatchObject({
    result: "'by the next cell'",
    reply: { execution_count: count },
  });
  expect((await run("3")).reply.execution_count).toBe(count + 1);
});

it("user_expressions are evaluated after the cell, and fail independently", async () => {
  const asked = { sum: "total * 2", shown: "({ a: 1 })", broken: "null!.x", wrong: "1 +", later: "await 5" };
  const reply = await ask("execute_request", { code: "let total = 21", user_expressions: asked });
  expect(reply["user_expressions"]).toMatchObject({
    sum: { status: "ok", data: { "text/plain": "42" }, metadata: {} },
    shown: { status: "ok", data: { "text/plain": "{ a: 1 }" } },
    broken: { status: "error", ename: "TypeError", traceback: [expect.any(String), expect.any(String)] },
    wrong: { status: "error", ename: "SyntaxError" },
    later: { status: "ok", data: { "text/plain": "5" } },
  });
  const failed = await ask("execute_request", { code: "throw 1", user_expressions: { never: "total = 0" } });
  expect(failed).toMatchObject({ status: "error" });
  expect(await resultOf("total")).toBe("21");
});

it("100,000 lines arrive completely, in order, before the cell is done", async () => {
  const { stdout, messages } = await run("for (let i = 0; i < 100_000; i++) console.log(i)");
  expect(stdout).toBe(Array.from({ length: 100_000 }, (_, i) => `${i}\n`).join(""));
  expect(messages.length).toBeLessThan(5_000);
});

it("stdout, stderr and the result keep their order across console and stream writes", async () => {
  const { messages } = await run(
    "console.log(1); console.error(2); process.stdout.write('3'); process.stderr.write(Buffer.from('4')); 5",
  );
  const shown = messages.map(({ content }) => [content["name"], content["text"] ?? content["data"]]);
  expect(shown.slice(1)).toEqual([
    ["stdout", "1\n"],
    ["stderr", "2\n"],
    ["stdout", "3"],
    ["stderr", "4"],
    [undefined, { "text/plain": "5" }],
  ]);
});

it("the output of a child process with inherited stdio appears in the cell", needsPosix, async () => {
  const { stdout, stderr } = await run(
    `import { execSync } from "node:child_process"; execSync("echo out; echo err >&2", { stdio: "inherit" });`,
  );
  expect({ stdout, stderr }).toEqual({ stdout: "out\n", stderr: "err\n" });
});

it("delayed output is attributed to the cell that scheduled it", async () => {
  const { kernel } = session;
  const heard = session.listen();
  await run("const tell = () => console.log('late')");
  const first = kernel.execute("setTimeout(tell, 50)");
  const second = kernel.execute("void Promise.resolve().then(() => setTimeout(tell, 60))");
  await Promise.all([first.reply, second.reply]);
  const late = () => heard.filter(({ content }) => content["text"] === "late\n");
  await expect
    .poll(() => late().map(({ parent_header: parent }) => parent.msg_id))
    .toEqual([first.id, second.id]);
});

it("with stop_on_error, cells queued behind a failing cell get no execution count", async () => {
  const numbers = async (stopOnError: boolean): Promise<readonly (number | null)[]> => {
    const sent = ["1", "throw 1", "2", "3"].map((code) => session.kernel.execute(code, { stopOnError }));
    const replies = await Promise.all(sent.map(async ({ reply }) => reply));
    const first = replies[0]?.execution_count ?? 0;
    return replies.map(({ execution_count: count }) => count && count - first);
  };
  expect(await numbers(true)).toEqual([0, 1, null, null]);
  expect(await numbers(false)).toEqual([0, 1, 2, 3]);
});

it("Jupyter.display renders a result, and paxoslab.publish sends and updates displays", async () => {
  const { messages } = await run(`
    const publish = Reflect.get(globalThis, Symbol.for("paxoslab.publish"));
    publish({ data: { "text/plain": "first" }, transient: { display_id: "d" } });
    publish({ data: { "text/plain": "second" }, transient: { display_id: "d" } }, { update: true });
    ({ [Symbol.for("Jupyter.display")]: async () => ({ "text/html": "<b>4</b>", "image/png": new Uint8Array([1, 2]) }) })
  `);
  expect(types(messages)).toEqual(["execute_input", "display_data", "update_display_data", "execute_result"]);
  expect(messages[2]?.content).toEqual({
    data: { "text/plain": "second" },
    metadata: {},
    transient: { display_id: "d" },
  });
  expect(messages[3]?.content["data"]).toMatchObject({ "text/html": "<b>4</b>", "image/png": "AQI=" });
});

it("kernel_info, is_complete, complete, inspect and comm_info requests get valid replies", async () => {
  const { kernel } = session;
  expect(await kernel.kernelInfo()).toMatchObject({
    status: "ok",
    language_info: { name: "typescript", mimetype: "text/typescript", file_extension: ".ts" },
  });
  expect(await ask("is_complete_request", { code: "f(" })).toEqual({ status: "incomplete", indent: "  " });
  expect(await ask("complete_request", { code: "zzz", cursor_pos: 3 })).toMatchObject({
    status: "ok",
    matches: [],
  });
  expect(await ask("inspect_request", { code: "zzz", cursor_pos: 3 })).toMatchObject({
    status: "ok",
    found: false,
  });
  expect(await ask("comm_info_request", {})).toEqual({ status: "ok", comms: {} });
  expect(await ask("is_complete_request", { code: 4 })).toMatchObject({ status: "error" });
});

it("an invalid history_request gets an error reply", async () => {
  expect(await ask("history_request", { hist_access_type: "guess" })).toMatchObject({
    status: "error",
    evalue: expect.stringContaining(`"tail", "range" or "search"`),
  });
  expect(await ask("history_request", { hist_access_type: "tail", n: "many" })).toMatchObject({
    status: "error",
    evalue: expect.stringContaining("n must be an integer"),
  });
});

it("a cell's result survives a garbage collection just after the cell ends", async () => {
  const { result, error } = await run(`
    require("node:v8").setFlagsFromString("--expose-gc");
    const collect = require("node:vm").runInNewContext("gc");
    void (async () => { for (let i = 0; i < 6; i++) { await null; collect(); } })();
    42`);
  expect([error, result]).toEqual([undefined, "42"]);
});
