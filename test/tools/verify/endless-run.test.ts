import { describe, expect, it } from "vitest";
import type { Model } from "../../../src/engine/check/index.ts";
import type { Protocol } from "../../../src/protocols/core/index.ts";
import { asTest, playIn, resultText, verify } from "../../../src/tools/verify/index.ts";

/** A client asks a node, which may be slow to see that it is in charge. */
interface Office {
  readonly state: { readonly isServed: boolean };
  readonly message: "please" | "done";
  readonly request: "a licence";
  readonly persisted: never;
  readonly timer: never;
  readonly decision: "served";
}

/** @param isInCharge whether this node serves a client; if not, it passes the client on to the next office. */
function forwardingModel(isInCharge: (node: number) => boolean): Model<Office> {
  const protocol: Protocol<Office> = {
    name: "an office",
    initial: () => ({ isServed: false }),
    step(state, input, { self }) {
      if (input.kind === "request") return { state, effects: [{ kind: "send", to: 1, message: "please" }] };
      if (input.kind !== "message") return { state, effects: [] };
      if (input.message === "done") return { state: { isServed: true }, effects: [] };
      if (isInCharge(self)) return { state, effects: [{ kind: "send", to: 0, message: "done" }] };
      return { state, effects: [{ kind: "send", to: self === 1 ? 2 : 1, message: "please" }] };
    },
  };
  return {
    protocol,
    nodes: ["Dadar", "Bandra", "Kurla"],
    requests: [{ node: 0, request: "a licence" }],
    eventually: [{ name: "Dadar is served", holds: ({ nodes }) => nodes[0]!.state!.isServed }],
  };
}

describe("a request that is forwarded forever", async () => {
  const model = forwardingModel(() => false);
  const found = await verify(model);
  const { script, loop } = found.counterexample!;

  it("verify reports a liveness violation and marks the cycle", () => {
    expect(found.outcome).toEqual({ kind: "violated", property: "Dadar is served" });
    expect(resultText(found).split("\n").slice(2, 8)).toMatchInlineSnapshot(`
      [
        "   1. A client asks Dadar for “a licence”; Dadar sends “please” → Bandra.",
        "   2. Bandra receives “please” from Dadar; it sends “please” → Kurla.",
        "┌▶ 3. Kurla receives “please” from Bandra; it sends “please” → Bandra.",
        "└─ 4. Bandra receives “please” from Kurla; it sends “please” → Kurla.",
        "",
        "The run then repeats from step 3 forever.",
      ]
    `);
  });

  it("playIn reproduces the violation, but not with the fixed protocol", () => {
    expect(playIn(model, script, loop).violation?.property).toBe("Dadar is served");
    const mended = forwardingModel((node) => node === 2);
    expect(playIn(mended, script, loop).violation).toBeNull();
  });

  it("asTest records where the cycle starts", () => {
    const test = asTest(found.counterexample!, { imports: [], expression: "model" });
    expect(test).toContain('], {"from":2});');
  });
});

it("verify finds no liveness violation if a node serves the forwarded request", async () => {
  const { outcome } = await verify(forwardingModel((node) => node === 2));
  expect(outcome).toEqual({ kind: "held" });
});
