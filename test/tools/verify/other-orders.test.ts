import { expect, it } from "vitest";
import { verify, type Subject } from "../../../src/tools/verify/index.ts";

type Model = Extract<Subject, { readonly kind: "protocol" }>["model"];

/** Node 0 asks two nodes, and keeps outside of its state who was the first to answer in any run. */
function model(): Model {
  const answered = new Map<number, true>();
  return {
    protocol: {
      name: "first of all",
      initial: () => null,
      step(state, input) {
        if (input.kind === "request")
          return { state, effects: [1, 2].map((to) => ({ kind: "send", to, message: "ping" })) };
        if (input.kind !== "message") return { state, effects: [] };
        if (input.message === "ping") return { state, effects: [{ kind: "send", to: 0, message: "pong" }] };
        answered.set(input.from, true);
        return { state: [...answered.keys()][0], effects: [] };
      },
    },
    nodes: 3,
    requests: [{ node: 0, request: "go" }],
    sometimes: [{ name: "it is asked", event: (_, { kind }) => kind === "request" }],
  };
}

it("verify detects hidden state that depends on call order, by reordering calls on fresh copies", async () => {
  const again = (): Promise<Model["protocol"]> => Promise.resolve(model().protocol);
  await expect(verify(model(), { again })).rejects.toThrow("the same call returned a different result later");
});
