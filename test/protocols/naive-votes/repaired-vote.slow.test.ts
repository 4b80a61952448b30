import { expect, it } from "vitest";
import { verify } from "../../../src/tools/verify/index.ts";
import { milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import type { Model } from "../../../src/protocols/core/model.ts";
import {
  noRules,
  repairedVote,
  type RepairedVote,
  type VotingRules,
} from "../../../src/protocols/naive-votes/index.ts";
import { allRules } from "../../support/fixtures/protocols/naive-votes.ts";
import { agreement, validity } from "../../../src/protocols/properties/index.ts";

/** Each proposer makes one attempt. */
const vote = (rules: Partial<VotingRules>, proposers: number): Model<RepairedVote> => ({
  protocol: repairedVote({ everyone: nodes(3), rules, askAgainAfter: milliseconds(100) }),
  nodes: 3,
  timers: "off",
  requests: nodes(proposers).map((node) => ({ node, request: { kind: "propose", value: `plan ${node}` } })),
  properties: [agreement<RepairedVote>(), validity<RepairedVote>()],
  sometimes: [{ name: "a plan is decided", event: (_, event) => event.kind === "decide" }],
});

it("the repaired vote with all three rules never decides two values", async () => {
  const { outcome, vacuous } = await verify(vote(allRules, 2));
  expect(outcome).toEqual({ kind: "held" });
  expect(vacuous).toEqual([]);
});

it.each(["planToPropose", "mayAnswer"] as const)(
  "the repaired vote is unsafe without %s",
  async (missing) => {
    const { outcome } = await verify(vote({ ...allRules, [missing]: noRules[missing] }, 2));
    expect(outcome.kind).toBe("violated");
  },
);
