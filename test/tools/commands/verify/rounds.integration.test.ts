import { expect, test } from "vitest";
import { playIn, type AnyModel } from "../../../../src/tools/verify/index.ts";
import {
  clientPlanOf,
  withClients,
  type ClientCall,
  type ClientReply,
} from "../../../../src/engine/check/index.ts";
import { searchInRounds, type RoundsOptions } from "../../../../src/tools/commands/verify/rounds.ts";
import { replayServer, searchServer } from "../../../../src/tools/commands/verify/server-file.ts";
import { unchanged, type Protocol, type ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import {
  linearizability,
  register,
  type RegisterOperation,
} from "../../../../src/protocols/properties/index.ts";
import { plantedBugs } from "../../projects/planted/index.ts";
import { correctSolutions } from "../../projects/solutions/index.ts";

interface Register extends ProtocolTypes {
  readonly state: number;
  readonly persisted: number;
  readonly message: ClientCall<RegisterOperation<number>> | ClientReply<number | "ok">;
}

/** It acknowledges a write before it persists it, and does not recognise a repeated call. */
const hasty: Protocol<Register> = {
  name: "hasty",
  initial: () => 0,
  step(state, input) {
    if (input.kind === "start") return unchanged(input.persisted ?? state);
    if (input.kind !== "message" || input.message.kind !== "call") return unchanged(state);
    const { sequence, operation } = input.message;
    if (operation.kind === "cas") throw new Error("cas is not supported");
    const [value, result] = operation.kind === "write" ? [operation.value, "ok" as const] : [state, state];
    const reply = { kind: "send", to: input.from, message: { kind: "reply", sequence, result } } as const;
    return { state: value, effects: [reply, { kind: "persist", value }] };
  },
};

const writes = [{ kind: "write", value: 1 }, { kind: "write", value: 2 }, { kind: "read" }] as const;

const modelOf = (bounds: Partial<AnyModel>, calls: readonly RegisterOperation<number>[] = writes): AnyModel =>
  ({
    ...withClients(hasty, { servers: 1, clients: { Ann: calls } }),
    properties: [linearizability(register(0))],
    ...bounds,
  }) as unknown as AnyModel;

const options: RoundsOptions = {
  steps: 600,
  seed: 1,
  shouldStop: () => false,
  onProgress() {},
  subject: { kind: "file", path: "store.ts" },
};

const search = (model: AnyModel, more: Partial<RoundsOptions> = {}) =>
  searchInRounds(
    model,
    clientPlanOf(model.protocol)!,
    { ...options, ...more },
    { imports: [], expression: "model" },
  );

test("searchInRounds shrinks a violation, and its recording replays in the simulator", () => {
  const model = modelOf({ crashes: { most: 1 } });
  const { outcome, text, recording } = search(model);
  expect(outcome).toBe("violated");
  expect(text).toMatchInlineSnapshot(`
    "Violated: linearizability (register), in adversarial run 49: no order explains Ann's read → 1: it could have returned 2.

     1. A client asks Ann for write (value 1); Ann writes to disk and sends call 1: write (value 1) → server.
        ↳ Ann: sequence 1, waiting (operation write (value 1), attempt 1), state (disk) 1
     2. server receives call 1: write (value 1) from Ann; it sends reply 1: “ok” → Ann and writes to disk.
        ↳ server: state 1 (also on disk)
     3. Ann receives reply 1: “ok” from server; it decides “ok”.
        ↳ Ann: waiting nothing
     4. A client asks Ann for write (value 2); Ann writes to disk and sends call 2: write (value 2) → server.
        ↳ Ann: sequence 2, waiting (operation write (value 2), attempt 1), state (disk) 2
     5. server receives call 2: write (value 2) from Ann; it sends reply 2: “ok” → Ann.
        ↳ server: state 2
     6. server crashes before it can write to disk.
     7. Ann receives reply 2: “ok” from server; it decides “ok”.
        ↳ Ann: waiting nothing
     8. server restarts: it reads its disk.
        ↳ server: state 1
     9. A client asks Ann for read; Ann writes to disk and sends call 3: read → server.
        ↳ Ann: sequence 3, waiting (operation read, attempt 1), state (disk) 3
    10. server receives call 3: read from Ann; it sends reply 3: 1 → Ann and writes to disk.
    11. Ann receives reply 3: 1 from server; it decides 1.
        ↳ Ann: waiting nothing

    At the end:
       server: state 1 (also on disk)
       Ann: sequence 3, waiting nothing, state (disk) 3

    Ann: write 1 (steps 1 to 3)
    Ann: write 2 (steps 4 to 7)
    Ann: read → 1 (steps 9 to 11)

    To reproduce it, run the same command with --seed 1, or keep it with --save."
  `);
  expect(playIn(model, recording!.script).violation?.property).toBe(recording!.property);
});

test.each([
  ["held", {}],
  ["held", { crashes: { most: 1, strikes: "between steps" } }],
  ["held", { crashes: { most: 1, nodes: [1] } }],
  ["violated", { network: { kind: "unordered", duplication: 1 } }],
  ["violated", { network: { kind: "set" } }],
  ["vacuous", { properties: [] }],
] as const)("searchInRounds reports %s within the bounds %j", (outcome, bounds) => {
  expect(search(modelOf(bounds)).json).toMatchObject({ kind: "rounds", outcome });
});

test("searchInRounds reports “not decided” for a protocol that reads the clock", () => {
  const withStep = (step: typeof hasty.step) =>
    modelOf(withClients({ ...hasty, step }, { servers: 1, clients: { Ann: writes } }));
  const expiring = withStep((state, input, context) =>
    hasty.step(context.now > 500 ? 0 : state, input, context),
  );
  expect(search(expiring)).toMatchObject({
    outcome: "not decided",
    text: expect.stringContaining("Not decided: "),
  });
  const passingOn = withStep((state, input, context) => hasty.step(state, input, { ...context }));
  expect(search(passingOn).outcome).toBe("held");
});

test("searchInRounds rejects a model with a FIFO network", () => {
  expect(() => search(modelOf({ network: { kind: "fifo" } }))).toThrow("does not support a `fifo` network");
});

test("searchInRounds reports a step that throws, with its trace", () => {
  expect(() => search(modelOf({}, [{ kind: "cas", expected: 0, value: 1 }]))).toThrow(
    /cas is not supported\n\nThe last step of this run/,
  );
});

const correct = correctSolutions.find(({ project }) => project === "kv-server")!.server;

test("searchInRounds and searchServer report “bound reached” when interrupted", async () => {
  const stopped = { ...options, shouldStop: () => true };
  expect(search(modelOf({}), stopped)).toMatchObject({
    outcome: "bound reached",
    text: expect.stringContaining("The search was interrupted before"),
  });
  expect((await searchServer("kv-server.ts", correct, async () => correct, stopped)).outcome).toBe(
    "bound reached",
  );
});

test("searchInRounds mentions --max-seconds when it times out", () => {
  expect(search(modelOf({}), { ...options, seconds: 0 }).text).toContain("The search reached --max-seconds");
});

test("replayServer fails on a recorded violation until the bug is fixed", async () => {
  const { server } = plantedBugs.find(({ name }) => name === "replies, then persists")!;
  const { text, recording } = await searchServer("kv-server.ts", server, async () => server, options);
  const { property, schedule } = recording!;
  expect(text).toMatchInlineSnapshot(`
    "Passed: answers calls.
    Passed: executes each call exactly once.
      No failure in 27 adversarial runs with seed 1.
    Violated: survives restarts. Client 1's append of "a" to x was acknowledged and is gone, or the read was stale: client 1's later get returned null.

    Client 1 sends its append of "a" to x to server 0.
    Server 0 crashes.
    Client 1 gets "ok" from server 0 for its append of "a" to x.
    Server 0 restarts.
    Client 1 sends its get of x to server 0.
    Client 1 gets null from server 0 for its get of x.

    1. 1 ms  A client asks client 1 for append (key “x”, value “a”); client 1 sends call 1: append (key “x”, value “a”) → server 0.
    2. 2 ms  server 0 receives call 1: append (key “x”, value “a”) from client 1; it sends reply 1: “ok” → client 1.
    3. 2 ms  server 0 crashes before it can write to disk.
    4. 3 ms  client 1 receives reply 1: “ok” from server 0; it decides “ok”.
    5. 3 ms  server 0 restarts: it has no saved state to recover.
    6. 4 ms  A client asks client 1 for get (key “x”); client 1 sends call 2: get (key “x”) → server 0.
    7. 5 ms  server 0 receives call 2: get (key “x”) from client 1; it sends reply 2: nothing → client 1 and writes to disk.
    8. 6 ms  client 1 receives reply 2: nothing from server 0; it decides nothing.

    To reproduce it, run the same command with --seed 1, or keep it with --save."
  `);
  expect(replayServer("kv-server.ts", server, property, schedule).outcome).toBe("violated");
  expect(replayServer("kv-server.ts", correct, property, schedule).outcome).toBe("held");
  expect(() => replayServer("store.ts", correct, property, schedule)).toThrow(
    "The recording does not fit store.ts",
  );
});
