import { describe, expect, it } from "vitest";
import { fastPaxos, type Configuration } from "../../../src/protocols/fast-paxos/index.ts";
import { expectIgnored, started, type Driver } from "../driver.ts";
import { lamports, type V } from "./candidate.ts";

// Nodes 0 to 4 are the acceptors. Three are a classic quorum and four a fast one. By default, odd rounds are fast.
const [coordinator, learner, proposer] = [5, 6, 7];
const start = (self: number, options: Partial<Configuration<string>> = {}) =>
  started(
    fastPaxos({ quorums: lamports(5), coordinators: [coordinator], learners: [learner], ...options }),
    self,
  );

const proposal = (value: string) => ({ kind: "proposal", value }) as const;
const phase1a = (round: number) => ({ kind: "1a", round }) as const;
const phase1b = (round: number, vrnd = 0, vval: string | null = null) =>
  ({ kind: "1b", round, vrnd, vval }) as const;
const any = (round: number) => ({ kind: "2a", round, ask: { kind: "any" } }) as const;
const phase2a = (round: number, value: string) =>
  ({ kind: "2a", round, ask: { kind: "value", value } }) as const;
const vote = (round: number, value: string) => ({ kind: "2b", round, value }) as const;

/** Acceptor i votes for the i-th letter. */
const afterVotes = (node: Driver<V>, round: number, letters: string) =>
  letters.split("").reduce((next, letter, from) => next.receive(from, vote(round, letter)), node);

describe("an acceptor", () => {
  const acceptor = start(0);

  it.each([phase1a(3), any(3), phase2a(3, "a")])("refuses lower rounds after %j and a crash", (message) => {
    const node = acceptor.receive(coordinator, message).restart();
    for (const late of [phase1a(2), phase2a(2, "b")])
      expect(node.receive(coordinator, late).sentTo(coordinator)).toEqual([{ kind: "nack", rnd: 3 }]);
  });

  it("onPhase1a reports the last vote, and reports it again for a duplicate", () => {
    const node = acceptor.receive(coordinator, phase2a(2, "a")).restart().receive(coordinator, phase1a(3));
    expect(node.sentTo(coordinator)).toEqual([phase1b(3, 2, "a")]);
    expect(node.receive(coordinator, phase1a(3)).sentTo(coordinator)).toEqual([phase1b(3, 2, "a")]);
  });

  it("onProposal votes once in an open round, and not after the acceptor has left it", () => {
    const open = acceptor.receive(coordinator, any(1));
    const voted = open.receive(proposer, proposal("a"));
    for (const to of [coordinator, learner]) expect(voted.sentTo(to)).toEqual([vote(1, "a")]);
    for (const node of [voted, open.receive(coordinator, phase1a(3))])
      expect(node.receive(proposer, proposal("b")).effects).toEqual([]);
    for (const message of [phase1a(1), phase2a(1, "b")]) expectIgnored(voted, coordinator, message);
  });

  it("onPhase2a votes for the first proposal that arrived before the round was opened", () => {
    const node = acceptor.receive(proposer, proposal("a")).receive(proposer, proposal("b"));
    expect(node.receive(coordinator, any(1)).sentTo(learner)).toEqual([vote(1, "a")]);
  });

  it("onPeerVote votes in the next round after a collision, if recovery is uncoordinated", () => {
    const node = start(0, { recovery: "uncoordinated" });
    expect(afterVotes(node, 1, "baab").sentTo(1)).toEqual([vote(2, "a")]);
    expect(afterVotes(node, 1, "baa").effects).toEqual([]);
    expect(afterVotes(node, 2, "baab").effects).toEqual([]);
    expect(afterVotes(acceptor, 1, "baab").effects).toEqual([]);
  });

  it("onPeerVote recovers only from the votes of a phase-1 quorum in one round", () => {
    const node = afterVotes(start(0, { recovery: "uncoordinated", quorums: lamports(7) }), 1, "abc");
    expect(node.effects).toEqual([]);
    expect(node.receive(coordinator, phase1a(3)).receive(3, vote(3, "d")).effects).toEqual([]);
  });

  it("onPeerVote joins a higher round durably, and never returns to a lower one", () => {
    const node = afterVotes(start(0, { recovery: "uncoordinated" }), 1, "ab").receive(2, vote(3, "c"));
    expect(node.state.acceptor.others).toEqual([{ vrnd: 3, vval: "c", nodes: [2] }]);
    expectIgnored(node.restart(), 3, vote(1, "a"));
  });
});

describe("a coordinator", () => {
  const open = start(coordinator).receive(proposer, proposal("z"));
  const asking = open.fire("retry");

  it.each([
    ["any value if nobody has voted", [phase1b(3), phase1b(3), phase1b(3)], any(3)],
    ["the only vote", [phase1b(3), phase1b(3, 1, "b"), phase1b(3)], phase2a(3, "b")],
    ["the latest vote", [phase1b(3, 1, "a"), phase1b(3, 2, "b"), phase1b(3, 1, "a")], phase2a(3, "b")],
    ["the value of O4", [phase1b(3, 1, "b"), phase1b(3, 1, "a"), phase1b(3, 1, "b")], phase2a(3, "b")],
    ["a vote if none satisfies O4", [phase1b(3), phase1b(3, 1, "a"), phase1b(3, 1, "b")], phase2a(3, "a")],
  ])("enterPhase2 asks once for %s", (_, reports, request) => {
    const node = reports.reduce((next, report, from) => next.receive(from, report), asking);
    expect(node.sentTo(0)).toEqual([request]);
    expectIgnored(node, 4, phase1b(3, 2, "c"));
  });

  it("onPhase1b ignores another round, and a second report from one acceptor", () => {
    expectIgnored(asking, 0, phase1b(1));
    expectIgnored(asking.receive(0, phase1b(3)), 0, phase1b(3, 1, "a"));
  });

  it("onVote recovers once from a collision, in a round that it persists", () => {
    const recovered = afterVotes(open, 1, "baab");
    expect(recovered.sentTo(0)).toEqual([phase2a(2, "a")]);
    expect(recovered.restart().state.coordinator.crnd).toBe(2);
    expectIgnored(recovered, 4, vote(2, "a"));
    expectIgnored(open, 4, vote(3, "a"));
    expectIgnored(start(coordinator, { recovery: "uncoordinated" }), 4, vote(1, "a"));
  });

  it("onRetry recovers from the votes of a quorum, and otherwise begins a round", () => {
    expect([open.timers, asking.timers]).toEqual([["retry"], ["retry"]]);
    expect(afterVotes(open, 1, "abb").fire("retry").sentTo(0)).toEqual([phase2a(2, "b")]);
    expect(afterVotes(open, 1, "ab").fire("retry").sentTo(0)).toEqual([phase1a(3)]);
  });

  it("beginRound goes above every round that was used before a crash or named in a nack", () => {
    expect(asking.restart().receive(proposer, proposal("z")).fire("retry").sentTo(0)).toEqual([phase1a(5)]);
    const refused = open.receive(0, { kind: "nack", rnd: 7 }).receive(1, { kind: "nack", rnd: 3 });
    expect(afterVotes(refused, 1, "abb").fire("retry").sentTo(0)).toEqual([phase1a(9)]);
  });
});

it("start opens round 1 only at its coordinator", () => {
  expect(start(0).effects).toEqual([]);
});

it("countVote needs a fast quorum in a fast round and a classic quorum in a classic one", () => {
  const three = afterVotes(start(learner), 1, "aaab");
  expectIgnored(three, 0, vote(1, "a"));
  expect(three.receive(4, vote(2, "a")).decisions).toEqual([]);
  expect(three.receive(4, vote(1, "a")).decisions).toEqual([{ value: "a", round: 1 }]);
  expect(afterVotes(three, 2, "aaa").decisions).toEqual([{ value: "a", round: 2 }]);
});

it("step repeats a proposal until a value is chosen, and then answers requests with that value", () => {
  const chosen = { kind: "chosen", round: 1, value: "a" } as const;
  const retrying = start(proposer).request({ kind: "propose", value: "b" }).fire("retry");
  expect([retrying.sentTo(0), retrying.timers]).toEqual([[proposal("b")], ["retry"]]);
  const node = retrying.receive(learner, chosen);
  for (const request of [proposal("b"), phase1a(3), any(3)])
    expect(node.receive(0, request).sentTo(0)).toEqual([chosen]);
  expect(node.fire("retry").effects).toEqual([]);
  expectIgnored(node, learner, chosen);
});

it("step ignores a request while it has one, and once a value is chosen", () => {
  const node = start(proposer).request({ kind: "propose", value: "a" });
  const done = node.receive(learner, { kind: "chosen", round: 1, value: "a" });
  expect([done.state.wish, done.effects.at(-1)?.kind]).toEqual([null, "cancel-timer"]);
  for (const busy of [node, done]) expect(busy.request({ kind: "propose", value: "b" }).effects).toEqual([]);
});

it("onProposalMessage does not postpone a coordinator's retry, which begins no round without a proposal", () => {
  const node = start(coordinator).request({ kind: "propose", value: "a" });
  expect(node.fire("retry").sentTo(0)).toEqual([proposal("a")]);
  expect(node.receive(proposer, proposal("b")).timers).toEqual([]);
  expectIgnored(start(coordinator).receive(proposer, proposal("a")), proposer, proposal("b"));
  expectIgnored(start(learner), proposer, proposal("a"));
});

it("onPhase2a does not persist a round twice, or reuse a proposal for which it has voted", () => {
  const node = start(0).receive(proposer, proposal("a")).receive(coordinator, any(1));
  expect(node.receive(coordinator, phase1a(3)).receive(coordinator, any(3)).effects).toEqual([]);
});

it("audience leaves out a coordinator that will not recover from the votes", () => {
  for (const node of [start(0), start(0, { recovery: "new round" })])
    expect(node.receive(coordinator, phase2a(2, "a")).sentTo(coordinator)).toEqual([]);
});

it("onPeerVote does not collect votes in a round that has no recovery round", () => {
  expectIgnored(start(0, { recovery: "uncoordinated" }), 1, vote(2, "a"));
});
