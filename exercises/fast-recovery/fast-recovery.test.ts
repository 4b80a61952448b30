import { fastPaxosQuorums } from "paxoslab/protocols/fast-paxos";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { mayBeChosen, pick } from "#exercise/fast-recovery/fast-recovery.ts";

// Any three of the four acceptors are a quorum, and odd rounds are fast. Acceptor 3 never answers.
const quorums = fastPaxosQuorums([0, 1, 2, 3]);
const isFast = (round: number) => round % 2 === 1;

const pumps = { vrnd: 1, vval: "pumps", nodes: [0] };
const drains = { vrnd: 1, vval: "drains", nodes: [1, 2] };

test("a value may be chosen if the silent acceptor can complete its quorum", () => {
  expect(mayBeChosen(drains, [pumps, drains], quorums)).toBe(true);
  expect(mayBeChosen(pumps, [pumps, drains], quorums)).toBe(false);
});

test("after a collision, the coordinator picks the value that may be chosen", () => {
  expect(pick([pumps, drains], quorums, isFast)).toMatchObject({ kind: "value", value: "drains" });
});

test("the only value of the highest round is picked, even with a single vote", () => {
  const reports = [
    { vrnd: 3, vval: "drains", nodes: [0] },
    { vrnd: 2, vval: "drains", nodes: [1, 2] },
  ];

  expect(pick(reports, quorums, isFast)).toMatchObject({ kind: "value", value: "drains" });
});

test("the coordinator is free if nobody has voted", () => {
  expect(pick([{ vrnd: 0, vval: null, nodes: [0, 1, 2] }], quorums, isFast).kind).toBe("free");
});

test(
  "passes the judge",
  () => assertPasses("#exercise/fast-recovery/fast-recovery.ts", import.meta.url),
  120_000,
);
