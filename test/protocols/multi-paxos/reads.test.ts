import { assert, double, integer, property } from "fast-check";
import { describe, expect, it } from "vitest";
import {
  milliseconds,
  type Input,
  type NodeId,
  type Protocol,
  type StateMachine,
  type Time,
  type Transition,
} from "../../../src/protocols/core/index.ts";
import { defaultRules, type Configuration, type Read } from "../../../src/protocols/multi-paxos/index.ts";
import {
  accept,
  accepted,
  ask,
  ballot,
  campaign,
  decisions,
  receive,
  lettersOn,
  promise,
  proposal,
  fire,
  start,
  sentTo,
  type Letters,
} from "./letters.ts";

/** Letters are added to the text, and a question mark only reads it. */
const text: StateMachine<string, string, string> = {
  name: "text",
  initial: "",
  apply: (text, letter) =>
    letter === "?" ? { state: text, result: text } : { state: text + letter, result: "ok" },
};

const system = (count: number, options: Partial<Configuration<string, string, string>> = {}) =>
  lettersOn(count, { service: text, batch: { size: 1 }, clockDrift: 0.1, ...options });

const three = system(3);
const own = ballot(1, 0);
const other = ballot(1, 1);

const client = 20;
const read = (by: Read<string>["by"], sequence = 0, command = "?"): Input<Letters> => ({
  kind: "request",
  request: { kind: "read", client, sequence, command, by },
});

const alive = (from: NodeId, sentAt: Time): Input<Letters> =>
  receive(from, { kind: "alive", ballot: own, sentAt });
const heartbeat = (chosenBelow = 0): Input<Letters> =>
  receive(1, { kind: "heartbeat", ballot: other, chosenBelow, sentAt: 5 });
const readSlot = (from: NodeId, by: "lease" | "quorum", slot: number, sequence = 0): Input<Letters> =>
  receive(from, { kind: "read-slot", client, sequence, by, slot });

/** What happens to node 0 at these times of its clock, and what it does about the last of it. */
function afterTimed(protocol: Protocol<Letters>, ...moments: readonly Moment[]): Transition<Letters> {
  let last: Transition<Letters> = { state: protocol.initial(0), effects: [] };
  for (const { now, inputs } of moments) {
    for (const input of inputs) last = protocol.step(last.state, input, { self: 0, now });
  }
  return last;
}

interface Moment {
  readonly now: Time;
  readonly inputs: readonly Input<Letters>[];
}

const at = (now: Time, ...inputs: readonly Input<Letters>[]): Moment => ({ now, inputs });

/** 200 ms of patience, shortened for a slow clock here and a fast one there. */
const length = Math.floor((milliseconds(200) * 0.9) / 1.1) - 1;

describe("a leader with a lease", () => {
  const elected = at(1_000, ...campaign, promise(1));

  it("answers reads at once until the lease expires, counted from sending the heartbeat", () => {
    expect(sentTo(1, afterTimed(three, elected))).toContainEqual(
      expect.objectContaining({ kind: "heartbeat", sentAt: 1_000 }),
    );
    const reading = (now: Time) =>
      afterTimed(three, elected, at(30_000, alive(1, 1_000)), at(now, read("lease")));
    expect(decisions(reading(1_000 + length - 1))).toEqual(["lease → "]);
    expect(reading(1_000 + length).effects.map(({ kind }) => kind)).toEqual(["set-timer"]);
  });

  it("answers a waiting read as soon as it gets the lease", () => {
    const waiting = afterTimed(three, elected, at(2_000, read("lease")));
    expect(decisions(waiting)).toEqual([]);
    expect(decisions(afterTimed(three, elected, at(2_000, read("lease"), alive(2, 1_000))))).toEqual([
      "lease → ",
    ]);
  });

  it("needs acknowledgements from a quorum, and dates the lease from the earliest", () => {
    const beat = at(51_000, fire("heartbeat"));
    const heard = at(60_000, alive(1, 51_000));
    const reading = (now: Time, ...answers: readonly Moment[]) =>
      decisions(
        afterTimed(
          system(5),
          at(1_000, ...campaign, promise(1), promise(2)),
          beat,
          ...answers,
          at(now, read("lease")),
        ),
      );
    expect(reading(61_000, heard)).toEqual([]);
    expect(reading(1_000 + length - 1, heard, at(61_000, alive(2, 1_000)))).toEqual(["lease → "]);
    expect(reading(1_000 + length, heard, at(61_000, alive(2, 1_000)))).toEqual([]);
    expect(reading(1_000 + length, heard, at(61_000, alive(2, 51_000), alive(2, 1_000)))).toEqual([
      "lease → ",
    ]);
  });

  it("answers only after applying the slots reported in phase 1", () => {
    const inherits = at(1_000, ...campaign, promise(1, [proposal(0, ballot(0, 1), "a")]), alive(1, 1_000));
    expect(decisions(afterTimed(three, inherits, at(2_000, read("lease"))))).toEqual([]);
    expect(decisions(afterTimed(three, inherits, at(2_000, read("lease"), accepted(1, 0))))).toEqual([
      "0: a",
      "lease → a",
    ]);
  });

  it("loses the lease when it is deposed or restarts", () => {
    const nack = receive(1, { kind: "nack", ballot: own, promised: ballot(4, 2) });
    expect(decisions(afterTimed(three, elected, at(2_000, alive(1, 1_000), nack, read("lease"))))).toEqual(
      [],
    );
    const [persist] = afterTimed(three, elected, at(2_000, alive(1, 1_000), ask("a"))).effects;
    if (persist?.kind !== "persist") expect.fail("a leader writes down what it proposes");
    const restarted = at(3_000, { kind: "start", persisted: persist.value });
    expect(decisions(afterTimed(three, restarted, at(3_000, read("lease"))))).toEqual([]);
    // And it keeps the promise that it may have made to another leader before.
    const rival = receive(2, { kind: "prepare", ballot: ballot(5, 2), from: 0 });
    expect(afterTimed(three, restarted, at(3_000, rival)).effects).toEqual([]);
  });

  it("gives followers a read index only while the lease is valid", () => {
    const question = receive(2, { kind: "read", client, sequence: 0, by: "lease" });
    const chosen = at(2_000, alive(1, 1_000), ask("a"), accepted(1, 0));
    expect(sentTo(2, afterTimed(three, elected, chosen, at(3_000, question)))).toEqual([
      { kind: "read-slot", client, sequence: 0, by: "lease", slot: 1 },
    ]);
    expect(afterTimed(three, elected, chosen, at(1_000 + length, question)).effects).toEqual([]);
  });
});

describe("a follower, with leases enabled", () => {
  const follows = at(0, start, heartbeat());

  it("gets a read index from the leader, and answers once it has applied that far", () => {
    expect(sentTo(1, afterTimed(three, follows, at(0, read("lease"))))).toEqual([
      { kind: "read", client, sequence: 0, by: "lease" },
    ]);
    const told = at(0, accept(other, 0, "a"), read("lease"), readSlot(1, "lease", 1));
    expect(decisions(afterTimed(three, follows, told))).toEqual([]);
    expect(decisions(afterTimed(three, follows, told, at(0, heartbeat(1))))).toEqual(["0: a", "lease → a"]);
  });

  it("sends a waiting read to the current leader when the retry timer fires", () => {
    const asked = at(0, start, read("lease"), heartbeat(), fire("retry"));
    expect(sentTo(1, afterTimed(three, asked))).toEqual([{ kind: "read", client, sequence: 0, by: "lease" }]);
  });

  it("echoes a heartbeat's sentAt", () => {
    expect(sentTo(1, afterTimed(three, follows))).toEqual([{ kind: "alive", ballot: other, sentAt: 5 }]);
  });
});

describe("a quorum read", () => {
  const led = at(0, start, accept(other, 0, "a"), accept(other, 1, "b", 1));

  it("asks every node, and waits for a phase-1 quorum and the highest slot reported", () => {
    const five = system(5);
    const asked = afterTimed(five, led, at(0, read("quorum")));
    const question = { kind: "read", client, sequence: 0, by: "quorum" };
    expect([1, 2, 3, 4].map((node) => sentTo(node, asked))).toEqual([1, 2, 3, 4].map(() => [question]));
    const told = [read("quorum"), readSlot(2, "quorum", 3), readSlot(4, "quorum", 2)];
    const applied = at(0, accept(other, 2, "c", 2));
    expect(decisions(afterTimed(five, led, at(0, ...told), applied))).toEqual(["1: b"]);
    expect(decisions(afterTimed(five, led, at(0, ...told), applied, at(0, heartbeat(3))))).toEqual([
      "2: c",
      "quorum → abc",
    ]);
    expect(
      decisions(afterTimed(five, led, at(0, ...told.slice(0, 2), heartbeat(2), accept(other, 2, "c", 3)))),
    ).toEqual(["2: c"]);
  });

  it("gets from each node the end of its accepted slots", () => {
    const question = receive(2, { kind: "read", client, sequence: 0, by: "quorum" });
    const [answer] = sentTo(2, afterTimed(three, led, at(0, question)));
    expect(answer).toMatchObject({ kind: "read-slot", slot: 2 });
  });

  it("falls back on the log if its slot is not chosen in time", () => {
    const waiting = at(0, heartbeat(2), read("quorum"), readSlot(2, "quorum", 7), fire("retry"));
    const wish = { client, sequence: 0, command: "?" };
    expect(sentTo(1, afterTimed(three, led, waiting))).toEqual([{ kind: "forward", commands: [wish] }]);
  });

  it("works with leases disabled", () => {
    const told = at(0, heartbeat(2), read("quorum"), readSlot(2, "quorum", 2));
    expect(decisions(afterTimed(system(3, { clockDrift: null }), led, told))).toEqual(["quorum → ab"]);
  });
});

describe("a client's read", () => {
  const told = [read("quorum"), readSlot(1, "quorum", 0)];

  it("is ignored if repeated while pending, and answered again if repeated later", () => {
    expect(afterTimed(three, at(0, start, read("quorum"), read("quorum"))).effects).toEqual([]);
    expect(decisions(afterTimed(three, at(0, start, ...told, ...told)))).toEqual(["quorum → "]);
  });

  it("ignores a read index meant for the client's previous read", () => {
    const late = [read("quorum", 0), read("quorum", 1), readSlot(1, "quorum", 0, 0)];
    expect(afterTimed(three, at(0, start, ...late)).effects).toEqual([]);
  });

  it("goes through the log if it asks to, or if it would change the state", () => {
    const writes = at(0, start, heartbeat(), read("quorum", 0, "z"), readSlot(2, "quorum", 0));
    const forwarded = { client, sequence: 0, command: "z" };
    expect(sentTo(1, afterTimed(three, writes))).toEqual([{ kind: "forward", commands: [forwarded] }]);
    const throughLog = at(0, start, heartbeat(), read("log"));
    expect(sentTo(1, afterTimed(three, throughLog))).toEqual([
      { kind: "forward", commands: [{ client, sequence: 0, command: "?" }] },
    ]);
  });
});

describe("Multi-Paxos rejects", () => {
  it("leases with isSticky: false or a clockDrift of 1", () => {
    expect(() => system(3, { isSticky: false })).toThrow("isSticky must not be false");
    expect(() => system(3, { clockDrift: 1 })).toThrow("clockDrift must be at least 0 and less than 1");
  });

  it("a lease read if leases are disabled", () => {
    const without = system(3, { clockDrift: null });
    expect(() => afterTimed(without, at(0, start, read("lease")))).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: Client 20 requested a lease read, but leases are disabled. Set clockDrift to enable them.]`,
    );
  });
});

it("leaseLength ends a lease before a follower's timeout, for any drift within the bound", async () => {
  const { leaseLength } = defaultRules<string, string, string>();
  const share = double({ min: 0, max: 1, noNaN: true });
  const moment = integer({ min: 0, max: 10_000_000 });
  const patience = integer({ min: 1_000, max: 1_000_000 });
  const drift = double({ min: 0, max: 0.9, noNaN: true });
  await assert(
    property(drift, share, share, patience, moment, moment, (drift, one, two, patience, sent, later) => {
      const [leader, follower] = [one, two].map((share) => 1 - drift + 2 * drift * share) as [number, number];
      const holds =
        Math.floor((sent + later) * leader) < Math.floor(sent * leader) + leaseLength(patience, drift);
      return !holds || later < Math.round(patience / follower);
    }),
    { numRuns: 2_000, seed: 1 },
  );
});

it("quorumSince dates the lease from the latest heartbeat that a whole quorum has acknowledged", () => {
  const elected = at(0, ...campaign, promise(1), promise(2), alive(1, 0));
  const renewing = at(1_000, fire("heartbeat"), alive(2, 0), alive(2, 1_000));
  const reading = (...more: Input<Letters>[]) =>
    decisions(afterTimed(system(5), elected, renewing, at(length, ...more, read("lease"))));
  expect([reading(), reading(alive(3, 1_000))]).toEqual([[], ["lease → "]]);
});

it("onReadSlot does not take a quorum response for the leaseholder's", () => {
  expect(decisions(afterTimed(three, at(0, start, read("lease"), readSlot(2, "quorum", 0))))).toEqual([]);
});

it("repeatReads neither repeats nor logs a lease read that has its read index", () => {
  const waiting = at(0, start, heartbeat(), read("lease"), readSlot(1, "lease", 1), fire("retry"));
  expect(sentTo(1, afterTimed(three, waiting))).toEqual([]);
});

it("onRead answers a logged read again from the client's session, but not the client's next read", () => {
  const logged = at(0, ...campaign, promise(1), alive(1, 0), read("log"), accepted(1, 0));
  expect(decisions(afterTimed(three, logged, at(0, read("lease"))))).toEqual(["→ "]);
  expect(decisions(afterTimed(three, logged, at(0, read("lease", 1))))).toEqual(["lease → "]);
});
