import { describe, expect, it } from "vitest";
import { milliseconds } from "../../../src/protocols/core/index.ts";
import { hasBlockOf, isAttached } from "../../../src/protocols/hotstuff/blocks.ts";
import { sealRequest, signedReply } from "../../../src/protocols/hotstuff/certificates.ts";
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

const d = blockOf(4, "d", qc(c));
const missing = { kind: "missing", from: 0 } as const;
const forward = { kind: "forward", commands: [request("z")] } as const;
const certified = (block: typeof a) => ({ kind: "catch-up", justify: qc(block), entry: null }) as const;
const inView5 = { ...certified(a), entry: entryTo(5) };
const fetched = (...blocks: (typeof a)[]) =>
  ({ kind: "blocks", blocks, certificate: qc(blocks.at(-1)!) }) as const;

describe("the block tree", () => {
  it("rootedAt replaces the committed block with a root that no other block matches", () => {
    const { tree } = replica(a, b, c, d).state;
    expect(hasBlockOf(tree, 1)).toBe(false);
    for (const other of [qc(blockOf(1, "z")), { ...qc(a), view: 2 }])
      expect(isAttached(tree, other)).toBe(false);
  });

  it("onReceiveProposal persists one late block per view, if its parent is known", () => {
    const node = replica(a).receive(0, inView5);
    expect(isAttached(node.receive(0, proposal(b)).restart().state.tree, qc(b))).toBe(true);
    expectIgnored(node, 0, proposal(blockOf(1, "z")));
    expect(node.receive(0, proposal(c)).state.tree).toEqual(node.state.tree);
  });

  it("voteIfReady stores a block that it refuses, and drops a proposal whose view has passed", () => {
    expect(hasBlockOf(replica(a, b, c, blockOf(4, "z")).state.tree, 4)).toBe(true);
    expect(replica(c).receive(0, inView5).state.pending).toBeNull();
  });

  it("onBlocks stores neither a duplicate nor an orphan, and asks again after a partial answer", () => {
    expectIgnored(replica(a, b, c), 1, fetched(a, b));
    expectIgnored(replica(c), 1, fetched(b));
    expect(replica(c).receive(1, fetched(a)).sentTo(1)).toEqual([missing]);
  });

  it("onMissing sends the highest certified branch that the replica holds, if there is one", () => {
    const answer = (node: ReturnType<typeof replica>) => node.receive(1, missing).sentTo(1);
    expect(answer(replica(a, b).receive(0, certified(b)))).toEqual([fetched(a, b)]);
    expect(answer(replica(a, b).receive(0, certified(c)))).toEqual([fetched(a)]);
    for (const empty of [replica(), replica(c)]) expectIgnored(empty, 1, missing);
  });

  it("onMissing sends at most 64 blocks, with the QC of the last", () => {
    const blocks = chain(...Array.from({ length: 65 }, (_, index) => index + 1));
    const node = replica().receive(0, fetched(...blocks));
    expect(node.receive(1, missing).sentTo(1)).toEqual([fetched(...blocks.slice(0, 64))]);
  });
});

describe("a leader", () => {
  it("onPropose proposes neither without the parent block nor in a view that has passed", () => {
    const node = started(protocol, 0).receive(1, inView5).receive(1, fetched(a));
    for (const unable of [node, started(protocol, 0).receive(1, certified(a))])
      expect(unable.receive(2, forward).state.proposed).toBe(0);
    expect(node.receive(1, newView(1, 4)).state).toEqual(node.state);
    const opened = [1, 2, 3].reduce((next, from) => next.receive(from, newView(from, 5)), node);
    expect(opened.state.proposed).toBe(5);
  });

  it("publishSkippedQC sends the others a QC that the leader has formed, if a later block skips it", () => {
    const skipping = proposal(blockOf(10, "z", qc(a)));
    const catchUps = (self: number, block: typeof skipping) => {
      const node = started(protocol, self)
        .receive(1, fetched(a, b))
        .receive(block.block.view < 10 ? 0 : 1, block);
      return node.effects.flatMap((effect) =>
        effect.kind === "send" && effect.message.kind === "catch-up" ? [effect.to] : [],
      );
    };
    expect(catchUps(0, skipping)).toEqual([1, 2, 3]);
    expect(catchUps(3, skipping)).toEqual([]);
    for (const other of [blockOf(10, "z", qc(b)), b]) expect(catchUps(0, proposal(other))).toEqual([]);
  });

  it("onReceiveVote answers a repeated vote with the QC, but not a vote that is merely late", () => {
    const node = started(protocol, 0).receive(1, fetched(a, b)).receive(1, vote(1, b));
    expect(node.effects).toEqual([]);
    expect(node.receive(1, vote(1, b)).sentTo(1)).toEqual([certified(b)]);
    expectIgnored(node, 1, vote(1, a));
  });

  it("onNewView counts the vote that a new-view message carries, if it is the sender's own", () => {
    const node = [0, 2].reduce(
      (next, from) => next.receive(from, { ...newView(from, 10), vote: vote(from, a) }),
      started(protocol, 1),
    );
    const highestAfter = (carried: ReturnType<typeof vote>) =>
      node.receive(3, { ...newView(3, 10), vote: carried }).state.genericQC;
    expect(highestAfter(vote(3, a))).toEqual(qc(a, [0, 2, 3]));
    for (const bad of [forged(vote(3, a)), vote(2, a)]) expect(highestAfter(bad).view).toBe(0);
  });

  it("countVote never completes a quorum of late votes, which have not been verified", () => {
    const node = started(protocol, 0).receive(1, fetched(a, b));
    const message = { ...newView(3, 3, qc(b)), vote: vote(3, b) };
    expect(node.receive(3, message).state.votes).toEqual(node.state.votes);
  });

  it("onPropose begins no view after a timeout merely to publish a QC", () => {
    const second = { ...b, commands: [] };
    const third = { ...c, commands: [], justify: qc(second) };
    const node = [0, 2, 3].reduce(
      (next, from) => next.receive(from, newView(from, 10)),
      started(protocol, 1).receive(0, fetched(a, second, third)),
    );
    expect(node.sentTo(3)).toEqual([certified(third)]);
    expect(node.receive(2, forward).state.proposed).toBe(10);
  });

  it("onReceiveVote ignores a vote that another replica should collect", () => {
    expectIgnored(replica(a), 1, vote(1, a));
  });
});

describe("the pacemaker", () => {
  const waiting = replica(a).receive(2, forward);
  const timeoutOf = ({ effects }: typeof waiting) =>
    effects.flatMap((effect) =>
      effect.kind === "set-timer" && effect.timer === "view" ? effect.after.min : [],
    );

  it("onResend repeats the vote and the new-view message, from a timeout until the next commit", () => {
    expect(waiting.fire("resend").effects).toEqual([]);
    const late = waiting.fire("view");
    for (const node of [late, late.fire("resend")]) {
      expect(node.sentTo(0)).toEqual([vote(3, a), newView(3, 2), forward]);
      expect(node.timers).toContain("resend");
    }
    const nextView = late.receive(0, proposal(b));
    expect(nextView.fire("resend").sentTo(0)).toEqual([vote(3, b)]);
    expect(nextView.receive(0, proposal(c)).receive(0, proposal(d)).fire("resend").effects).toEqual([]);
  });

  it("viewTimer doubles the timeout after every f + 1 timeouts up to a limit, and resets it at a commit", () => {
    let node = waiting;
    const timeouts = Array.from({ length: 10 }, () => timeoutOf((node = node.fire("view")))).flat();
    expect(timeouts.map((span) => span / milliseconds(150))).toEqual([1, 2, 2, 4, 4, 8, 8, 16, 16, 16]);
    node = node.receive(0, proposal(b)).receive(0, proposal(c));
    expect(timeoutOf(node)).toEqual([16 * milliseconds(150)]);
    expect(timeoutOf(node.receive(0, proposal(d)))).toEqual([milliseconds(150)]);
  });
});

describe("a proxy", () => {
  const execute = { kind: "execute", ...clientCommand("a"), sequence: 1 } as const;

  it("onExecute forwards a repeated request without a second timer, and drops an older one", () => {
    const node = replica().request(execute);
    expect([node.request(execute).sentTo(0).length, node.request(execute).timers]).toEqual([1, []]);
    expect(node.request({ ...execute, sequence: 0 }).effects).toEqual([]);
  });

  it("onMessage outside the group takes replies, but does not vote", () => {
    const reply = (from: number) => signedReply(from, { client: 0, sequence: 1, result: "a" }, signer);
    const node = started(protocol, 4).request(execute);
    expectIgnored(node, 0, proposal(a));
    expect(node.receive(0, reply(0)).receive(1, reply(1)).decisions).toHaveLength(1);
  });

  it("onCommit replies to both proxies of a client that has retried elsewhere", () => {
    const moved = { ...forward, commands: [sealRequest(clientCommand("a"), 1, signer)] };
    const node = replica(a, b, c).receive(1, moved).receive(0, proposal(d));
    for (const proxy of [1, 2]) expect(node.sentTo(proxy)).toMatchObject([{ result: "a" }]);
  });
});
