import { expect, it } from "vitest";
import { emptyArray, milliseconds } from "../../../src/protocols/core/index.ts";
import {
  matchedUpTo,
  probedFrom,
  progressAfter,
  unknownProgress,
} from "../../../src/protocols/raft/replication.ts";
import { expectIgnored, started } from "../driver.ts";
import { clientCommand } from "../letters.ts";
import { lettersOn, log } from "./letters.ts";
import { candidate, conflict, follower, heartbeat, leader, matched, requestVote, vote } from "./servers.ts";

const transfer = (to: number) => ({ kind: "transfer", to }) as const;
const timeoutNow = { kind: "timeout-now", term: 3, leaderId: 0 } as const;
const afterHeartbeats = (node: ReturnType<typeof leader>, count: number): typeof node =>
  count === 0 ? node : afterHeartbeats(node.fire("heartbeat"), count - 1);

it("onPreVoteReply starts an ordinary election only when a pre-candidate has a majority", () => {
  const granted = { ...vote, kind: "pre-vote-reply", term: 0, nextTerm: 1 } as const;
  const node = started(lettersOn(5, { preVote: true }), 0);
  expectIgnored(node, 1, granted);
  expect(node.fire("election").timers).toEqual(["election"]);
  expect(node.fire("election").receive(1, granted).receive(2, granted).sentTo(1)).toEqual([
    { kind: "request-vote", term: 1, candidateId: 0, lastLogIndex: 0, lastLogTerm: 0 },
  ]);
});

it("onRequestVote resets the election timer only if it grants the vote, as a pre-candidate may", () => {
  expect(candidate({ preVote: true }).receive(1, requestVote).timers).toEqual(["election"]);
  expect(follower().receive(1, { ...requestVote, term: 3, lastLogTerm: 1 }).timers).toEqual([]);
});

it("onElectionTimer campaigns at once without stickiness, and never at a leader", () => {
  expect(follower({ isSticky: false }).receive(1, heartbeat).fire("election").state.currentTerm).toBe(3);
  expect(leader().effects).toContainEqual({ kind: "cancel-timer", timer: "election" });
  expect(leader().fire("election").effects).toEqual([]);
});

it("beginTransfer sends one TimeoutNow, when another member has the whole log", () => {
  const waiting = leader().receive(1, matched(4)).request(transfer(2));
  const node = waiting.receive(2, matched(4));
  expect(node.sentTo(2)).toContainEqual(timeoutNow);
  expect(node.fire("heartbeat").receive(2, matched(4)).effects).toEqual([]);
  for (const to of [0, 2, 3]) expectIgnored(node, 1, transfer(to));
  expect(follower().request(transfer(1)).effects).toEqual([]);
  expectIgnored(follower(), 1, transfer(1));
});

it("step ignores a stale TimeoutNow, and forwarded commands at a follower", () => {
  expectIgnored(follower(), 1, { ...timeoutNow, term: 1 });
  expectIgnored(follower(), 1, { kind: "forward", commands: [clientCommand("d")] });
});

it("onHeartbeatTimer rounds the election timeout up to whole heartbeats for checkQuorum and transfers", () => {
  const timing = { heartbeat: milliseconds(150) };
  const roleAfter = (count: number, checkQuorum: boolean) =>
    afterHeartbeats(leader({ timing, checkQuorum }).request(transfer(2)), count).state.role;
  expect(roleAfter(2, true)).toMatchObject({ kind: "leader", successor: { node: 2 } });
  expect(roleAfter(3, false)).toMatchObject({ kind: "leader", successor: null });
});

it("detectLoss repeats a lost probe at the same index, and leaves an idle follower replicating", () => {
  const node = afterHeartbeats(leader().receive(1, matched(4)), 2);
  expect(node.sentTo(2)).toMatchObject([{ prevLogIndex: 3 }, { prevLogIndex: 3 }]);
  expect(node.state.role).toMatchObject({ followers: [{ mode: "replicating" }, { oldest: null }] });
});

it("matchedUpTo ends probing only when the follower has everything before nextIndex", () => {
  const probing = { ...unknownProgress(1, 4), inFlight: [4] };
  expect(matchedUpTo(probing, 2)).toMatchObject({ mode: "probing", inFlight: [4] });
  const again = probedFrom(matchedUpTo(probing, 3), 4);
  expect([again.mode, matchedUpTo(again, 3).mode]).toEqual(["probing", "replicating"]);
});

it("progressAfter skips the whole of a conflicting term that the leader lacks", () => {
  expect(progressAfter(unknownProgress(1, 4), conflict(3, 2, 2), log("a1", "b1", "c3")).nextIndex).toBe(2);
});

it("advance announces a commit at once only with tellsCommit", () => {
  expect(leader().receive(1, matched(4)).sentTo(1)).toMatchObject([{ leaderCommit: 4 }]);
  expect(leader({ tellsCommit: false }).receive(1, matched(4)).sentTo(1)).toEqual([]);
});

it("onInstallSnapshot discards the last entry that the snapshot covers", () => {
  const { replica: snapshot } = follower().receive(1, { ...heartbeat, leaderCommit: 3 }).state;
  const node = follower().receive(1, { kind: "install-snapshot", term: 2, leaderId: 1, snapshot });
  expect(node.state.log.entries).toEqual(emptyArray);
});
