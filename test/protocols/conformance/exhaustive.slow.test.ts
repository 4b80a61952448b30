import { describe, expect, it } from "vitest";
import { explore, vacuous } from "../../../src/engine/check/index.ts";
import { flexible, majority, nodes, type Model } from "../../../src/protocols/core/index.ts";
import type { TwoPhaseCommit } from "../../../src/protocols/two-phase-commit/index.ts";
import { modelNamed } from "../../../src/protocols/models.ts";
import { grid, paxosWorld, second, distinguishedLearnerWorld, testWorlds } from "./paxos-worlds.ts";

// Those with a third ballot are in exhaustive.campaign.test.ts.
testWorlds([
  paxosWorld("a majority of 3", majority(nodes(3)), second),
  paxosWorld("a majority of 3", majority(nodes(3)), second, {
    crashes: 1,
    bounds: "ballots up to 1.1, one crash",
  }),
  paxosWorld("1 of 3 to prepare, all to accept", flexible(nodes(3), { phase1: 1, phase2: 3 }), second),
  paxosWorld("a grid of 4: rows to prepare, columns to accept", grid, second),
  distinguishedLearnerWorld(),
]);

/** What the same suite says of protocols that are no consensus. */
describe("simpler protocols than Paxos", () => {
  it("naive-first-come violates agreement in four steps", () => {
    const { violation } = explore(modelNamed("naive-first-come"));
    expect(violation).toMatchObject({ property: "agreement" });
    expect(violation?.script).toHaveLength(4);
  });

  it("naive-majority with retries violates agreement", () => {
    const { violation } = explore(modelNamed("naive-majority"));
    expect(violation).toMatchObject({ property: "agreement" });
    expect(violation?.script).toHaveLength(11);
  });

  it("naive-majority with one ballot keeps agreement, but may never decide", () => {
    const once = modelNamed("naive-majority", { ballots: 1, proposers: 3 });
    expect(explore(once)).toMatchObject({ ended: "exhausted", violation: null });
    const decided: NonNullable<typeof once.eventually>[number] = {
      name: "somebody decides",
      holds: ({ nodes: all }) => all.some(({ state }) => (state as { decided: unknown }).decided !== null),
    };
    const { violation } = explore({ ...once, eventually: [decided] });
    expect(violation).toMatchObject({ kind: "eventually", property: "somebody decides" });
  });

  it("two-phase commit keeps agreement, but can block if the coordinator crashes", () => {
    const model = modelNamed("two-phase-commit") as unknown as Model<TwoPhaseCommit<string>>;
    const waiting: NonNullable<typeof model.sometimes>[number] = {
      name: "everybody is bound, and nobody alive knows the outcome",
      state: ({ nodes: [coordinator, ...participants] }) =>
        !coordinator!.isUp && participants.every(({ state }) => state?.participant.kind === "prepared"),
    };
    const report = explore({ ...model, sometimes: [waiting] });
    expect(report).toMatchObject({ ended: "exhausted", violation: null });
    expect(vacuous(report)).toEqual([]);
  });
});
