import { expect, test } from "vitest";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import type { Protocol } from "../../../src/protocols/core/index.ts";
import { linearizability, register } from "../../../src/protocols/properties/index.ts";

type Operation = { readonly kind: "read" } | { readonly kind: "write"; readonly value: number };

interface Register {
  readonly state: { readonly value: number; readonly isBusy: boolean };
  readonly message: "get" | { readonly value: number };
  readonly request: Operation;
  readonly persisted: never;
  readonly timer: never;
  readonly decision: number | "ok";
}

/** Node 0 keeps the value; node 1 asks it, and takes no other request meanwhile. */
const protocol: Protocol<Register> = {
  name: "a register",
  initial: () => ({ value: 0, isBusy: false }),
  step(state, input, { self }) {
    if (input.kind === "request" && input.request.kind === "write") {
      return {
        state: { ...state, value: input.request.value },
        effects: [{ kind: "decide", decision: "ok" }],
      };
    }
    if (input.kind === "request" && !state.isBusy) {
      return { state: { ...state, isBusy: true }, effects: [{ kind: "send", to: 0, message: "get" }] };
    }
    if (input.kind !== "message") return { state, effects: [] };
    if (input.message === "get") {
      return { state, effects: [{ kind: "send", to: input.from, message: { value: state.value } }] };
    }
    const { value } = input.message;
    return { state: { ...state, isBusy: self !== 1 }, effects: [{ kind: "decide", decision: value }] };
  },
};

const model: Model<Register> = {
  protocol,
  nodes: 2,
  requests: [
    { node: 0, request: { kind: "write", value: 1 } },
    { node: 1, request: { kind: "read" } },
    { node: 1, request: { kind: "read" } },
  ],
  properties: [
    linearizability(register(0), (client, event) => {
      if (event.kind === "request") return { kind: "invoke", client, operation: event.request };
      return event.kind === "decide" ? { kind: "return", client, result: event.decision } : null;
    }),
  ],
};

test("requestOrder `one at a time` keeps a reply from being matched to the next request", () => {
  expect(explore({ ...model, requestOrder: "listed" }).violation?.property).toBe(
    "linearizability (register)",
  );
  expect(explore({ ...model, requestOrder: "one at a time" })).toMatchObject({
    ended: "exhausted",
    violation: null,
    gaps: [],
  });
});

test("explore reports a request that was never submitted because the previous one got no answer", () => {
  const silent: typeof protocol.step = (state) => ({ state, effects: [] });
  const { gaps } = explore({
    ...model,
    protocol: { ...protocol, step: silent },
    requestOrder: "one at a time",
  });
  expect(gaps).toContain(
    'The request {"kind":"read"} to node 1 was never submitted; the previous request is never answered by a decision.',
  );
});
