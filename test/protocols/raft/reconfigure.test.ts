import { expect, it } from "vitest";
import { latestMembers, mayLead, membersOf } from "../../../src/protocols/raft/members.ts";
import { withForcedMembers } from "../../../src/protocols/raft/node.ts";
import { expectIgnored, started } from "../driver.ts";
import { disk, lettersOn } from "./letters.ts";
import { candidate, conflict, follower, heartbeat, leader, matched, vote } from "./servers.ts";

const add = (server: number) => ({ kind: "reconfigure", change: "add", server }) as const;
const remove = (server: number) => ({ ...add(server), change: "remove" }) as const;
const configuration = (...members: number[]) =>
  ({ term: 2, content: { kind: "configuration", members } }) as const;

it("pendingIn keeps the configurations before and after the entries of a delayed AppendEntries", () => {
  const entries = [configuration(0, 1), configuration(0, 1, 3), configuration(1, 3)];
  const node = follower().receive(1, { ...heartbeat, entries });
  const delayed = { ...heartbeat, prevLogIndex: 4, entries: entries.slice(1, 2) };
  expect(node.receive(1, delayed).state.pending).toEqual(node.state.pending);
});

it("mayLead and latestMembers take an uncommitted configuration into account", () => {
  const { state } = follower().receive(1, { ...heartbeat, entries: [configuration(0, 1, 2, 3)] });
  expect([mayLead(state, 3), mayLead(state, 4)]).toEqual([true, false]);
  expect(latestMembers([null, state, follower().state])).toEqual([0, 1, 2, 3]);
  expect(latestMembers([null])).toBeNull();
});

it("onReconfigure forwards a change to the leader, and retries unless it has already been made", () => {
  const node = follower().receive(1, { ...heartbeat, leaderCommit: 3 });
  expect(node.request(add(3)).request(add(3)).effects).toMatchObject([{ to: 1, message: add(3) }]);
  for (const made of [add(2), remove(3)]) expect(node.request(made).effects).toEqual([]);
  for (const leaderless of [follower(), candidate()])
    expect(leaderless.request(add(3)).effects).toMatchObject([{ timer: "retry" }]);
  expectIgnored(node, 2, add(3));
});

it("changeMembers never removes the last member, even after withForcedMembers", () => {
  const node = started(lettersOn(3, { preVote: true }), 1, withForcedMembers(disk(2, null), [1])).fire(
    "election",
  );
  expectIgnored(node, 0, remove(1));
  expect(membersOf(node.request(add(0)).state)).toEqual([0, 1]);
});

it("changeMembers keeps the progress of the remaining followers, and stops counting a removed one", () => {
  const node = leader({ learnsFirst: true }).receive(1, matched(4)).request(remove(2));
  expect(node.state.role).toMatchObject({ followers: [{ node: 1, matchIndex: 4 }] });
  expectIgnored(node, 2, matched(5));
});

it("changeMembers with learnsFirst adds a server once it is within one batch of commitIndex", () => {
  const node = leader({ learnsFirst: true, batchSize: 2 }).receive(1, matched(4)).request(add(3));
  expect(node.state.role).toMatchObject({ followers: [{ node: 1 }, { node: 2 }, { node: 3 }] });
  const behind = node.receive(3, conflict(3, null, 1)).receive(3, matched(1));
  for (const early of [node, node.receive(3, matched(2)), behind]) expectIgnored(early, 1, add(3));
  expect(membersOf(behind.receive(3, matched(2)).fire("retry").state)).toEqual([0, 1, 2, 3]);
});

it("stepDownIfRemoved keeps a leader whose addition is not committed yet", () => {
  const entries = [configuration(0, 1, 2)];
  const node = started(lettersOn(3, { members: [1, 2], isSticky: false }), 0).receive(1, {
    ...heartbeat,
    prevLogIndex: 0,
    prevLogTerm: 0,
    entries,
  });
  expect(node.fire("election").receive(1, vote).state.role.kind).toBe("leader");
});
