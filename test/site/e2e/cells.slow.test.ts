import { beforeAll, expect, it } from "vitest";
import type { FromWorker, MimeBundle, Outcome } from "../../../src/kernel/worker/protocol.ts";
import { WorkerProgram } from "./worker-program.ts";

let worker: WorkerProgram<FromWorker>;
let count = 0;

beforeAll(() => {
  worker = new WorkerProgram("cells");
});

/** What a cell prints, and its value or error as text. */
async function run(source: string): Promise<string> {
  const id = ++count;
  let printed = "";
  const outcome = await new Promise<Outcome>((resolve) => {
    worker.onMessage = (message) => {
      if (message.kind === "output") printed += message.text;
      if (message.kind === "display") printed += `${textIn(message.bundle)}\n`;
      if (message.kind === "done") resolve(message.outcome);
    };
    worker.post({ id, label: `In [${id}]`, source });
  });
  if (outcome.kind === "error") return printed + outcome.error.traceback.join("\n");
  return printed + (outcome.value ? textIn(outcome.value) : "");
}

const textIn = ({ data }: MimeBundle): string => data["text/plain"] as string;

it("in the browser kernel, show passes a Plotly figure to the page", async () => {
  const shown = Promise.withResolvers<MimeBundle>();
  const done = Promise.withResolvers<Outcome>();
  worker.onMessage = (message) => {
    if (message.kind === "display") shown.resolve(message.bundle);
    if (message.kind === "done") done.resolve(message.outcome);
  };
  const source = `import { show } from "paxoslab/figures"; show({ data: [{ type: "bar", x: [new Date(2026, 2, 1)] }] });`;
  worker.post({ id: ++count, label: `In [${count}]`, source });
  expect((await done.promise).kind).not.toBe("error");
  expect((await shown.promise).data["application/vnd.plotly.v1+json"]).toMatchObject({
    data: [{ type: "bar", x: ["2026-03-01 00:00:00.000"] }],
  });
});

it("the browser kernel reports the import of a missing export", async () => {
  expect(await run(`import { nothing } from "paxoslab/core"; nothing`)).toContain(
    'The module "paxoslab/core" does not provide an export named "nothing". If this worked with an earlier release',
  );
});

it("the browser kernel points from a missing entry point to the upgrade notes", async () => {
  expect(await run(`import { desks } from "paxoslab/protocols/desks"; desks`)).toContain("docs/upgrading.md");
});

it("the browser kernel reports an error with its cell and line", async () => {
  const error = await run("const rain = (x: number): number => {\n  return x + missing;\n};\nrain(1)");
  expect(error).toContain("ReferenceError: missing is not defined");
  expect(error).toMatch(/> 2 \| {3}return x \+ missing;/);
  expect(error).toMatch(/at rain \(In \[\d+\]:2:14\)/);
  expect(await run("const = 3;")).toMatch(/SyntaxError: .*\n? +at In \[\d+\]:1:/);
});

it("the browser kernel rejects assignment to a constant, and still runs the next cell", async () => {
  expect(await run("const fixed = 1; fixed = 2;")).toContain("Assignment to constant variable.");
  expect(await run("fixed + 1")).toBe("2");
});

it("the browser kernel returns the value of a final if, try or block", async () => {
  expect(await run('if (3 > 2) "chosen"\nelse "open"')).toBe("'chosen'");
  expect(await run('1; if (3 < 2) { "chosen" }')).toBe("");
  expect(await run('try { JSON.parse("{") } catch { "invalid" } finally { "done" }')).toBe("'invalid'");
  expect(await run("enum Phase { Prepare, Accept }\n{ Phase.Accept; }")).toBe("1");
});

it("in the browser kernel, a cell that runs again sees a global that has been shadowed since", async () => {
  await run("function grow() {\n  const size = 1\n  window.push(size)\n}");
  expect(await run("typeof Atomics")).toBe("'object'");
  await run("const Atomics = 1, window = []");
  expect(await run("typeof Atomics")).toBe("'number'");
  expect(await run("grow(); window")).toBe("[ 1 ]");
});

it("in the browser kernel, an earlier function sees a later class, and the rewriting does not show", async () => {
  const source = "function submit(call) { return new Request(call).of(); }";
  await run(source);
  await run("class Request {}");
  expect(await run("`${submit}`")).toBe(`'${source}'`);
  expect(await run("try { Request.of() } catch ({ message }) { message }")).toBe(
    "'Request.of is not a function'",
  );
  expect(await run('Request.prototype.of = () => 1; [submit("put x"), eval("new Request()")]')).toBe(
    "[ 1, Request {} ]",
  );
});

it("the browser kernel runs assignments in code without semicolons", async () => {
  await run("let round = 0");
  expect(await run("const step = 2\nround = step\nround++\nround")).toBe("3");
});

it("in the browser kernel, loops of every shape still run as they were written", async () => {
  const loops = `let sum = 0
    outer: for (const a of [1, 2]) for (let b = 0; ; b++) if (b > 1) continue outer; else sum += a
    for (const key in { a: 1 }) sum += key.length
    do sum++; while (sum < 9)
    while (sum++ < 99);
    sum`;
  expect(await run(loops)).toBe("100");
});

it("the browser kernel compares protocols, and opens an unsafe run", async () => {
  const call = 'await compare(["Raft", "PBFT"], { fault: "leader lies", runs: 3 })';
  expect(await run(`import { compare } from "paxoslab"; const result = ${call}; result`)).toContain(
    "unsafe in 3 of 3 runs",
  );
  expect(await run("result.open()")).toContain("both chosen");
});
