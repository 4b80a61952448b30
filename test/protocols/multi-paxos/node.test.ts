import { describe, expect, it } from "vitest";
import { emptyArray, milliseconds, type Ballot } from "../../../src/protocols/core/index.ts";
import { blank, defaultRules } from "../../../src/protocols/multi-paxos/index.ts";
import { expectIgnored, started } from "../driver.ts";
import { letters, clientCommand } from "../letters.ts";
import { ballot, commands, decisions, lettersOn, proposal } from "./letters.ts";

const [old, own, higher] = [ballot(0, 1), ballot(1, 0), ballot(2, 2)];
const promise = { kind: "promise", ballot: own, chosenBelow: 0, accepted: [], snapshot: null } as const;
const accepted = { kind: "accepted", ballot: own, slot: 0 } as const;
const alive = { kind: "alive", ballot: own, sentAt: 0 } as const;
const execute = { kind: "execute", ...clientCommand("a") } as const;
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
    .request({ kind: "execute", ...clientCommand("b") });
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
  for (const { state } of [follower(), leader(), leased]) expect(mayServe(state, 0)).toBe(false);
  expect(mayServe(node.receive(3, promise).state, 0)).toBe(false);
  expect(mayServe(leased.receive(3, reporting).state, 0)).toBe(false);
  expect(mayServe(leased.receive(3, promise).state, 0)).toBe(true);
});

describe("membership changes", () => {
  const change = (...nodes: number[]) =>
    ({ kind: "reconfigure", number: 1, membership: { kind: "majority", nodes } }) as const;
  const changed = (...nodes: number[]) =>
    leader(lettersOn(3, { window: 1 }))
      .request(change(...nodes))
      .request(execute)
      .receive(1, accepted);

  it("onPromise ends the campaign of a candidate that learns of its own removal", () => {
    const reporting = {
      ...promise,
      chosenBelow: 1,
      accepted: [{ slot: 0, ballot: old, value: change(1, 2) }],
    };
    const node = candidate(lettersOn(3, { window: 1 })).receive(1, reporting);
    expect(node.state.role.kind).toBe("following");
    const rejoin = { ...change(0, 1, 2), number: 2 };
    expect(node.request(rejoin).fire("election").sentTo(1)).toContainEqual(rejoin);
  });

  it("onApplied proposes at once if the new members have promised, unless the leader is not one of them", () => {
    expect(changed(0, 1).sentTo(1)).toMatchObject([{ kind: "accept", slot: 1 }, { kind: "chosen" }]);
    expect(changed(0, 1).state.role).toMatchObject({ reconfigurations: emptyArray });
    expect(changed(1).sentTo(1)).toMatchObject([{ kind: "chosen" }]);
  });

  it("preparedFor stops at the first of several configurations whose members have not promised", () => {
    const node = leader(lettersOn(3, { window: 2 }))
      .request(change(0, 3, 4))
      .request({ ...change(0, 3, 5), number: 2 });
    const { state } = node.receive(1, accepted).receive(1, { ...accepted, slot: 1 });
    expect(state).toMatchObject({ replica: { next: 2 }, role: { prepared: 0, inFlight: [] } });
  });

  it("onLatePromise counts each node once, and keeps leading if a snapshot is not ahead", () => {
    const node = changed(0, 3, 4);
    expectIgnored(node, 1, { ...promise, snapshot });
    expect(node.receive(3, { ...promise, snapshot: node.state.replica }).sentTo(3)).toMatchObject([
      { slot: 1 },
    ]);
  });

  it("propose fills the old members' last slot without waiting for a batch, and then leaves them out", () => {
    const node = leader(lettersOn(3, { window: 2, batch: { delay: 5 } })).request(change(0, 1));
    expect(node.request(execute).receive(1, accepted).sentTo(2)).toContainEqual(
      expect.objectContaining({ slot: 1, value: commands("a") }),
    );
    expect(node.receive(1, accepted).request(execute).fire("batch").sentTo(2)).toEqual([]);
  });
});

describe("timers and retransmission", () => {
  const second = { kind: "execute", ...clientCommand("b") } as const;

  it("becomeLeader replaces the election timer with heartbeats, which carry no time without leases", () => {
    expect(leader().effects).toContainEqual({ kind: "cancel-timer", timer: "election" });
    expect([leader().timers, leader().fire("election").effects]).toEqual([["heartbeat"], []]);
    expect(leader().fire("heartbeat").sentTo(2)).toMatchObject([{ kind: "heartbeat", sentAt: null }]);
  });

  it("onNack lets a deposed leader campaign again sooner than a failed candidate", () => {
    const nack = { kind: "nack", ballot: own, promised: higher } as const;
    expect(leader().receive(1, nack).effects.at(-1)).toMatchObject({ after: { min: 0 } });
    const failed = candidate().receive(1, nack);
    expect(failed.effects.at(-1)).toMatchObject({ after: { min: milliseconds(200) } });
    expect(failed.fire("election").state.role.kind).toBe("campaigning");
  });

  it("step keeps following a leader whose prepare arrives late, and does not forward commands again", () => {
    const heartbeat = { kind: "heartbeat", ballot: higher, chosenBelow: 0, sentAt: null } as const;
    const node = follower()
      .request(execute)
      .receive(2, heartbeat)
      .receive(2, { kind: "prepare", ballot: higher, from: 0 });
    expect(node.sentTo(2)).toMatchObject([{ kind: "promise" }]);
    expect(node.receive(2, heartbeat).sentTo(2)).toMatchObject([{ kind: "alive" }]);
    expectIgnored(node, 1, { kind: "forward", commands: [clientCommand("b")] });
  });

  it("onHeartbeatTimer steps down a whole election timeout after it last heard from a quorum", () => {
    let node = leader(lettersOn(3, { timing: { heartbeat: milliseconds(150) } })).receive(1, alive);
    for (const kind of ["leading", "leading", "leading", "following"]) {
      node = node.fire("heartbeat");
      expect(node.state.role.kind).toBe(kind);
    }
  });

  it("retransmitAccepts skips proposals that are chosen or newer than the last heartbeat", () => {
    const recent = leader().request(execute).fire("heartbeat").receive(1, accepted).request(second);
    expect(recent.fire("heartbeat").sentTo(2)).toMatchObject([{ kind: "heartbeat" }]);
    const node = leader()
      .request(execute)
      .request(second)
      .receive(1, { ...accepted, slot: 1 });
    expect(node.fire("heartbeat").fire("heartbeat").sentTo(2).slice(1)).toMatchObject([{ slot: 0 }]);
  });

  it("holdPartialBatch starts one timer for each batch", () => {
    const node = leader(lettersOn(3, { batch: { delay: 5 } })).request(execute);
    expect(node.request(second).timers).toEqual([]);
    expect(node.request(second).fire("batch").sentTo(1)).toMatchObject([{ value: commands("a", "b") }]);
    expect(node.fire("batch").request(second).timers).toEqual(["batch"]);
  });

  it("drive announces a chosen slot within the next accept request", () => {
    const node = leader(lettersOn(3, { window: 1, sendsFirst: true }))
      .request(execute)
      .request(second);
    expect(node.effects).toEqual([]);
    expect(node.receive(1, accepted).sentTo(1)).toMatchObject([{ kind: "accept", chosenBelow: 1 }]);
  });

  it("thriftyQuorum asks just enough of the nodes that last formed a quorum", () => {
    const node = leader(lettersOn(3, { isThrifty: true }))
      .receive(1, alive)
      .receive(2, alive);
    const asked = node.fire("heartbeat").fire("heartbeat").request(execute);
    expect([0, 1, 2].map((to) => asked.sentTo(to).length)).toEqual([0, 1, 0]);
  });

  it("onCatchUp stops asking when it has caught up, and installSnapshot answers waiting clients", () => {
    const node = follower().receive(1, { kind: "catch-up", chosen: [proposal(0, old, "a")], chosenBelow: 1 });
    expect(node.sentTo(1)).toEqual([]);
    const { replica } = node.state;
    expect(decisions(follower().request(execute).receive(1, { kind: "snapshot", replica }))).toContain("→ a");
  });
});
