import { majority } from "paxoslab/core";
import type { Decision } from "paxoslab/protocols/single-decree";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { learnerRole } from "#exercise/learner/learner.ts";

const learner = learnerRole<string>();
const quorums = majority([0, 1, 2]);
const drains = { ballot: { round: 1, node: 1 }, value: "drains" };
const drainsAgain = { ballot: { round: 2, node: 2 }, value: "drains" };

/** What a new learner has learned after these votes. */
const learnedFrom = (...votes: [acceptor: number, proposal: Decision<string>][]) =>
  votes.reduce(
    (state, [from, proposal]) => learner.onAccepted(state, from, { kind: "accepted", ...proposal }, quorums),
    learner.initial,
  ).learned;

test("two of three acceptors choose a value", () => {
  expect(learnedFrom([0, drains], [1, drains])).toMatchObject(drains);
});

test("a duplicated vote counts once", () => {
  expect(learnedFrom([0, drains], [0, drains])).toBeNull();
});

test("votes at different ballots do not add up", () => {
  expect(learnedFrom([0, drains], [1, drainsAgain])).toBeNull();
});

test("a late vote still completes the quorum of its ballot", () => {
  expect(learnedFrom([0, drains], [1, drainsAgain], [2, drains])).toMatchObject(drains);
});

test("passes the judge", () => assertPasses("#exercise/learner/learner.ts", import.meta.url), 120_000);
