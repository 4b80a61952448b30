import { expect, test } from "vitest";
import { resultText, runLines, verify } from "../../../src/tools/verify/index.ts";
import { unchanged, type Model, type ProtocolTypes } from "../../../src/protocols/core/index.ts";

interface Tally extends ProtocolTypes {
  readonly state: { readonly paid: Readonly<Record<number, number>> };
  readonly request: { readonly client: number };
}

type Invariant = Extract<NonNullable<Model<Tally>["invariants"]>[number], { holds: unknown }>;

const verifyWith = (explain: NonNullable<Invariant["explain"]>) =>
  verify<Tally>({
    protocol: {
      name: "Tally",
      initial: () => ({ paid: {} }),
      step(state, input) {
        if (input.kind !== "request") return unchanged(state);
        const next = { paid: { [input.request.client]: 5 } };
        return { state: next, effects: [{ kind: "persist", value: next }] };
      },
    },
    nodes: ["Ann"],
    requests: [{ node: 0, request: { client: 0 } }],
    invariants: [{ name: "nothing is paid", holds: ({ nodes }) => !nodes[0]!.state!.paid[0], explain }],
  });

test("a report has the invariant's explanation, tells clients from nodes, and puts changes under their step", async () => {
  const result = await verifyWith(({ nodes }) => `node 0 paid ${nodes[0]!.state!.paid[0]} to client 0`);
  expect(resultText(result).split("\n\nBounds")[0]).toMatchInlineSnapshot(`
    "Violated: nothing is paid, in Tally after 1 step: Ann paid 5 to client 0.

    1. A client asks Ann for (client 0); Ann writes to disk.
       ↳ Ann: paid (0: 5) (also on disk)

    At the end:
       Ann: paid (0: 5) (also on disk)"
  `);
});

test.each([
  ["threw TypeError", () => (null as unknown as string).trim()],
  ["returned 7", () => 7 as unknown as string],
])("a counterexample survives an `explain` that %s", async (what, explain) => {
  const { counterexample } = await verifyWith(explain);
  expect(counterexample!.problem).toContain(`is false in the last state (its \`explain\` ${what}`);
});

test("runLines continues the arrow of a cycle past the changes", () => {
  const lines = runLines(["a", "b", "c"], { changes: ["x", "y", "z"], ending: [] }, { sentence: 1 });
  expect(lines.slice(0, 6)).toEqual(["   1. a", "      ↳ x", "┌▶ 2. b", "│     ↳ y", "└─ 3. c", "      ↳ z"]);
});
