import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { headline, verify } from "../../../src/tools/verify/index.ts";
import { loadModel } from "../../../src/tools/protocol-file/exported-model.ts";
import { loadProtocol, services } from "../../../src/cluster/node/load-protocol.ts";
import { FileError } from "../../../src/tools/protocol-file/import.ts";

/** Each form in which a file may hold a protocol, as the first release took it. */

let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "forms-"));
});
afterAll(async () => rm(folder, { recursive: true }));

const verdictOn = async (path: string): Promise<string> => {
  const { model } = await loadModel(path);
  return headline(await verify(model));
};

const inCluster = (path: string): ReturnType<typeof loadProtocol> =>
  loadProtocol({ kind: "file", path }, 3, services.ledger);

async function file(name: string, code: string | Buffer): Promise<string> {
  const path = join(folder, name);
  await writeFile(path, code);
  return path;
}

const context = { self: 0, now: 0 };

/** Node 0 does everything, and answers before it writes. */
const eager = `{
  name: "eager",
  initial: () => service.initial,
  step(state, input) {
    if (input.kind === "start") return { state: input.persisted ?? state, effects: [] };
    if (input.kind !== "request") return { state, effects: [] };
    const { client, sequence, command } = input.request;
    const { state: next, result } = service.apply(state, command);
    return {
      state: next,
      effects: [{ kind: "decide", decision: { kind: "answered", client, sequence, result } }, { kind: "persist", value: next }],
    };
  },
}`;

describe("a file that exports a `protocol` function", () => {
  it("is verified as a register, and runs in a cluster", async () => {
    const path = await file("eager.mjs", `export const protocol = ({ service }) => (${eager});`);
    expect(await verdictOn(path)).toMatch(/^Violated: linearizability \(register\), in eager/);
    const { protocol, servers } = await inCluster(path);
    expect(servers).toBeUndefined();
    const request = {
      kind: "execute",
      client: 4,
      sequence: 9,
      command: { kind: "open", account: "x", amount: 5 },
    };
    const { effects } = protocol.step(protocol.initial(0), { kind: "request", request }, context);
    expect(effects[0]).toEqual({
      kind: "decide",
      decision: { kind: "answered", client: 4, sequence: 9, result: "ok" },
    });
  });

  it("may also export a model, which is verified instead", async () => {
    const path = await file(
      "both.mjs",
      `export const protocol = ({ service }) => (${eager});
       export default { protocol: { ...protocol({ service: { initial: 0, apply: (state) => ({ state, result: 0 }) } }), name: "of the model" }, nodes: 1 };`,
    );
    expect(await verdictOn(path)).toMatch(/of the model/);
    expect((await inCluster(path)).servers).toBeUndefined();
  });
});

describe("a model whose clients are made by `withClients`", () => {
  const store = new URL("../../../docs/example-protocol/store.ts", import.meta.url);

  it("is checked, and its servers answer clients of a cluster", async () => {
    const path = await file("store.ts", await readFile(store, "utf8"));
    expect(await verdictOn(path)).toMatch(/^Violated: linearizability/);
    const { protocol, servers } = await inCluster(path);
    expect(servers).toMatchObject({ count: 1, canRepeat: true, serverFor: null });
    const request = { kind: "execute", client: 4, sequence: 1, command: { kind: "write", value: 7 } };
    const written = protocol.step(protocol.initial(0), { kind: "request", request }, context);
    expect(written).toEqual({
      state: { value: 7 },
      effects: [{ kind: "decide", decision: { kind: "answered", client: 4, sequence: 1, result: "ok" } }],
    });
  });

  it("takes precedence over a `protocol` export in the same file", async () => {
    const code = await readFile(store, "utf8");
    const path = await file(
      "named.ts",
      code
        .replace("const server =", "export const protocol =")
        .replace("withClients(server", "withClients(protocol"),
    );
    expect(await verdictOn(path)).toMatch(/^Violated: linearizability/);
    expect((await inCluster(path)).servers?.count).toBe(1);
  });
});

it("a model whose requests name their client runs as a cluster too", async () => {
  const path = await file(
    "asks.mjs",
    `import { linearizability, register } from "paxoslab/properties";
     const service = { initial: 0, apply: (state, { kind, value }) => kind === "write" ? { state: value, result: "ok" } : { state, result: state } };
     export default {
       protocol: ${eager},
       nodes: 1,
       requests: [{ node: 0, request: { kind: "execute", client: 0, sequence: 1, command: { kind: "read" } } }],
       properties: [linearizability(register(0), (client, event) =>
         event.kind === "request" ? { kind: "invoke", client, operation: event.request.command }
           : event.kind === "decide" ? { kind: "return", client, result: event.decision.result } : null)],
     };`,
  );
  expect(await verdictOn(path)).toMatch(/^Held/);
  const { servers } = await inCluster(path);
  expect(servers).toMatchObject({ count: 1, commands: [{ kind: "read" }] });
  expect(servers!.operationOf({ kind: "read" })).toEqual({ kind: "read" });
});

it("the cluster loads a file that exports only a protocol object", async () => {
  const path = await file(
    "lone.mjs",
    "export const protocol = { name: 'idle', initial: () => 0, step: (state) => ({ state, effects: [] }) };",
  );
  expect((await inCluster(path)).protocol.name).toBe("idle");
});

it.each([
  ["nothing.mjs", "export {};", "exports no protocol"],
  ["throws.mjs", "export const protocol = () => { throw new Error('ouch'); };", "throws Error: ouch"],
  ["syntax.ts", "export const = 1;", "cannot be loaded"],
  [
    "no-clients.mjs",
    `export default { protocol: { name: "idle", initial: () => 0, step: (state) => ({ state, effects: [] }) }, nodes: 2 };`,
    "has no clients for the cluster to run",
  ],
  [
    "no-judge.mjs",
    `import { withClients } from "paxoslab/check";
     const server = { name: "idle", initial: () => 0, step: (state) => ({ state, effects: [] }) };
     export default withClients(server, { servers: 2, clients: { Bandra: ["hello"] } });`,
    "needs `linearizability` among the `properties`",
  ],
])("the cluster rejects %s with an explanation", async (name, code, sentence) => {
  const attempt = inCluster(await file(name, code));
  await expect(attempt).rejects.toThrow(FileError);
  await expect(attempt).rejects.toThrow(sentence);
});
