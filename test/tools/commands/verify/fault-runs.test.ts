import { describe, expect, test } from "vitest";
import type { AnyModel } from "../../../../src/tools/verify/index.ts";
import { withClients, type ClientCall, type ClientReply } from "../../../../src/engine/check/index.ts";
import { simulateFaultRuns } from "../../../../src/tools/commands/verify/fault-runs.ts";
import { unchanged, type Protocol, type ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import {
  linearizability,
  register,
  type RegisterOperation,
} from "../../../../src/protocols/properties/index.ts";

interface Server extends ProtocolTypes {
  readonly state: number;
  readonly message: ClientCall<RegisterOperation<number>> | ClientReply<number | "ok">;
}

/** One client writes 1 to 6 and then reads. The server may forget one of the writes, or ignore one of the calls. */
function sevenCalls({ forgets = 0, ignores = 0 } = {}): AnyModel {
  const server: Protocol<Server> = {
    name: "server",
    initial: () => 0,
    step(state, input) {
      if (input.kind !== "message" || input.message.kind !== "call") return unchanged(state);
      const { sequence, operation } = input.message;
      if (sequence === ignores) return unchanged(state);
      const isWrite = operation.kind === "write";
      return {
        state: isWrite && sequence !== forgets ? operation.value : state,
        effects: [
          {
            kind: "send",
            to: input.from,
            message: { kind: "reply", sequence, result: isWrite ? "ok" : state },
          },
        ],
      };
    },
  };
  const writes = [1, 2, 3, 4, 5, 6].map((value) => ({ kind: "write", value }) as const);
  const model = withClients(server, { servers: 1, clients: { Bandra: [...writes, { kind: "read" }] } });
  return { ...model, properties: [linearizability(register(0))] } as unknown as AnyModel;
}

const faultRuns = (model: AnyModel, more: { shouldStop?: () => boolean } = {}) =>
  simulateFaultRuns(model, undefined, {
    ...more,
    runs: 20,
    seed: 1,
    signal: new AbortController().signal,
    onProgress() {},
  });

test("simulateFaultRuns makes enough calls to catch a server that loses its sixth write", async () => {
  const { outcome, text } = await faultRuns(sevenCalls({ forgets: 6 }));
  expect(outcome).toBe("violated");
  expect(text).toContain("read → 5");
});

test("simulateFaultRuns lists each step's changes and the final states", async () => {
  const { text } = await faultRuns(sevenCalls({ forgets: 6 }));
  expect(text).toMatch(/↳ .*: .*5\n[^]*At the end:/);
});

test("simulateFaultRuns reports the number of answered calls and of idle runs", async () => {
  const { outcome, text, json } = await faultRuns(sevenCalls());
  expect(outcome).toBe("held");
  expect(json).toMatchObject({ requests: 140, unchecked: [] });
  expect(text).toMatchInlineSnapshot(`
    "No violation in 20 randomised fault runs (seeds 1 to 20). This is evidence, not proof, because these are only a sample of all possible runs.
    Something was decided in 11 of them.
    Clients made 65 of 140 calls, and 50 were answered.
    Not counted as evidence: 11 runs in which almost nothing happened."
  `);
});

describe("simulateFaultRuns reports a vacuous result", () => {
  test.each([1, 4, 7])("if call %i is not answered in any run", async (ignores) => {
    const { outcome, text } = await faultRuns(sevenCalls({ ignores }));
    expect(outcome).toBe("vacuous");
    expect(text).toContain(`VACUOUS: Request ${ignores} of 7 at Bandra was not answered in any run`);
  });

  test("if unordered calls are made and none is answered", async () => {
    const protocol: Protocol<ProtocolTypes> = { name: "deaf", initial: () => 0, step: unchanged };
    const { outcome, json } = await faultRuns({ ...sevenCalls(), protocol, requestOrder: "any" });
    expect(outcome).toBe("vacuous");
    expect(json).toMatchObject({ answered: 0, idleStorms: 20 });
  });
});

test("simulateFaultRuns lists everything that it does not check", async () => {
  const always = () => true;
  const { text, json } = await faultRuns({
    ...sevenCalls(),
    invariants: [{ name: "an invariant", holds: always }],
    sometimes: [{ name: "a state", state: always }],
    eventually: [{ name: "progress", holds: always }],
    constraint: { name: "a bound", holds: always },
    stepInvariants: [{ name: "a step invariant", holds: always }],
    crashes: { most: 1, nodes: [1] },
  });
  expect(json).toMatchObject({ unchecked: ["an invariant", "a state", "progress"] });
  expect(text.split("\n").slice(-4)).toMatchInlineSnapshot(`
    [
      "Only an exhaustive search covers infinite runs, so these liveness properties were not fully checked: "progress".",
      "Randomised fault runs cannot evaluate the global state, so these invariants were not checked: "an invariant", "a state".",
      "Fault runs do not stop at the constraint "a bound".",
      "Step invariants do not compare the state before a crash with the state after it.",
    ]
  `);
});

/** The same model, which calls `before` ahead of each step. */
const observed = (model: AnyModel, before: (state: unknown) => void): AnyModel => ({
  ...model,
  protocol: {
    ...model.protocol,
    step: (state, input, context) => (before(state), model.protocol.step(state, input, context)),
  },
});

test("simulateFaultRuns reports a step that throws, with its trace and seed", async () => {
  const model = observed(sevenCalls(), (state) => {
    if (state === 2) throw new Error("two is too many");
  });
  await expect(faultRuns(model)).rejects.toThrow(
    /in state 2, .*two is too many\n\nThe last step of this run.*\n1\. [^]* receives .*\n\n.*--random 1 --seed 1\.$/,
  );
});

test("simulateFaultRuns stops at the next step when shouldStop returns true", async () => {
  let steps = 0;
  const { outcome } = await faultRuns(
    observed(sevenCalls(), () => steps++),
    { shouldStop: () => steps >= 5 },
  );
  expect([outcome, steps]).toEqual(["bound reached", 5]);
});
