import { expect, it } from "vitest";
import { majority, nodes, type NodeId } from "../../../src/protocols/core/index.ts";
import { learnerRole, type LearnerState } from "../../../src/protocols/single-decree/index.ts";
import { ballot } from "./example.ts";

// *Paxos Made Simple*, section 2.3: a learner must find out that a majority has accepted one *proposal*.
const learner = learnerRole<string>();
const quorums = majority(nodes(5));

interface Heard {
  readonly from: NodeId;
  readonly round: number;
  readonly value: string;
}

const afterVotes = (...heard: readonly Heard[]): LearnerState<string> =>
  heard.reduce(
    (state, { from, round, value }) =>
      learner.onAccepted(state, from, { kind: "accepted", ballot: ballot(round), value }, quorums),
    learner.initial,
  );

const votes = (round: number, value: string, ...from: readonly NodeId[]): readonly Heard[] =>
  from.map((node) => ({ from: node, round, value }));

it("the learner learns a value when a quorum has accepted it at one ballot", () => {
  expect(afterVotes(...votes(1, "drains", 0, 1)).learned).toBeNull();
  expect(afterVotes(...votes(1, "drains", 0, 1, 2)).learned).toEqual({ value: "drains", ballot: ballot(1) });
});

it("the learner does not add up votes at different ballots, even for the same value", () => {
  const state = afterVotes(...votes(1, "drains", 0, 1), ...votes(2, "drains", 2, 3));
  expect(state.learned).toBeNull();
});

it("the learner does not add up votes for different values at one ballot", () => {
  expect(afterVotes(...votes(1, "drains", 0, 1), ...votes(1, "roads", 2)).learned).toBeNull();
});

it("the learner counts an acceptor's duplicate votes once", () => {
  expect(afterVotes(...votes(1, "drains", 0, 1, 1, 1)).learned).toBeNull();
});

it("the learner's state does not depend on the order of the votes", () => {
  const [low, high] = [votes(1, "drains", 3, 0), votes(2, "roads", 1)];
  expect(afterVotes(...low, ...high)).toEqual(afterVotes(...high, ...low.toReversed()));
});

it("the learner ignores messages once it has learned a value", () => {
  const learned = afterVotes(...votes(1, "drains", 0, 1, 2));
  expect(
    learner.onAccepted(learned, 4, { kind: "accepted", ballot: ballot(2), value: "drains" }, quorums),
  ).toBe(learned);
  expect(learner.onChosen(learned, { kind: "chosen", ballot: ballot(2), value: "drains" })).toBe(learned);
});

it("onChosen learns the value that a distinguished learner announces", () => {
  const { learned } = learner.onChosen(learner.initial, {
    kind: "chosen",
    ballot: ballot(1),
    value: "drains",
  });
  expect(learned).toEqual({ value: "drains", ballot: ballot(1) });
});
