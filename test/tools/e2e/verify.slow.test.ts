import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { typeErrorsIn } from "../../../src/tools/protocol-file/type-errors.ts";
import { serverWith } from "../../cli/e2e/bad-steps/table.ts";
import { writeFiles } from "../../support/folders.ts";
import { program } from "../../support/program.ts";

interface Ran {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs `paxoslab verify …` as a user would; `onStart` may send it a signal. */
async function verify(args: readonly string[], onStart?: (pid: number) => void): Promise<Ran> {
  const child = spawn(process.execPath, [program, "verify", ...args], { cwd: folder });
  let [out, err] = ["", ""];
  child.stdout.on("data", (text: Buffer) => (out += text.toString()));
  child.stderr.on("data", (text: Buffer) => (err += text.toString()));
  if (child.pid !== undefined) onStart?.(child.pid);
  const code = await new Promise<number | null>((resolve) => child.on("close", resolve));
  return { code, out, err };
}

let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "verify-"));
});
afterAll(async () => rm(folder, { recursive: true }));

const write = async (name: string, code: string): Promise<void> => writeFile(join(folder, name), code);

const coin = `
import { unchanged } from "paxoslab/core";
const protocol = {
  name: "a coin",
  initial: () => 0,
  step: (state: number, input: { kind: string }) =>
    input.kind === "request" ? { state: 1, effects: [{ kind: "decide", decision: "heads" }] } : unchanged(state),
};
const once = { name: "one side", initial: 0, observe: (seen: number) => seen, violation: () => null };
export default { protocol, nodes: 1, requests: [{ node: 0, request: "toss" }], properties: [once] };
`;

describe.concurrent("paxoslab verify", () => {
  it("--walk finds a violation that --seed and --replay reproduce", async () => {
    const { out, code } = await verify(["naive-majority", "--walk", "--seed", "7", "--save", "walked.json"]);
    expect(code).toBe(1);
    const seed = /--walk --seed (\d+)/.exec(out)?.[1];
    expect(Number(seed)).toBeGreaterThanOrEqual(7);
    const again = await verify(["naive-majority", "--walk", "--seed", seed!]);
    expect(again.out).toBe(out);
    expect((await verify(["--replay", "walked.json"])).code).toBe(1);
    expect((await verify(["--replay", "walked.json", "--save", "copy.json"])).err).toContain(
      "this run is already saved in walked.json",
    );
  });

  it("--walk without a violation reports how often each `sometimes` property held", async () => {
    const { out, code } = await verify(["single-decree", "--walk", "500"]);
    expect(out).toMatch(/^No violation in 500 random walks .* evidence, not proof/);
    expect(out).toMatch(/Runs in which each `sometimes` property held: a value is learned, \d+/);
    expect(code).toBe(0);
  });

  it.each(["--walk", "--random"])("%s warns that liveness properties were not fully checked", async (way) => {
    const { out } = await verify(["duel", way, "50"]);
    expect(out).toContain('liveness properties were not fully checked: "a plan is chosen".');
  });

  it("exits with 0 for register-paxos, with the published state counts", async () => {
    const { code, out } = await verify(["--model", "register-paxos", "--clients", "2"]);
    expect(out).toContain("16,668 unique states of 32,971 generated, depth 21");
    expect(code).toBe(0);
  });

  it("loads a model as an ES module that imports paxoslab, even in a CommonJS project", async () => {
    // In the shared folder, a concurrent test could read this package.json before it is complete.
    await mkdir(join(folder, "commonjs"));
    await write("commonjs/package.json", '{ "type": "commonjs" }');
    await write("commonjs/coin.ts", coin);
    const { code, out, err } = await verify(["commonjs/coin.ts"]);
    expect(err).toBe("");
    expect(out).toContain("Held: a coin");
    expect(code).toBe(0);
  });

  it.each([
    ["CAPITAL.TS", Buffer.from(coin)],
    ["powershell.ts", Buffer.from(`\uFEFF${coin}`, "utf16le")],
  ])("reads a file as Windows programs write it: %s", async (name, bytes) => {
    await writeFile(join(folder, name), bytes);
    const { code, out } = await verify([name, "--no-types"]);
    expect([code, out]).toEqual([0, expect.stringContaining("Held: a coin")]);
  });

  it("verifies a file whose project has an invalid compiler option, and says that its types were not checked", async () => {
    writeFiles(folder, {
      "invalid/tsconfig.json": JSON.stringify({ compilerOptions: { lib: ["dome"] } }),
      "invalid/lock.ts": await readFile(new URL("../../../docs/examples/lock.ts", import.meta.url), "utf8"),
    });
    const { code, err } = await verify(["invalid/lock.ts"]);
    expect([code, err]).toEqual([1, expect.stringMatching(/types were not checked: .*option.*--lib/)]);
  });

  it("--test writes a test without type errors", async () => {
    await write(
      "lock.ts",
      await readFile(new URL("../../../docs/examples/lock.ts", import.meta.url), "utf8"),
    );
    expect((await verify(["lock.ts", "--no-types", "--test", "lock.test.ts"])).code).toBe(1);
    const errors = await typeErrorsIn(join(folder, "lock.test.ts"));
    // This folder has no vitest.
    expect(errors.filter(({ message }) => !message.includes("'vitest'"))).toEqual([]);
  });

  it.each([
    ["--max-states", "99"],
    ["--runs", "1"],
    ["--random", "50"],
  ])("%s describes runs with the protocol's own `phrases`", async (...flags) => {
    const name = `phrases${flags[0]}.ts`;
    const said = coin.replace(
      "initial: () => 0,",
      'initial: () => 0, phrases: { wish: () => "to toss the coin" },',
    );
    const broken = said.replace(
      "(seen: number) => seen, violation: () => null",
      '(seen, _, { kind }) => (kind === "decide" ? 1 : seen), violation: (seen) => (seen ? "heads" : null)',
    );
    await write(name, flags[0] === "--runs" ? said : broken);
    expect((await verify([name, "--no-types", ...flags])).out).toContain("to toss the coin");
  });

  it("ends a long search early when a concurrent random walk finds a violation", async () => {
    // A search of 24 bits meets the last state last, and a walk goes straight there.
    await write(
      "bits.ts",
      `export const nodes = 24;
       export const requests = Array.from({ length: nodes }, (_, node) => ({ node, request: "set" }));
       export const protocol = { name: "bits", initial: () => 0, step: (state, { kind }) => ({ state: kind === "request" ? 1 : state, effects: [] }) };
       const observe = (count, _, { kind }) => count + Number(kind === "request");
       export const properties = [{ name: "a bit is clear", initial: 0, observe, violation: (count) => (count === nodes ? "none is" : null) }];`,
    );
    const { out, code } = await verify(["bits.ts", "--no-types", "--exact"]);
    expect(out).toMatch(/^Violated: a bit is clear[^]*Found by a random walk/);
    expect(code).toBe(1);
  });

  it("--json says which search decided, and --exact selects the exact one", async () => {
    const json = async (...flags: string[]): Promise<unknown> =>
      JSON.parse((await verify(["raft", "--json", ...flags])).out);
    expect(await json()).toMatchObject({ kind: "held", search: "reduced", states: 742 });
    expect(await json("--exact")).toMatchObject({ kind: "held", search: "exact", states: 174_541 });
  });

  it("exits with 0 for Lamport’s message-set specification, after 3,921 states", async () => {
    const { code, out } = await verify(["--model", "message-set-paxos", "--ballots", "2"]);
    expect(out).toContain("3,921 unique states");
    expect(code).toBe(0);
  });

  it("exits with 1 on a violation, and saves the counterexample for --replay and as a test", async () => {
    const saved = ["--save", "found.json", "--test", "found.test.ts"];
    const found = await verify(["naive-first-come", "--minimise", ...saved]);
    expect(found.code).toBe(1);
    expect(found.out).toMatch(/^Violated: agreement, in first come, first served after 4 steps/);

    const replayed = await verify(["--replay", "found.json"]);
    expect(replayed.code).toBe(1);
    expect(replayed.out).toContain("Violated: agreement");
    expect(await readFile(join(folder, "found.test.ts"), "utf8")).toContain(
      "expect(run.violation, playedText(run)).toBeNull();",
    );
  });

  it("exits with 3 at --max-states", async () => {
    const { code, out } = await verify(["single-decree", "--max-states", "1000"]);
    expect(out).toContain("the state limit was reached");
    expect(code).toBe(3);
  });

  it("exits with 3 at --max-seconds", async () => {
    const { code, out } = await verify([
      "single-decree",
      "--ballots",
      "9",
      "--crashes",
      "2",
      "--max-seconds",
      "0.3",
    ]);
    expect(out).toContain("ran out of time");
    expect(code).toBe(3);
  });

  it("prints the partial result and exits with 130 on Ctrl-C", async () => {
    // A protocol without end that says when its search is about to begin.
    await write(
      "endless.ts",
      `import { writeFileSync } from "node:fs";
       export const nodes = 1;
       export const requests = [{ node: 0, request: "go" }];
       const again = (state) => ({ state, effects: [{ kind: "set-timer", timer: "next", after: { min: 1, max: 1 } }] });
       const step = (state, input) => {
         if (state === 1_000) writeFileSync("endless.started", "");
         return again(input.kind === "start" ? state : state + 1);
       };
       export const protocol = { name: "endless", initial: () => 0, step };
       export const deadMessages = "kept";`,
    );
    const { code, out } = await verify(["endless.ts"], (pid) => {
      const poll = setInterval(() => {
        if (!existsSync(join(folder, "endless.started"))) return;
        clearInterval(poll);
        process.kill(pid, "SIGINT");
      }, 20);
    });
    expect(out).toMatch(/^No violation so far in [\d,]+ states of endless/);
    expect(code).toBe(130);
  });

  it("a step that throws is located in its file, and what it printed is kept apart from the JSON", async () => {
    await write(
      "throws (1).ts",
      `const step = (state: null, input: { kind: string }) => {
         console.log("got", input.kind);
         return { state: input.kind === "request" ? state!["field"] : state, effects: [] };
       };
       export default { protocol: { name: "faulty", initial: () => null, step }, nodes: 1, requests: [{ node: 0, request: "go" }] };`,
    );
    const flags = ["--json", "--no-types", "--max-memory", "8000", "--threads", "4"];
    const { code, out, err } = await verify(["throws (1).ts", ...flags]);
    expect([code, out]).toEqual([5, ""]);
    // A thread's notices and its output travel on separate channels, so either may arrive first.
    expect(err).toMatch(/at most 2 threads.*at most 3,328 MB.*paxoslab: throws/s);
    expect(err).toMatch(/got start\n.*got request\n.*paxoslab: throws/s);
    expect(err).toMatch(/paxoslab: throws \(1\)\.ts:3:\d+: faulty throws.*\n1\. A client asks/s);
  });

  it("--json prints the verdict and the counterexample", async () => {
    const { out } = await verify(["naive-first-come", "--json"]);
    const result = JSON.parse(out) as { kind: string; counterexample: { script: unknown[] } };
    expect(result.kind).toBe("violated");
    expect(result.counterexample.script).toHaveLength(4);
  });

  it("--random prints a seed that reproduces the violation", async () => {
    const { out, code } = await verify(["naive-majority", "--random", "100"]);
    const seed = /--random 1 --seed (\d+)/.exec(out)?.[1];
    expect(code).toBe(1);
    const again = await verify(["naive-majority", "--random", "1", "--seed", seed!]);
    expect(again.out.split("\n").slice(2)).toEqual(out.split("\n").slice(2));
  });

  it("lists the built-in models when given no arguments", async () => {
    const { out, code } = await verify([]);
    expect(out).toContain("register-paxos:");
    expect(code).toBe(0);
  });
});

describe.concurrent("paxoslab verify with a custom model file", () => {
  const own = `
    export const nodes = ["Bandra", "Kurla"];
    export const requests = [{ node: 0, request: "go" }];
  `;

  it("explores all its states", async () => {
    await write(
      "own.ts",
      `${own}
       export const protocol = {
         name: "gossip",
         initial: () => ({ heard: false }),
         step: (state, input) => input.kind === "request"
           ? { state: { heard: true }, effects: [{ kind: "send", to: 1, message: "psst" }] }
           : input.kind === "message" ? { state: { heard: true }, effects: [] } : { state, effects: [] },
       };
       export const sometimes = [{ name: "all have heard", state: ({ nodes }) => nodes.every(({ state }) => state?.heard) }];`,
    );
    const { out, code } = await verify(["own.ts"]);
    expect(out).toContain("Held: gossip satisfies every property in all 3 states");
    expect(code).toBe(0);
  });

  it("reports a step that mutates its state, with the state and the input", async () => {
    const step = `step(state, input) { if (input.kind === "request") state.count++; return { state, effects: [] }; }`;
    await write(
      "mutates.ts",
      `${own} export const protocol = { name: "gossip", initial: () => ({ count: 0 }), ${step} };`,
    );
    const { err, code } = await verify(["mutates.ts"]);
    expect(err).toContain(
      ': gossip changes its input at node 0, in state {"count":0}, on input {"kind":"request","request":"go"}',
    );
    expect(code).toBe(5);
  });

  it("detects a step that depends on hidden state in another module", async () => {
    await write("memory.ts", `let first; export const remember = (request) => (first ??= request);`);
    await write(
      "first-wins.ts",
      `import { remember } from "./memory.ts";
       const step = (state, input) => ({ state: input.kind === "request" ? remember(input.request) : state, effects: [] });
       export const protocol = { name: "first wins", initial: () => null, step };
       export const nodes = 1;
       export const requests = ["a", "b"].map((request) => ({ node: 0, request }));
       export const sometimes = [{ name: "asked", event: (_, { kind }) => kind === "request" }];`,
    );
    const { err, code } = await verify(["first-wins.ts"]);
    expect(err).toContain("it depends on something outside its state and input");
    expect(code).toBe(5);
  });

  it("exits with 5 if a violation does not reproduce on a freshly loaded copy", async () => {
    await write(
      "history.ts",
      `const seen = new Set();
       const step = (state, input) => ({ state: input.kind === "request" ? (state ?? input.request) : state, effects: [] });
       export const protocol = { name: "first wins", initial: () => null, step };
       export const nodes = 1;
       export const requests = ["a", "b"].map((request) => ({ node: 0, request }));
       export const invariants = [({ nodes: [{ state }] }) => state === null || seen.add(state).size === 1];`,
    );
    await write(
      "shared.ts",
      `import { withClients } from "paxoslab/check";
       import { linearizability, register } from "paxoslab/properties";
       let shared = 0;
       function step(state, { kind, from, message }) {
         if (kind !== "message") return { state, effects: [] };
         const { sequence, operation } = message;
         if (operation.kind === "write") shared = operation.value;
         const reply = { kind: "reply", sequence, result: operation.kind === "read" ? shared : "ok" };
         return { state, effects: [{ kind: "send", to: from, message: reply }] };
       }
       const clients = { A: [{ kind: "write", value: 1 }], B: [{ kind: "read" }] };
       export default {
         ...withClients({ name: "store", initial: () => 0, step }, { servers: 1, clients }),
         properties: [linearizability(register(0))],
       };`,
    );
    // These two misbehave only once earlier runs have filled a variable of the module.
    await write(
      "kv-server.ts",
      `const seen = new Set(); ${serverWith("if (isNow) return { state, effects: [reply('stale')] };", "sequence === 1 && seen.add(seen.size).size > 100")}`,
    );
    await write(
      "counts-runs.ts",
      `${coin.replace("export default", "let tosses = 0; const model =")}
       const step = (state, input) => (input.kind === "request" && ++tosses > 3 ? protocol.step(state, input) : unchanged(state));
       const silence = { name: "silence", initial: 0, observe: (count, _, { kind }) => (kind === "decide" ? 1 : count), violation: (count) => (count > 0 ? "a decision" : null) };
       export default { ...model, protocol: { ...protocol, step }, properties: [silence] };`,
    );
    for (const args of [
      ["history.ts"],
      ["shared.ts", "--rounds", "5000"],
      ["kv-server.ts", "--rounds", "5000"],
      ["counts-runs.ts", "--random", "50"],
    ]) {
      expect(await verify(args)).toMatchObject({
        code: 5,
        out: "",
        err: expect.stringContaining("does not when it is replayed on a freshly loaded copy"),
      });
    }
  });

  it("reports a model without properties as vacuous, and exits with 6", async () => {
    await write(
      "idle.ts",
      `${own} export const protocol = { name: "idle", initial: () => 0, step: (state) => ({ state, effects: [] }) };`,
    );
    const { out, code } = await verify(["idle.ts", "--json"]);
    expect(JSON.parse(out)).toMatchObject({
      kind: "vacuous",
      gaps: [expect.stringContaining("Nothing was checked")],
    });
    expect(code).toBe(6);
  });

  it("--replay runs another file's counterexample against the given file", async () => {
    const step = (more: string): string =>
      `export const protocol = { name: "gossip", initial: () => 0, step: (state, input) => ({ state, effects:
         input.kind === "request" ? [{ kind: "send", to: 1, message: "psst" }] : input.kind === "message" ${more} ? [{ kind: "decide", decision: 1 }] : [] }) };
       export const properties = [{ name: "silence", initial: 0, observe: (count, _, { kind }) => (kind === "decide" ? 1 : count), violation: (count) => (count > 0 ? "somebody talks" : null) }];`;
    await write("talks.ts", own + step(""));
    await write("mended.ts", own + step("&& state > 0"));
    expect((await verify(["talks.ts", "--save", "talks.json"])).code).toBe(1);
    expect((await verify(["--replay", "talks.json"])).code).toBe(1);
    expect((await verify(["mended.ts", "--replay", "talks.json"])).code).toBe(0);
    expect((await verify(["missing.ts", "--replay", "talks.json"])).err).toContain(
      "File not found: missing.ts",
    );
  });

  it.each(["for (;;);", "for (const all = []; ; ) all.push(new Array(1000).fill(1));"])(
    "holds a model that would run `%s` only on a duplicate, which its network never makes",
    async (loop) => {
      const file = `speculative-${loop.length}.mjs`;
      await write(
        file,
        `const step = (state, input) => {
           if (input.kind === "start") return { state, effects: [{ kind: "send", to: 0, message: "once" }] };
           if (state === 1) ${loop}
           return { state: 1, effects: [] };
         };
         export default { nodes: 1, protocol: { name: "once", initial: () => 0, step }, invariants: [() => true] };`,
      );
      const { out, err, code } = await verify([file]);
      expect(out + err).toContain("the exact search started again");
      expect(code).toBe(0);
    },
  );

  it("--explore does not wait for a model that never finishes loading in a browser", async () => {
    await write("waits.ts", `${coin}\nawait 0; while (typeof process === "undefined");`);
    const { err, code } = await verify(["waits.ts", "--explore", "waits.html", "--step-seconds", "2"]);
    expect(err).toContain("does not load in a browser: Script execution timed out after 2000ms");
    expect(code).toBe(0);
  });

  it("exits with 4 if the file exports no protocol", async () => {
    await write("empty.ts", "export {};");
    const { err, code } = await verify(["empty.ts"]);
    expect(err).toContain("empty.ts exports no protocol");
    expect(code).toBe(4);
  });
});

it("paxoslab verify exits with 2 and a message for an out-of-range option", async () => {
  const { err, code } = await verify(["single-decree", "--nodes", "99"]);
  expect(err).toBe("paxoslab: --nodes of single-decree must be an integer from 1 to 5; got 99.\n");
  expect(code).toBe(2);
});
