// The matcher `toHold`, which runs the model checker in a Vitest test.
import { singleDecreeModel } from "paxoslab/verify";
import "paxoslab/vitest";
import { expect, it } from "vitest";

it("single-decree Paxos is safe with two competing proposers", async () => {
  await expect(singleDecreeModel({ nodes: 3, proposers: 2, ballots: 2 })).toHold();
});
