import { describe, expect, it } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import {
  fastExplicit,
  fastFlexible,
  fastPaxosQuorums,
  fastPaxosModel,
} from "../../../src/protocols/fast-paxos/index.ts";
import { modelNamed } from "../../../src/protocols/models.ts";

describe("Fast Paxos under bounded model checking", () => {
  /** All 93,006 states are `paxoslab verify fast-paxos --nodes 5`, in some ten seconds. */
  it("is safe with five acceptors in the first 5,000 states", () => {
    const report = explore(fastPaxosModel({ quorums: fastPaxosQuorums(nodes(5)), rounds: 2 }), {
      states: 5_000,
    });
    expect(report).toMatchObject({ ended: "state limit", violation: null });
  });

  it("is safe with three acceptors and one crash", () => {
    const report = explore(modelNamed("fast-paxos", { nodes: 3, crashes: 1 }));
    expect(report).toMatchObject({ ended: "exhausted", violation: null });
  });

  it("is safe with flexible quorums: 3 in phase 1, 2 in fast rounds, 1 in classic rounds", () => {
    const quorums = fastFlexible(nodes(3), { phase1: 3, classic: 1, fast: 2 });
    expect(explore(fastPaxosModel({ quorums, rounds: 2 }))).toMatchObject({
      ended: "exhausted",
      violation: null,
    });
  });

  it("is safe with asymmetric explicit quorums", () => {
    const quorums = fastExplicit({
      acceptors: nodes(3),
      phase1: [
        [0, 1],
        [0, 2],
      ],
      classic: [[0]],
      fast: [[0, 1, 2], [0]],
    });
    const { symmetry: _, ...model } = fastPaxosModel({ quorums, rounds: 2 });
    expect(explore(model)).toMatchObject({ ended: "exhausted", violation: null });
  });
});
