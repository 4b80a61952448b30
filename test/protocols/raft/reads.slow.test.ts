import { describe, expect, it } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import { milliseconds, type NodeId, type Model, at } from "../../../src/protocols/core/index.ts";
import { freshReads } from "../../support/fixtures/protocols/properties/fresh-reads.ts";
import { expectHolds } from "../explored.ts";
import { askAt } from "../letters.ts";
import { bounded } from "./bounded.ts";
import { lettersOn, type LetterRules, type Letters } from "./letters.ts";

/** Two terms with a no-op in each, and a client that reads at one of their leaders, at any time. */
function reading(readAt: NodeId, rules: LetterRules = {}): Model<Letters> {
  const model = bounded({ entries: 2, askedAt: [], candidates: [[0], [1]], crashes: 0 }, rules);
  const read = { kind: "read", client: 9, sequence: 0, command: "" } as const;
  return {
    ...model,
    requests: [{ node: readAt, request: read }],
    properties: [...(model.properties ?? []), freshReads()],
    sometimes: [
      {
        name: "a read is answered",
        event: (_, event) => event.kind === "decide" && event.decision.kind === "read",
      },
    ],
  };
}

describe("Raft ReadIndex reads", () => {
  it.each([0, 1])("are fresh in every interleaving, at leader %i", (readAt) => {
    expectHolds(reading(readAt));
  });

  it("can be stale if the leader does not confirm its leadership", () => {
    const { violation } = explore(reading(0, { isStillLeader: () => true }));
    expect(violation).toMatchObject({ property: "fresh reads" });
  });

  it("can be stale if the leader answers before committing in its term", () => {
    const { violation } = explore(reading(1, { knowsCommitIndex: () => true }));
    expect(violation).toMatchObject({ property: "fresh reads" });
  });
});

it("a ReadIndex read at any server costs one round of confirmations and no disk write", () => {
  const { trace, decisions } = simulate<Letters>({
    protocol: lettersOn(3),
    nodes: 3,
    seed: 1,
    schedule: [
      askAt(milliseconds(600), 0, "a"),
      ...[0, 1, 2].map((node) =>
        at<Letters>(milliseconds(700), {
          kind: "request",
          node,
          request: { kind: "read", client: 10 + node, sequence: 0, command: "" },
        }),
      ),
    ],
    untilTime: milliseconds(740),
  });
  const reads = decisions.flatMap(({ decision }) => (decision.kind === "read" ? [decision.result] : []));
  expect(reads).toEqual(["a", "a", "a"]);
  const late = trace.events.filter(({ at }) => at >= milliseconds(700));
  expect(late.filter((event) => event.kind === "persist")).toEqual([]);
  const sent = late.flatMap((event) => (event.kind === "send" ? [event.message.kind] : []));
  expect(sent.filter((kind) => kind === "confirm")).toHaveLength(6);
});
