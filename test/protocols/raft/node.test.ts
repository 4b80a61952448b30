import { describe, expect, it } from "vitest";
import { blank, defaultRules, lastIndex } from "../../../src/protocols/raft/index.ts";
import { expectIgnored, started } from "../driver.ts";
import { letters, clientCommand } from "../letters.ts";
import { entry, lettersOn, log } from "./letters.ts";
import { candidate, conflict, follower, heartbeat, leader, matched, requestVote, vote } from "./servers.ts";

describe("elections", () => {
  it("onRequestVote votes for one candidate per term, even across a crash", () => {
    const node = follower().receive(1, requestVote).restart();
    const rival = { ...requestVote, candidateId: 2 };
    expect(node.receive(1, requestVote).sentTo(1)).toMatchObject([{ voteGranted: true }]);
    expect(node.receive(2, rival).sentTo(2)).toMatchObject([{ voteGranted: false }]);
    expect(node.receive(2, { ...rival, term: 3 }).sentTo(2)).toMatchObject([{ voteGranted: true }]);
  });

  it.each([{ term: 1 }, { lastLogIndex: 2 }, { lastLogTerm: 1 }])("onRequestVote refuses %j", (stale) => {
    const node = follower().receive(1, { ...requestVote, ...stale });
    expect([node.sentTo(1), node.state.votedFor]).toMatchObject([[{ voteGranted: false }], null]);
  });

  it("step persists a new term, and a candidate's vote for itself", () => {
    expect(follower().receive(1, vote).restart().state.currentTerm).toBe(3);
    expect(candidate().restart().state).toMatchObject({ currentTerm: 3, votedFor: 0 });
  });

  it("onRequestVoteReply needs a majority of votes granted in this term", () => {
    expectIgnored(candidate(), 1, { ...vote, term: 2 });
    expectIgnored(candidate(), 1, { ...vote, voteGranted: false });
    const ofFive = started(lettersOn(5), 0)
      .fire("election")
      .fire("election")
      .fire("election")
      .receive(1, vote);
    expect(ofFive.receive(1, vote).state.role.kind).toBe("candidate");
    expect(ofFive.receive(2, vote).state.role.kind).toBe("leader");
  });

  it("becomeFollower deposes a leader that sees a higher term, and restarts its election timer", () => {
    const { state, timers } = leader().receive(1, { ...vote, term: 4 });
    expect([state.role.kind, timers]).toEqual(["follower", ["election"]]);
  });

  it("step ignores RequestVote until the election timeout of the current leader has passed", () => {
    const [node, later] = [follower().receive(1, heartbeat), { ...requestVote, term: 4 }];
    expectIgnored(leader(), 1, later);
    expectIgnored(node, 1, later);
    expect(node.fire("election").receive(1, later).sentTo(1)).toMatchObject([{ voteGranted: true }]);
  });

  it("onPreVote grants a later term to an up-to-date log, unless the server has a leader", () => {
    const preVote = { ...requestVote, kind: "pre-vote", nextTerm: 3 } as const;
    const refusal = [{ voteGranted: false }];
    expect(follower().receive(1, preVote).sentTo(1)).toMatchObject([{ voteGranted: true }]);
    expect(follower().receive(1, heartbeat).receive(1, preVote).sentTo(1)).toMatchObject(refusal);
    for (const stale of [
      { ...preVote, nextTerm: 2 },
      { ...preVote, lastLogTerm: 1 },
    ])
      expect(follower().receive(1, stale).sentTo(1)).toMatchObject(refusal);
  });

  it("onPreVoteReply raises the term only when the next term is granted", () => {
    const node = candidate({ preVote: true });
    const granted = { ...vote, kind: "pre-vote-reply", term: 2, nextTerm: 3 } as const;
    expect(node.sentTo(1)).toMatchObject([{ kind: "pre-vote", nextTerm: 3 }]);
    expectIgnored(node, 1, { ...granted, voteGranted: false });
    expectIgnored(node, 1, { ...granted, nextTerm: 2 });
    expect(node.receive(1, granted).state.currentTerm).toBe(3);
  });
});

describe("a follower", () => {
  const snapshot = { ...blank(letters, [0, 1, 2]), lastApplied: 2, lastTerm: 2, service: "ab" };
  const install = { kind: "install-snapshot", term: 2, leaderId: 1, snapshot } as const;

  it.each([
    [{ term: 1 }, { kind: "stale" }],
    [{ prevLogIndex: 5 }, { conflictTerm: null, conflictIndex: 4 }],
    [{ prevLogTerm: 1 }, { conflictTerm: 2, conflictIndex: 2 }],
  ])("onAppendEntries answers %j with %j", (change, outcome) => {
    const node = follower().receive(1, { ...heartbeat, entries: [entry("d2")], ...change });
    expect(node.sentTo(1)).toMatchObject([{ outcome }]);
    expect(node.state.log).toEqual(log("a1", "b2", "c2"));
  });

  it("onAppendEntries commits only entries that are known to match the leader's", () => {
    const node = follower().receive(1, { ...heartbeat, prevLogIndex: 2, leaderCommit: 3 });
    expect(node.state.replica.service).toBe("ab");
  });

  it("onInstallSnapshot persists the snapshot, and keeps later entries only if the log matches it", () => {
    const node = follower().receive(1, install);
    expect(node.sentTo(1)).toMatchObject([{ matchIndex: 2 }]);
    for (const { state, decisions } of [node, node.restart()]) {
      expect(decisions).toEqual([{ kind: "restored", index: 2, state: "ab" }]);
      expect([state.replica, lastIndex(state.log)]).toEqual([snapshot, 3]);
    }
    const conflicting = { ...install, term: 3, snapshot: { ...snapshot, lastTerm: 3 } };
    expect(lastIndex(follower().receive(1, conflicting).state.log)).toBe(2);
  });

  it("onInstallSnapshot installs nothing from an earlier term, and nothing twice", () => {
    expect(follower().receive(1, { ...install, term: 1 }).effects).toMatchObject([
      { message: { matchIndex: 0 } },
    ]);
    expect(follower().receive(1, install).receive(1, install).decisions).toEqual([]);
  });

  it("apply commits a configuration with its own entry, after which a removed server does not campaign", () => {
    const entries = [{ term: 2, content: { kind: "configuration", members: [1, 2] } }] as const;
    const before = follower({ snapshotEvery: 4 }).receive(1, { ...heartbeat, entries, leaderCommit: 3 });
    expect(before.state.pending).toHaveLength(1);
    const committing = { ...heartbeat, entries, leaderCommit: 4 };
    const node = before.receive(1, committing);
    expect(node.decisions).toContainEqual({ kind: "reconfigured", index: 4, members: [1, 2] });
    for (const { state } of [node.receive(1, committing), node.restart()]) expect(state.pending).toEqual([]);
    expect(node.fire("election").fire("election").effects).toMatchObject([{ timer: "election" }]);
    expectIgnored(node, 1, { kind: "timeout-now", term: 2, leaderId: 1 });
  });

  it("step keeps an uncommitted configuration for as long as its entry is in the log", () => {
    const entries = [{ term: 2, content: { kind: "configuration", members: [0, 1] } }] as const;
    const node = follower().receive(1, { ...heartbeat, entries });
    for (const { state } of [node, node.restart(), node.receive(1, install)])
      expect(state.pending).toEqual([{ index: 4, members: [0, 1] }]);
    for (const replacement of [
      { ...heartbeat, term: 3, entries: [entry("d3")] },
      { ...install, term: 3, snapshot: { ...snapshot, lastTerm: 3 } },
      { ...install, snapshot: { ...snapshot, lastApplied: 4 } },
    ])
      expect(node.receive(1, replacement).state.pending).toEqual([]);
  });
});

describe("a leader", () => {
  it("advanceCommitIndex commits entries of earlier terms only with one of its own (figure 8)", () => {
    expect(leader().receive(1, matched(3)).decisions).toEqual([]);
    expect(leader().receive(1, matched(4)).state.replica.service).toBe("abc");
  });

  it("onAppendReply ignores replies from an earlier term, and replies that were overtaken", () => {
    expectIgnored(leader(), 1, { ...matched(4), term: 2 });
    for (const late of [matched(3), conflict(4, null, 1)])
      expectIgnored(leader().receive(1, matched(4)), 1, late);
  });

  it.each([
    ["the end of a shorter log", conflict(3, null, 3), 2],
    ["its own last entry of the conflicting term", conflict(3, 1, 1), 1],
  ])("onAppendReply probes once from %s", (_, message, prevLogIndex) => {
    const node = leader({ batchSize: 1 }).receive(1, message);
    expect(node.sentTo(1)).toMatchObject([{ prevLogIndex }]);
    expectIgnored(node, 1, message);
  });

  it("replicate keeps to its window, and sends entries again after a conflict or two silent heartbeats", () => {
    let node = leader({ window: 2 }).receive(1, matched(4));
    for (const letter of "ddef") node = node.request({ kind: "execute", ...clientCommand(letter) });
    const again = { prevLogIndex: 4, entries: ["d3", "e3", "f3"].map(entry) };
    expect(node.receive(1, matched(5)).sentTo(1)).toMatchObject([{ entries: [entry("f3")] }]);
    expect(node.receive(1, conflict(5, null, 5)).sentTo(1)).toMatchObject([again]);
    expect(node.fire("heartbeat").sentTo(1)).toMatchObject([{ prevLogIndex: 4, entries: [] }]);
    expect(node.fire("heartbeat").fire("heartbeat").sentTo(1)).toMatchObject([{ entries: [] }, again]);
  });

  it("replicate sends one snapshot to a follower that needs compacted entries", () => {
    const node = leader({ snapshotEvery: 2 })
      .receive(1, matched(4))
      .receive(2, conflict(3, null, 2));
    expect(node.sentTo(2)).toMatchObject([{ snapshot: { lastApplied: 4 } }]);
    const busy = node.request({ kind: "execute", ...clientCommand("d") });
    expect(busy.sentTo(2)).toEqual([]);
    expect(
      busy.receive(2, { kind: "install-snapshot-reply", term: 3, matchIndex: 4 }).sentTo(2),
    ).toMatchObject([{ entries: [entry("d3")] }]);
  });

  it("onHeartbeatTimer steps down after an election timeout without replies", () => {
    let node = leader().receive(1, matched(4));
    for (let beat = 0; beat < 5; beat++) node = node.fire("heartbeat");
    expect(node.state.role.kind).toBe("leader");
    expect(node.fire("heartbeat")).toMatchObject({
      state: { role: { kind: "follower" } },
      timers: ["election"],
    });
  });

  it("knowsCommitIndex and mayAnswer hold a read back until the leader's no-op and the read index are applied", () => {
    const { knowsCommitIndex, mayAnswer } = defaultRules<string, string, string>();
    const { state } = leader().receive(1, matched(4));
    expect([knowsCommitIndex(leader().state), knowsCommitIndex(state)]).toEqual([false, true]);
    expect([mayAnswer(state.replica, 5), mayAnswer(state.replica, 4)]).toEqual([false, true]);
  });
});
