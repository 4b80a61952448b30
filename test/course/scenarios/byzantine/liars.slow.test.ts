import { describe, expect, it } from "vitest";
import { branchesModel, twoBranches } from "../../../../src/course/scenarios/index.ts";
import { player } from "../../../../src/figures/player/index.ts";
import { counterexample } from "../../../../src/tools/verify/counterexample.ts";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import { type ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import { pbftAmongLiars } from "../../../../src/protocols/pbft/model.ts";
import { extendsFrom } from "../../../../src/protocols/hotstuff/blocks.ts";

/** What a learner reads of a shortest run that goes wrong. */
function describeCounterexample<V extends ProtocolTypes>(model: Model<V>) {
  const { run, story } = counterexample(model, explore(model).violation!);
  const { cards } = player(run, { title: "" }).playback;
  return { steps: story.map(({ text }) => text).join("\n"), disks: cards.flatMap(({ disk }) => disk) };
}

it("the player's cards show the locks of HotStuff replicas", () => {
  const { disks } = describeCounterexample(branchesModel({ locks: ({ b2 }) => b2, commits: ({ b2 }) => b2 }));
  expect(disks).toContainEqual(["locked on", "block 1"]);
});

it("a PBFT counterexample shows values instead of digests, and its cards show the log", () => {
  const names = ["Bandra", "Kurla", "Andheri"];
  const { steps, disks } = describeCounterexample(
    pbftAmongLiars({ names, liars: 1, plans: ["drains", "pumps"], numbers: 1 }),
  );
  expect(steps).toContain("prepares number 1 of view 0 (“drains”)");
  expect(steps).not.toContain("digest");
  expect(disks.map(([, value]) => value)).toContain("“drains”: committed");
});

describe("HotStuff: a conflicting branch that arrives too late", () => {
  it("is not executed, because replicas are locked", () => {
    const { executed, problem } = twoBranches.run().summary;
    expect(problem).toBeNull();
    expect(executed).toEqual({ Kurla: ["drains"], Andheri: [], Dadar: [] });
  });

  it("is executed if replicas ignore their locks", () => {
    const { problem } = twoBranches.run({ rules: { safeNode: () => true } }).summary;
    expect(problem).toMatchInlineSnapshot(`"Kurla executes the drains first, and Andheri the pumps"`);
  });
});

describe("HotStuff: a conflicting branch with a later certificate", () => {
  it("is executed by all correct replicas, including the locked one", () => {
    const { executed } = twoBranches.run({ second: "in time" }).summary;
    expect(executed).toEqual({ Kurla: ["pumps"], Andheri: ["pumps"], Dadar: ["pumps"] });
  });

  it("stalls if a locked replica never votes for another branch", () => {
    const { executed } = twoBranches.run({
      second: "in time",
      rules: { safeNode: ({ justify }, lockedQC, tree) => extendsFrom(tree, justify, lockedQC) },
    }).summary;
    expect(Object.values(executed).flat()).toEqual([]);
  });
});
