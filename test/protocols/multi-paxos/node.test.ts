import { expect, it } from "vitest";
import { emptyArray, type Ballot } from "../../../src/protocols/core/index.ts";
import { blank, defaultRules } from "../../../src/protocols/multi-paxos/index.ts";
import { expectIgnored, started } from "../driver.ts";
import { letters, wish } from "../letters.ts";
import { ballot, commands, decisions, lettersOn, proposal } from "./letters.ts";

const [old, own, higher] = [ballot(0, 1), ballot(1, 0), ballot(2, 2)];
const promise = { kind: "promise", ballot: own, chosenBelow: 0, accepted: [], snapshot: null } as const;
const accepted = { kind: "accepted", ballot: own, slot: 0 } as const;
const alive = { kind: "alive", ballot: own, sentAt: 0 } as const;
const execute = { kind: "execute", ...wish("a") } as const;
const snapshot = { ...blank(letters), next: 2, service: "xy" };
const accept = (at: Ballot, letter: string) =>
  ({ kind: "accept", ...proposal(0, at, letter), chosenBelow: 0 }) as const;

const follower = (protocol = lettersOn(3)) => started(protocol, 0);
const candidate = (protocol = lettersOn(3)) => follower(protocol).fire("election").fire("election");
const leader = (protocol = lettersOn(3)) => candidate(protocol).receive(1, promise);

it("onAccept raises the promise, so that a late request at a lower ballot is refused even after a crash", () => {
  const node = follower().receive(2, accept(higher, "b")).restart();
  expect(node.receive(1, accept(old, "a")).sentTo(1)).toEqual([
    { kind: "nack", ballot: old, promised: higher },
  ]);
});

it("onPrepare deposes a leader for a higher ballot, unless leaders are sticky", () => {
  const prepare = { kind: "prepare", ballot: higher, from: 0 } as const;
  expect(leader(lettersOn(3, { isSticky: false })).receive(2, prepare).state.role).toEqual({
    kind: "following",
    leader: null,
    isPatient: false,
  });
  expectIgnored(leader(), 2, prepare);
});

it.each([promise, accepted, alive, { kind: "nack", ballot: own, promised: higher } as const])(
  "step ignores $kind for a ballot that the node is not running",
  (reply) => {
    for (const node of [follower(), candidate(), leader().request(execute)])
      expectIgnored(node, 2, { ...reply, ballot: ballot(0, 0) });
  },
);

it("onPromise keeps the highest-numbered proposal when a lower one is reported later", () => {
  const node = candidate(lettersOn(5))
    .receive(1, { ...promise, accepted: [proposal(0, ballot(0, 2), "b")] })
    .receive(2, { ...promise, accepted: [proposal(0, old, "a")] });
  expect(node.sentTo(1)).toContainEqual(accept(own, "b"));
});

it("onPromise installs a reported snapshot, so that the leader proposes after it", () => {
  const node = candidate().receive(1, { ...promise, chosenBelow: 2, snapshot });
  expect(node.request(execute).sentTo(1)).toMatchObject([{ slot: 2 }]);
});

it("onHeartbeatTimer retransmits each proposal in its own slot", () => {
  const node = leader()
    .request(execute)
    .request({ kind: "execute", ...wish("b") });
  expect(node.fire("heartbeat").fire("heartbeat").sentTo(1).slice(1)).toMatchObject([
    { slot: 0, value: commands("a") },
    { slot: 1, value: commands("b") },
  ]);
});

it("step sets the timers that repeat a campaign or a request", () => {
  expect(candidate().timers).toEqual(["heartbeat", "election"]);
  expect(candidate().fire("heartbeat").timers).toEqual(["heartbeat"]);
  expect(leader().receive(1, { kind: "nack", ballot: own, promised: higher }).timers).toEqual(["election"]);
  expect(follower().request(execute).fire("retry").timers).toEqual(["retry"]);
});

it("step persists a promise before sending it, even with sendsFirst", () => {
  const node = candidate(lettersOn(3, { sendsFirst: true }));
  expect(node.receive(2, { kind: "prepare", ballot: higher, from: 0 }).effects[0]?.kind).toBe("persist");
});

it("onCatchUp applies nothing after a gap", () => {
  expectIgnored(follower(), 1, { kind: "catch-up", chosen: [proposal(1, old, "b")], chosenBelow: 2 });
});

it("onAccept does not overwrite a value that the node has learned", () => {
  const node = follower().receive(2, {
    kind: "catch-up",
    chosen: [proposal(0, higher, "b")],
    chosenBelow: 1,
  });
  expect(decisions(node.receive(1, accept(old, "a")).restart())).toEqual(["0: b"]);
});

it("step ignores catch-up messages and snapshots at a leader, whose proposals would shift to other slots", () => {
  expectIgnored(leader(), 1, { kind: "catch-up", chosen: [proposal(0, old, "b")], chosenBelow: 1 });
  expectIgnored(leader(), 1, { kind: "snapshot", replica: snapshot });
});

it("installSnapshot persists the snapshot in place of the slots that it covers", () => {
  for (const before of [follower(), follower().receive(1, accept(old, "x"))]) {
    const node = before.receive(1, { kind: "snapshot", replica: snapshot }).restart();
    expect(node.state).toMatchObject({ replica: snapshot, logStart: 2, log: emptyArray });
    expectIgnored(node, 1, { kind: "snapshot", replica: snapshot });
  }
});

it("mayServe needs the promises and the lease of new members, and waits for the slots that they report", () => {
  const { mayServe } = defaultRules<string, string, string>();
  const node = leader(lettersOn(3, { window: 1, clockDrift: 0 }))
    .receive(1, alive)
    .request({ kind: "reconfigure", number: 1, membership: { kind: "majority", nodes: [0, 3, 4] } })
    .receive(1, accepted);
  const leased = node.receive(3, alive);
  const reporting = { ...promise, accepted: [proposal(1, old, "b")] };
  expect(node.fire("heartbeat").sentTo(3)).toMatchObject([{ kind: "heartbeat" }, { kind: "prepare" }]);
  expect(mayServe(leased.state, 0)).toBe(false);
  expect(mayServe(node.receive(3, promise).state, 0)).toBe(false);
  expect(mayServe(leased.receive(3, reporting).state, 0)).toBe(false);
  expect(mayServe(leased.receive(3, promise).state, 0)).toBe(true);
});
