import { describe, expect, it } from "vitest";
import type { Input } from "../../../src/protocols/core/index.ts";
import { noOp } from "../../../src/protocols/multi-paxos/index.ts";
import {
  accept,
  accepted,
  after,
  ask,
  ballot,
  campaign,
  commands,
  decisions,
  receive,
  lettersOn,
  promise,
  proposal,
  fire,
  sentTo,
  type Letters,
} from "./letters.ts";

const three = lettersOn(3, { batch: { size: 1 } });
const led = [...campaign, promise(1)];
const own = ballot(1, 0);

const proposals = (transition: ReturnType<typeof after>) =>
  sentTo(1, transition).flatMap((message) =>
    message.kind === "accept" ? [{ slot: message.slot, value: message.value }] : [],
  );

describe("a Multi-Paxos candidate", () => {
  it("persists its ballot, then sends one prepare for all slots", () => {
    const { state, effects } = after(three, ...campaign);
    expect(effects[0]).toMatchObject({ kind: "persist", value: { promised: own } });
    expect(sentTo(1, { state, effects })).toEqual([{ kind: "prepare", ballot: own, from: 0 }]);
  });

  it("resends the prepare to nodes that have not promised", () => {
    const five = lettersOn(5);
    const repeated = after(five, ...campaign, promise(1), fire("heartbeat"));
    expect([1, 2].map((node) => sentTo(node, repeated).length)).toEqual([0, 1]);
  });

  it("proposes what was reported at the highest ballot, and no-ops in the gaps, before anything new", () => {
    const five = lettersOn(5, { batch: { size: 1 } });
    const elected = after(
      five,
      ...campaign,
      ask("n"),
      promise(1, [proposal(0, ballot(0, 1), "a"), proposal(3, ballot(0, 3), "c")]),
      promise(2, [proposal(0, ballot(0, 2), "b")]),
    );
    expect(proposals(elected)).toEqual([
      { slot: 0, value: commands("b") },
      { slot: 1, value: noOp },
      { slot: 2, value: noOp },
      { slot: 3, value: commands("c") },
      { slot: 4, value: commands("n") },
    ]);
  });

  it("learns chosen slots from a promise, in any order, and does not propose them again", () => {
    const chosen = [proposal(0, ballot(0, 1), "a"), proposal(1, ballot(0, 1), "b")];
    for (const reported of [chosen, chosen.toReversed()]) {
      const elected = after(three, ...campaign, ask("n"), promise(1, reported, 2));
      expect(decisions(elected)).toEqual(["0: a", "1: b"]);
      expect(proposals(elected)).toEqual([{ slot: 2, value: commands("n") }]);
    }
  });
});

describe("a Multi-Paxos leader", () => {
  it("goes through phase 2 only: a command costs one round trip to a quorum", () => {
    expect(sentTo(1, after(three, ...led, ask("a")))).toEqual([
      { kind: "accept", ...proposal(0, own, "a"), chosenBelow: 0 },
    ]);
    const chosen = after(three, ...led, ask("a"), accepted(2, 0));
    expect(decisions(chosen)).toEqual(["0: a", "→ a"]);
    expect(sentTo(1, chosen)).toEqual([{ kind: "chosen", ballot: own, chosenBelow: 1 }]);
  });

  it("applies slots in order even if they are chosen out of order", () => {
    const inputs = [...led, ask("a"), ask("b"), accepted(1, 1)];
    expect(decisions(after(three, ...inputs))).toEqual([]);
    expect(decisions(after(three, ...inputs, accepted(2, 0)))).toEqual(["0: a", "→ a", "1: b", "→ ab"]);
  });

  it("keeps at most `window` slots in flight, and batches the waiting commands", () => {
    const narrow = lettersOn(3, { window: 2, batch: { size: 2 } });
    const inputs = [...led, ask("a"), ask("b"), ask("c"), ask("d"), ask("e")];
    expect(proposals(after(narrow, ...inputs))).toEqual([]);
    expect(proposals(after(narrow, ...inputs, accepted(1, 0)))).toEqual([
      { slot: 2, value: commands("c", "d") },
    ]);
  });

  it("holds a partial batch until it is full or batch.delay has passed", () => {
    const patient = lettersOn(3, { batch: { size: 2, delay: 1_000 } });
    expect(after(patient, ...led, ask("a")).effects).toContainEqual({
      kind: "set-timer",
      timer: "batch",
      after: { min: 1_000, max: 1_000 },
    });
    expect(proposals(after(patient, ...led, ask("a"), ask("b")))).toEqual([
      { slot: 0, value: commands("a", "b") },
    ]);
    expect(proposals(after(patient, ...led, ask("a"), fire("batch")))).toEqual([
      { slot: 0, value: commands("a") },
    ]);
  });

  it("does not propose a duplicate command", () => {
    const again = after(
      three,
      ...led,
      ask("a"),
      receive(1, { kind: "forward", commands: commands("a").commands }),
    );
    expect(again.effects).toEqual([]);
  });

  it("retransmits proposals that are unacknowledged since the last heartbeat", () => {
    const inputs = [...led, ask("a"), fire("heartbeat")];
    expect(proposals(after(three, ...inputs))).toEqual([]);
    expect(proposals(after(three, ...inputs, fire("heartbeat")))).toEqual([
      { slot: 0, value: commands("a") },
    ]);
  });

  it("steps down when no quorum answers its heartbeats", () => {
    const beats = Array.from({ length: 6 }, () => fire("heartbeat"));
    expect(after(three, ...led, ...beats).state.role.kind).toBe("following");
    const answered = beats.flatMap((beat) => [
      beat,
      receive(2, { kind: "alive", ballot: own, sentAt: null }),
    ]);
    expect(after(three, ...led, ...answered).state.role.kind).toBe("leading");
  });

  it("steps down on a higher ballot in an accept request or a nack", () => {
    expect(after(three, ...led, accept(ballot(2, 1), 0, "z")).state.role).toMatchObject({
      kind: "following",
      leader: ballot(2, 1),
    });
    const refused = after(three, ...led, receive(1, { kind: "nack", ballot: own, promised: ballot(4, 2) }));
    expect(refused.state).toMatchObject({
      promised: ballot(4, 2),
      role: { kind: "following", leader: null },
    });
  });

  it("commits on its own in a single-node cluster", () => {
    const alone = lettersOn(1, { batch: { size: 1 }, window: 1 });
    expect(decisions(after(alone, ask("a"), ask("b"), ...campaign.slice(1)))).toEqual([
      "0: a",
      "→ a",
      "1: b",
      "→ ab",
    ]);
  });
});

it("a leader with sendsFirst sends its accept requests before it persists", () => {
  const { effects } = after(lettersOn(3, { sendsFirst: true }), ...campaign, promise(1), ask("a"));
  const order = effects.map((effect) => (effect.kind === "send" ? effect.message.kind : effect.kind));
  expect(order.slice(0, 3)).toEqual(["accept", "accept", "persist"]);
});

describe("a thrifty leader", () => {
  const five = lettersOn(5, { batch: { size: 1 }, isThrifty: true });
  const elected = [...campaign, promise(3), promise(4)];
  const asked = (transition: ReturnType<typeof after>) =>
    [1, 2, 3, 4].filter((node) => sentTo(node, transition).some(({ kind }) => kind === "accept"));

  it("sends a proposal to just a quorum, and to the others when it retransmits", () => {
    expect(asked(after(five, ...elected, ask("a")))).toEqual([3, 4]);
    const late = [...elected, ask("a"), accepted(3, 0), fire("heartbeat"), fire("heartbeat")];
    expect(asked(after(five, ...late))).toEqual([1, 2, 4]);
  });

  it("sends proposals to the nodes that answered most recently", () => {
    const alive = (from: number): Input<Letters> =>
      receive(from, { kind: "alive", ballot: ballot(1, 0), sentAt: null });
    const heard = [...elected, alive(1), alive(2), fire("heartbeat")];
    expect(asked(after(five, ...heard, ask("a")))).toEqual([1, 2]);
  });
});
