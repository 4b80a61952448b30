import { expect, it } from "vitest";
import { expectIgnored, started } from "../driver.ts";
import { readableLetters as service } from "../letters.ts";
import { lettersOn } from "./letters.ts";
import { candidate, follower, heartbeat, leader, matched, vote } from "./servers.ts";

const name = { server: 0, client: 20, sequence: 1 };
const read = { kind: "read", client: 20, sequence: 1, command: "?" } as const;
const confirmed = { kind: "confirm-reply", term: 3, ...name } as const;
const question = { kind: "read-index", ...name } as const;
const readIndex = { kind: "read-index-reply", ...name, readIndex: 2 } as const;
const established = () => leader({ service }).receive(1, matched(4));
const reading = () => follower({ service }).receive(1, heartbeat).request(read);

it("serveReads asks for confirmation once, when the leader's no-op is committed", () => {
  const early = leader({ service }).request(read);
  expect([early.sentTo(2), early.decisions]).toEqual([[], []]);
  const node = early.receive(1, matched(4));
  expect(node.sentTo(2)).toMatchObject([{ kind: "confirm" }]);
  expectIgnored(node, 1, matched(4));
});

it("onConfirmReply counts only a member's confirmation of this read in this term", () => {
  const node = established().request(read);
  for (const other of [{ term: 2 }, { server: 1 }, { client: 21 }, { sequence: 0 }])
    expectIgnored(node, 1, { ...confirmed, ...other });
  expect(node.receive(3, confirmed).decisions).toEqual([]);
  const answered = node.receive(1, confirmed);
  expect(answered.decisions).toMatchObject([{ kind: "read", result: "abc" }]);
  for (const done of [answered, node.restart()]) expectIgnored(done, 2, confirmed);
});

it("onReadIndex confirms each read separately, and replies once to the server that asked", () => {
  const remote = { ...confirmed, server: 2 };
  const node = established()
    .request(read)
    .receive(2, { ...question, server: 2 });
  expect(node.fire("retry").state).toEqual(node.state);
  const replied = node.receive(1, remote);
  expect(replied.sentTo(2)).toEqual([{ ...readIndex, server: 2, readIndex: 4 }]);
  expectIgnored(replied, 2, remote);
  expect(replied.receive(1, confirmed).decisions).toHaveLength(1);
  expectIgnored(follower().receive(1, { ...heartbeat, leaderCommit: 3 }), 2, question);
});

it.each([
  [1, null],
  [2, 1],
])("onConfirm of term %i replies with term 2 and follows %s", (term, leader) => {
  const node = follower().receive(1, { kind: "confirm", term, leaderId: 1, ...name });
  expect([node.sentTo(1), node.state.role]).toMatchObject([[{ term: 2 }], { leader }]);
});

it("answerReads at a follower waits until the read's own read index is applied", () => {
  for (const node of [follower(), reading()]) expectIgnored(node, 1, { ...readIndex, sequence: 0 });
  const node = reading().receive(1, readIndex);
  expect([node.decisions, node.fire("retry").sentTo(1)]).toEqual([[], []]);
  expectIgnored(node, 1, { ...readIndex, readIndex: 3 });
  const { decisions } = node.receive(1, { ...heartbeat, leaderCommit: 2 });
  expect(decisions.at(-1)).toMatchObject({ kind: "read", result: "ab" });
});

it("onRead asks the leader, if one is known, once per sequence number and under one retry timer", () => {
  expect([reading().sentTo(1), reading().timers]).toEqual([[question], ["retry"]]);
  expect(reading().request(read).effects).toEqual([]);
  expect(reading().request({ ...read, sequence: 2 }).effects).toMatchObject([{ to: 1 }]);
  for (const node of [follower(), candidate()])
    expect(node.request(read).effects).toMatchObject([{ timer: "retry" }]);
});

it("onRead logs a command that changes the state, and answers a retry from the client's session", () => {
  const write = { ...read, command: "d" };
  const node = established().request(write).receive(1, confirmed).receive(1, matched(5));
  expect(node.request(write).decisions).toMatchObject([{ kind: "answered", result: "abcd" }]);
  expect(node.request({ ...read, sequence: 2 }).sentTo(1)).toMatchObject([{ kind: "confirm" }]);
});

it("onConfirmReply collects a majority across retries, which go only to the silent servers", () => {
  let node = started(lettersOn(5, { service }), 0).fire("election").fire("election").fire("election");
  for (const message of [vote, matched(1)]) node = node.receive(1, message).receive(2, message);
  node = node.request(read).receive(1, confirmed).fire("retry");
  expect([node.sentTo(1), node.sentTo(2)]).toMatchObject([[], [{ kind: "confirm" }]]);
  expect(node.receive(1, confirmed).decisions).toEqual([]);
  expect(node.receive(2, confirmed).decisions).toHaveLength(1);
});
