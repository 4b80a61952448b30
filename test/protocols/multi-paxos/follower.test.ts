import { describe, expect, it } from "vitest";
import { emptyArray, itemsFrom, withItem, type Input } from "../../../src/protocols/core/index.ts";
import { clientCommand } from "../letters.ts";
import {
  accept,
  after,
  ask,
  ballot,
  commands,
  decisions,
  receive,
  lettersOn,
  proposal,
  fire,
  start,
  sentTo,
  type Letters,
} from "./letters.ts";

const three = lettersOn(3, { snapshotEvery: 2 });
const other = ballot(1, 1);

const initially = { number: 0, from: 0, membership: { kind: "initial" } } as const;

const heartbeat = (chosenBelow = 0, at = other): Input<Letters> =>
  receive(at.node, { kind: "heartbeat", ballot: at, chosenBelow, sentAt: null });
const prepare = (at: typeof other, from = 0): Input<Letters> =>
  receive(at.node, { kind: "prepare", ballot: at, from });

describe("a Multi-Paxos acceptor", () => {
  const patient = [start, fire("election")]; // It has waited for a leader, in vain.

  it("promises for all slots at once, and reports accepted values from the requested slot", () => {
    const inputs = [...patient, accept(other, 0, "a"), accept(other, 1, "b"), fire("election")];
    expect(sentTo(2, after(three, ...inputs, prepare(ballot(2, 2), 1)))).toEqual([
      {
        kind: "promise",
        ballot: ballot(2, 2),
        chosenBelow: 0,
        accepted: [proposal(1, other, "b")],
        snapshot: null,
      },
    ]);
  });

  it("includes a snapshot in its promise if the requested slots are compacted", () => {
    const letters = ["a", "b", "c", "d"].map((letter, slot) => accept(other, slot, letter, slot + 1));
    const { state } = after(three, start, ...letters);
    expect(itemsFrom(state.log).map(({ index }) => index)).toEqual([2, 3]);
    const [promise] = sentTo(2, after(three, start, ...letters, fire("election"), prepare(ballot(2, 2))));
    expect(promise).toMatchObject({ accepted: [], chosenBelow: 4, snapshot: { next: 4, service: "abcd" } });
  });

  it("persists before it replies", () => {
    expect(after(three, start, accept(other, 0, "a")).effects.map(({ kind }) => kind)).toEqual([
      "persist",
      "send",
      "set-timer",
    ]);
  });

  it("nacks an accept request below its promise", () => {
    const refused = after(three, ...patient, prepare(ballot(2, 2)), accept(other, 0, "a"));
    expect(sentTo(1, refused)).toEqual([{ kind: "nack", ballot: other, promised: ballot(2, 2) }]);
  });

  it("ignores a rival's prepare while its leader is alive, unless isSticky is false", () => {
    const rival = prepare(ballot(2, 2));
    expect(after(three, start, heartbeat(), rival).effects).toEqual([]);
    expect(sentTo(2, after(three, start, heartbeat(), fire("election"), rival))).toHaveLength(1);
    expect(sentTo(2, after(lettersOn(3, { isSticky: false }), start, heartbeat(), rival))).toHaveLength(1);
  });
});

describe("a Multi-Paxos learner", () => {
  it("applies announced slots in order, and only if it accepted them at the leader's ballot", () => {
    const inputs = [start, accept(other, 0, "a"), accept(other, 2, "c")];
    expect(decisions(after(three, ...inputs, heartbeat(3)))).toEqual(["0: a"]);
    const newer = ballot(2, 2);
    expect(decisions(after(three, ...inputs, heartbeat(3, newer)))).toEqual([]);
  });

  it("requests missing slots, and asks again after a partial catch-up", () => {
    expect(sentTo(1, after(three, start, heartbeat(2)))).toEqual([
      { kind: "alive", ballot: other, sentAt: null },
      { kind: "missing", from: 0 },
    ]);
    const told = after(
      three,
      start,
      receive(1, { kind: "catch-up", chosen: [proposal(0, other, "a")], chosenBelow: 2 }),
    );
    expect(decisions(told)).toEqual(["0: a"]);
    expect(sentTo(1, told)).toEqual([{ kind: "missing", from: 1 }]);
  });

  it("sends a lagging node the chosen entries, or a snapshot", () => {
    const letters = ["a", "b", "c", "d", "e"].map((letter, slot) => accept(other, slot, letter, slot + 1));
    const asked = (from: number) =>
      sentTo(2, after(three, start, ...letters, receive(2, { kind: "missing", from })));
    expect(asked(3)).toMatchObject([
      { kind: "catch-up", chosen: [{ slot: 3 }, { slot: 4 }], chosenBelow: 5 },
    ]);
    expect(asked(0)).toMatchObject([{ kind: "snapshot", replica: { next: 5, service: "abcde" } }]);
    expect(asked(5)).toEqual([]);
  });

  it("installs only a newer snapshot, and continues from it", () => {
    const replica = { next: 2, service: "ab", sessions: emptyArray, tenures: [initially] };
    const restored = [start, accept(other, 2, "c"), receive(1, { kind: "snapshot", replica })] as const;
    expect(decisions(after(three, ...restored))).toEqual(["2 restored: ab"]);
    expect(decisions(after(three, ...restored, heartbeat(3)))).toEqual(["2: c"]);
    expect(
      after(three, ...restored, heartbeat(3), receive(1, { kind: "snapshot", replica })).effects,
    ).toEqual([]);
  });
});

describe("a Multi-Paxos follower with client requests", () => {
  it("forwards commands to the leader, and again on a retry or a leader change", () => {
    const forward = { kind: "forward", commands: [clientCommand("a")] };
    expect(sentTo(1, after(three, start, heartbeat(), ask("a")))).toEqual([forward]);
    expect(sentTo(2, after(three, start, heartbeat(), ask("a"), heartbeat(0, ballot(2, 2))))).toContainEqual(
      forward,
    );
    expect(sentTo(1, after(three, start, heartbeat(), ask("a"), fire("retry")))).toEqual([forward]);
  });

  it("answers once the command is applied, and repeats the answer to a retry", () => {
    const done = [start, ask("a"), accept(other, 0, "a"), heartbeat(1)];
    expect(decisions(after(three, ...done))).toEqual(["0: a", "→ a"]);
    expect(decisions(after(three, ...done, ask("a")))).toEqual(["→ a"]);
  });

  it("executes a command once, though it is chosen twice", () => {
    const inputs = [start, accept(other, 0, "a"), accept(other, 1, "a"), heartbeat(2)];
    expect(decisions(after(three, ...inputs))).toEqual(["0: a", "1: -"]);
  });
});

describe("a node that restarts", () => {
  it("restores its snapshot, and reapplies only the slots known to be chosen", () => {
    const log = [2, 3].reduce(
      (log, slot) => withItem(log, slot, { ballot: other, value: commands("cd"[slot - 2]!) }),
      emptyArray as Letters["state"]["log"],
    );
    const snapshot = { next: 2, service: "ab", sessions: emptyArray, tenures: [initially] };
    const persisted = { promised: ballot(3, 2), log, logStart: 2, snapshot, chosenBelow: 3 };
    const restarted = after(three, { kind: "start", persisted });
    expect(decisions(restarted)).toEqual(["2 restored: ab", "2: c"]);
    expect(restarted.state).toMatchObject({
      promised: ballot(3, 2),
      replica: { next: 3, service: "abc" },
      log,
    });
  });

  it("recovers its promise and its log from disk", () => {
    const before = after(three, start, accept(other, 0, "a"), accept(other, 1, "b", 1));
    const [persist] = before.effects;
    if (persist?.kind !== "persist") expect.fail();
    const { state } = after(three, { kind: "start", persisted: persist.value });
    expect({ promised: state.promised, log: state.log }).toEqual({
      promised: before.state.promised,
      log: before.state.log,
    });
  });
});

it("multiPaxos rejects an invalid window or batch size", () => {
  expect(() => lettersOn(3, { window: 0 })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: window must be a positive integer or Infinity; got 0.]`,
  );
  expect(() => lettersOn(3, { batch: { size: 1.5 } })).toThrow("batch.size");
});
