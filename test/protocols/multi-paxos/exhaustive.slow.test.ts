import { expect, it } from "vitest";
import { oneAcceptorModel } from "../../../src/protocols/single-decree/index.ts";
import { explore } from "../../../src/engine/check/index.ts";
import { noOp, shortLogModel } from "../../../src/protocols/multi-paxos/index.ts";
import { expectHolds } from "../explored.ts";
import { bounded, type Bounds } from "./bounded.ts";

const [first, second, third] = [
  { round: 1, node: 0 },
  { round: 1, node: 1 },
  { round: 2, node: 0 },
];
const rivals = [first, second];

/** Three nodes, two of which lead. `askedAt` names the node that receives each command. */
const everything: readonly Bounds[] = [
  { slots: 2, askedAt: [0, 1], ballots: rivals, crashes: 0, states: "essential" },
  { slots: 1, askedAt: [0, 1], ballots: rivals, crashes: 1, states: "essential" },
  { slots: 2, askedAt: [0, 1], ballots: rivals, crashes: 1, states: "essential, nacks unsaid" },
  {
    slots: 1,
    askedAt: [0, 1],
    ballots: [first, second, third],
    crashes: 0,
    states: "essential, nacks unsaid",
  },
];

it.each(everything)(
  "Multi-Paxos with 3 nodes and 2 leaders is safe (ballots: $ballots.length, slots: $slots, crashes: $crashes, states: $states)",
  (bounds) => {
    expectHolds(bounded(bounds));
  },
);

it("a leader that ignores the values reported in promises violates log agreement", () => {
  const { violation } = explore(shortLogModel({ slots: 1, rules: { adopts: () => noOp } }));
  expect(violation).toMatchObject({ property: "log agreement" });
});

it("one acceptor decides one value, whatever two proposers do", () => {
  expectHolds(oneAcceptorModel({ proposers: 2, ballots: 2 }));
});
