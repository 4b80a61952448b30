import { describe, expect, it } from "vitest";
import { digestOf } from "../../../src/protocols/byzantine/index.ts";
import { genesisQC, type QC } from "../../../src/protocols/hotstuff/blocks.ts";
import { signedReply, signVote } from "../../../src/protocols/hotstuff/certificates.ts";
import { expectIgnored, started } from "../driver.ts";
import { clientCommand } from "../letters.ts";
import {
  a,
  b,
  blockOf,
  c,
  chain,
  entryTo,
  forged,
  newView,
  proposal,
  protocol,
  qc,
  replica,
  request,
  signer,
  vote,
} from "./chain.ts";

describe("voting", () => {
  it("mayVote allows one vote per view, even across a crash", () => {
    expect(replica(a).sentTo(0)).toEqual([vote(3, a)]);
    expectIgnored(replica(a).restart(), 0, proposal(blockOf(1, "z")));
  });

  it("step persists a vote for a block that the replica had already stored", () => {
    const node = replica().receive(0, { kind: "blocks", blocks: [a], certificate: qc(a) });
    const stored = started(protocol, 3, { ...node.state, genericQC: genesisQC });
    expect(stored.receive(0, proposal(a)).restart().state.vheight).toBe(1);
  });

  it("voteIfReady does not take another block of the same view for the parent", () => {
    const orphan = proposal(blockOf(5, "z", qc(blockOf(1, "y"))));
    expect(replica(a).receive(0, orphan).sentTo(0)).toEqual([{ kind: "missing", from: 0 }]);
  });

  it("safeNode needs a block that extends the lock, or a QC above the lock", () => {
    const [rival, later] = [blockOf(1, "y"), blockOf(4, "y")];
    const locked = replica(a, b, c, later)
      .receive(0, { kind: "blocks", blocks: [rival], certificate: qc(rival) })
      .restart();
    const votesAfter = (justify: QC) =>
      locked.receive(0, proposal(blockOf(5, "z", justify))).sentTo(0).length;
    expect(locked.state.lockedQC).toEqual(qc(a));
    expect([genesisQC, qc(rival), qc(a), qc(later)].map(votesAfter)).toEqual([0, 0, 1, 1]);
  });

  it.each([
    ["another leader's view", proposal(blockOf(10, "z"))],
    ["a QC with a repeated voter", proposal({ ...b, justify: qc(a, [0, 1, 1]) })],
    ["a QC with a voter from outside the group", proposal({ ...b, justify: qc(a, [0, 1, 4]) })],
    ["a QC with votes for another block", proposal({ ...b, justify: { ...qc(a), block: "other" } })],
    ["a false genesis", proposal(blockOf(2, "z", { ...genesisQC, block: "other" }))],
    ["a QC from the block's own view", proposal(blockOf(1, "z", qc(a)))],
    ["a skipped view without a certificate", proposal(blockOf(3, "z"), null)],
    ["another view's certificate", proposal(blockOf(3, "z"), entryTo(4))],
    ["a view certificate without a quorum", proposal(blockOf(3, "z"), entryTo(3, [0, 2]))],
    ["a forged view certificate that the block does not need", proposal(b, entryTo(1_000, []))],
    ["a forged command", proposal({ ...b, commands: [request("b"), { ...request("c"), command: "z" }] })],
  ])("onReceiveProposal rejects %s", (_, message) => expectIgnored(replica(a), 0, message));
});

describe("update", () => {
  it.each([
    [[1, 2, 3], ""],
    [[1, 2, 3, 4], "a"],
    [[1, 3, 4, 5], ""],
    [[1, 2, 4, 5], ""],
    [[1, 3, 4, 5, 6], "ab"],
  ])("commits only behind three certified blocks in consecutive views: %j gives %j", (views, text) => {
    const node = replica(...chain(...views));
    for (const { state } of [node, node.restart()]) expect(state.replica.service).toBe(text);
  });

  it("locks durably when a block arrives after its QC", () => {
    const node = replica(a).receive(0, { kind: "catch-up", justify: qc(b), entry: null });
    expect(node.receive(0, proposal(b)).restart().state.lockedQC).toEqual(qc(a));
  });

  it("persists a lock that an older QC raises", () => {
    const node = replica(a, b).receive(0, { kind: "catch-up", justify: qc(c), entry: null });
    expect(
      node.receive(0, { kind: "catch-up", justify: qc(b), entry: null }).restart().state.lockedQC,
    ).toEqual(qc(a));
  });

  it("keeps the lock when a higher QC certifies a block with an older parent", () => {
    const fork = blockOf(4, "y");
    expect(replica(a, b, c, fork, blockOf(5, "z", qc(fork))).state.lockedQC).toEqual(qc(a));
  });

  it("never lowers the lock or the highest QC", () => {
    expectIgnored(replica(a, b, c), 0, { kind: "catch-up", justify: qc(a), entry: null });
  });
});

describe("a leader", () => {
  const forward = { kind: "forward", commands: [request("a")] } as const;

  it("onReceiveVote forms a QC from 2f + 1 genuine votes for one block", () => {
    const node = started(protocol, 0).receive(2, forward).receive(1, vote(1, a));
    expect(node.receive(2, vote(2, a)).sentTo(1)).toEqual([proposal({ ...b, commands: [] })]);
    const otherView = signVote(2, 2, digestOf(a), signer);
    for (const bad of [forged(vote(2, a)), vote(3, a), vote(2, blockOf(1, "z")), otherView])
      expect(node.receive(2, bad).state.genericQC).toEqual(genesisQC);
    expectIgnored(node, 1, vote(1, blockOf(1, "z")));
  });

  it("onPropose proposes no second block in a view after a crash", () => {
    const node = started(protocol, 0).receive(2, forward).restart();
    expect(node.receive(2, { ...forward, commands: [request("b")] }).sentTo(1)).toEqual([]);
  });

  it("onForward ignores a forged command", () => {
    expectIgnored(started(protocol, 0), 2, { ...forward, commands: [{ ...request("a"), command: "z" }] });
  });

  it("onNewView opens a view after 2f + 1 genuine messages for it", () => {
    const node = started(protocol, 1)
      .receive(2, forward)
      .receive(0, newView(0, 10))
      .receive(2, newView(2, 10));
    expect(node.receive(3, newView(3, 10)).sentTo(0)).toMatchObject([{ entry: entryTo(10) }]);
    for (const bad of [forged(newView(3, 10)), newView(2, 10), newView(3, 11), newView(3, 10, qc(a, [3]))])
      expect(node.receive(3, bad).effects).toEqual([]);
  });
});

describe("catching up", () => {
  const blocks = { kind: "blocks", blocks: [a, b], certificate: qc(b) } as const;

  it("voteIfReady votes once the missing ancestors have been fetched", () => {
    const missing = { kind: "missing", from: 0 } as const;
    expect(replica(c).sentTo(0)).toEqual([missing]);
    expect(replica(a, b, c).receive(1, missing).sentTo(1)).toEqual([blocks]);
    expect(
      replica(...chain(1, 2, 3, 4))
        .receive(1, missing)
        .sentTo(1),
    ).toMatchObject([{ blocks: [a, b, c] }]);
    expect(replica(c).receive(1, blocks).sentTo(0)).toEqual([vote(3, c)]);
    expect(replica(b, a).sentTo(0)).toEqual([vote(3, b)]);
  });

  it("onBlocks rejects a chain that is not linked by genuine QCs", () => {
    const unfounded = { ...b, justify: qc(a, [0]) };
    expectIgnored(replica(), 0, { ...blocks, certificate: qc(b, [0]) });
    expectIgnored(replica(), 0, { ...blocks, blocks: [blockOf(1, "z"), b] });
    expectIgnored(replica(), 0, { ...blocks, blocks: [a, unfounded], certificate: qc(unfounded) });
  });

  it("onCatchUp takes only genuine certificates, which onNewView passes to a lagging replica", () => {
    const catchUp = { kind: "catch-up", justify: qc(a), entry: entryTo(5) } as const;
    const node = replica(a).receive(0, catchUp);
    for (const lagging of [newView(1, 6), newView(1, 5, qc(a))])
      expect(node.receive(1, lagging).sentTo(1)).toEqual([catchUp]);
    expect(node.restart().state.genericQC).toEqual(qc(a));
    expectIgnored(node, 1, newView(1, 6, qc(a)));
    expectIgnored(replica(), 0, { ...catchUp, justify: qc(a, [0]), entry: entryTo(5, [0]) });
  });
});

it("onReply answers the client after f + 1 matching replies, and onRetry asks until then", () => {
  const reply = (from: number, result: string, sequence = 0) =>
    signedReply(from, { client: 0, sequence, result }, signer);
  const asked = replica().request({ kind: "execute", ...clientCommand("a") });
  const node = asked.receive(0, reply(0, "a"));
  for (const bad of [reply(0, "a"), reply(1, "b"), reply(1, "a", 1), forged(reply(1, "a"))])
    expect(node.receive(1, bad).decisions).toEqual([]);
  for (const step of [asked, node.fire("retry")])
    expect([step.sentTo(0)[0]?.kind, step.timers[0]]).toEqual(["forward", "retry"]);
  const answered = node.receive(1, reply(1, "a"));
  expect(answered.decisions).toMatchObject([{ kind: "answered", result: "a" }]);
  expect(answered.fire("retry").effects).toEqual([]);
});
