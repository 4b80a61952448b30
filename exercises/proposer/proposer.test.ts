import { compareBallots, majority, type Ballot } from "paxoslab/core";
import {
  randomisedBackoff,
  type AcceptedProposal,
  type ProposerTransition,
} from "paxoslab/protocols/single-decree";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { proposerRole } from "#exercise/proposer/proposer.ts";

type Step = ProposerTransition<string>;

const proposer = proposerRole<string>();
const context = { self: 3, quorums: majority([0, 1, 2]), retry: randomisedBackoff() };

const messages = ({ effects }: Step) =>
  effects.flatMap((effect) => (effect.kind === "send" ? [effect.message] : []));
const ballotOf = (step: Step): Ballot => messages(step)[0]!.ballot;
const start = (): Step => proposer.onPropose(proposer.initial, "drains", context);
const promise = (
  { state }: Step,
  from: number,
  ballot: Ballot,
  accepted: AcceptedProposal<string> | null = null,
): Step => proposer.onPromise(state, from, { kind: "promise", ballot, accepted }, context);

test("phase 2 begins when two of three acceptors have promised", () => {
  const started = start();
  const ballot = ballotOf(started);

  const first = promise(started, 0, ballot);
  const second = promise(first, 1, ballot);

  expect(messages(first)).toEqual([]);
  expect(messages(second)[0]).toMatchObject({ kind: "accept", ballot, value: "drains" });
});

test("a reported value takes the place of the proposer's own", () => {
  const started = start();
  const ballot = ballotOf(started);

  const first = promise(started, 0, ballot, { ballot: { round: 0, node: 1 }, value: "pumps" });
  const second = promise(first, 1, ballot);

  expect(messages(second)[0]).toMatchObject({ kind: "accept", ballot, value: "pumps" });
});

test("after a nack, the next ballot is above the one that the acceptor has promised", () => {
  const started = start();
  const ballot = ballotOf(started);
  const promised = { round: ballot.round + 5, node: 4 };

  const refused = proposer.onNack(started.state, { kind: "nack", ballot, promised }, context);
  const retried = proposer.onRetry(refused.state, context);

  expect(compareBallots(ballotOf(retried), promised)).toBeGreaterThan(0);
});

test("passes the judge", () => assertPasses("#exercise/proposer/proposer.ts", import.meta.url), 120_000);
