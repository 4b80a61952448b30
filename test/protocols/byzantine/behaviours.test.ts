import { describe, expect, it } from "vitest";
import {
  broadcast,
  unchanged,
  type Effect,
  type Input,
  type Protocol,
} from "../../../src/protocols/core/index.ts";
import {
  byzantineGroup,
  digestOf,
  signatures,
  unauthenticated,
  explainInvalidGroup,
  withFaulty,
  type Behaviour,
} from "../../../src/protocols/byzantine/index.ts";
import { type Lies } from "../../support/fixtures/protocols/lies.ts";
import { lying } from "../../support/fixtures/protocols/lying.ts";
import {
  colluding,
  equivocating,
  forging,
  inWrongRound,
  replaying,
  silent,
  slow,
} from "../../support/fixtures/protocols/byzantine.ts";

interface Word {
  readonly author: number;
  readonly round: number;
  readonly text: string;
}

interface Chat {
  readonly state: number;
  readonly message: Word;
  readonly request: string;
  readonly persisted: never;
  readonly timer: never;
  readonly decision: never;
}

/** Tells everybody else what it is asked to, and counts what it hears. */
const chat: Protocol<Chat> = {
  name: "chat",
  initial: () => 0,
  step(state, input, { self }) {
    if (input.kind === "message") return { state: state + 1, effects: [] };
    if (input.kind !== "request") return unchanged(state);
    const others = [0, 1, 2, 3].filter((node) => node !== self);
    return { state, effects: broadcast(others, { author: self, round: 1, text: input.request }) };
  },
};

const lies: Lies<Word> = {
  reach: 4,
  alternative: (word) => ({ ...word, text: `not ${word.text}` }),
  inNameOf: (word, victim) => ({ ...word, author: victim }),
  inRound: (word, by) => ({ ...word, round: word.round + by }),
};

/** What node 1 sends, input by input. */
function sentBy(behaviour: Behaviour<Chat>, inputs: readonly Input<Chat>[]): readonly (readonly string[])[] {
  const protocol = withFaulty(chat, { 1: behaviour });
  let state = protocol.initial(1);
  return inputs.map((input) => {
    const transition = protocol.step(state, input, { self: 1, now: 0 });
    state = transition.state;
    return transition.effects.map(formatEffect);
  });
}

function formatEffect(effect: Effect<Chat>): string {
  if (effect.kind !== "send") return effect.kind;
  const { author, round, text } = effect.message;
  return `to ${effect.to}: ${author} says ${text} in ${round}`;
}

const ask = (request: string): Input<Chat> => ({ kind: "request", request });
const receive = (text: string): Input<Chat> => ({
  kind: "message",
  from: 2,
  message: { author: 2, round: 1, text },
});

describe("Byzantine behaviours", () => {
  it("silent sends nothing, or nothing to the listed nodes", () => {
    expect(sentBy(silent(), [ask("yes")])).toEqual([[]]);
    expect(sentBy(silent([0, 2]), [ask("yes")])).toEqual([["to 3: 1 says yes in 1"]]);
  });

  it("slow delays messages by the given number of inputs", () => {
    const all = sentBy(slow(2), [ask("yes"), receive("one"), receive("two"), receive("three")]);
    expect(all.map((letters) => letters.length)).toEqual([0, 0, 3, 0]);
    expect(() => slow(0)).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: The argument of slow is a number of inputs, and must be a positive integer; got 0.]`,
    );
  });

  it("lying alters the message to every node, and equivocating only to some", () => {
    expect(sentBy(lying(lies), [ask("yes")])[0]).toEqual(
      [0, 2, 3].map((to) => `to ${to}: 1 says not yes in 1`),
    );
    expect(sentBy(equivocating(lies, [3]), [ask("yes")])).toEqual([
      ["to 0: 1 says yes in 1", "to 2: 1 says yes in 1", "to 3: 1 says not yes in 1"],
    ]);
  });

  it("colluding sends both versions of a message to other faulty nodes", () => {
    expect(sentBy(colluding(lies, { faulty: [1, 2], toldOtherwise: [3] }), [ask("yes")])).toEqual([
      [
        "to 0: 1 says yes in 1",
        "to 2: 1 says yes in 1",
        "to 2: 1 says not yes in 1",
        "to 3: 1 says not yes in 1",
      ],
    ]);
  });

  it("forging impersonates other nodes, and inWrongRound sends messages for a later round", () => {
    expect(sentBy(forging(lies, [0, 1]), [ask("yes")])[0]!.slice(0, 2)).toEqual([
      "to 0: 1 says yes in 1",
      "to 0: 0 says yes in 1",
    ]);
    expect(sentBy(inWrongRound(lies, 5), [ask("yes")])[0]!.slice(0, 2)).toEqual([
      "to 0: 1 says yes in 1",
      "to 0: 1 says yes in 6",
    ]);
  });

  it("replaying resends old messages, its own and other nodes'", () => {
    const letters = sentBy(replaying([0, 2, 3]), [
      receive("one"),
      ...Array.from({ length: 60 }, () => ask("yes")),
    ]);
    const again = letters.slice(1).flatMap((sent) => sent.slice(3));
    expect(again.some((sent) => sent.includes("2 says one in 1"))).toBe(true);
    expect(again.some((sent) => sent.includes("1 says yes in 1"))).toBe(true);
  });

  it("withFaulty changes only the faulty node, and lists it in the protocol's name", () => {
    const protocol = withFaulty(chat, { 1: silent() });
    expect(protocol.name).toBe("chat; node 1 is silent");
    expect(protocol.step(protocol.initial(0), ask("yes"), { self: 0, now: 0 }).effects).toHaveLength(3);
    const before = protocol.initial(1);
    expect(protocol.step(before, { kind: "start", persisted: null }, { self: 1, now: 0 }).state).toBe(before);
  });
});

describe("signatures", () => {
  const content = { text: "500 crore", to: ["Bandra", "Kurla"] };
  const seal = signatures.seal("node 1", content);

  it("verify for only one author and content, regardless of field order", () => {
    expect(signatures.isGenuine("node 1", content, seal)).toBe(true);
    expect(signatures.isGenuine("node 1", { to: ["Bandra", "Kurla"], text: "500 crore" }, seal)).toBe(true);
    expect(signatures.isGenuine("node 2", content, seal)).toBe(false);
    expect(signatures.isGenuine("node 1", { ...content, text: "₹500 crore" }, seal)).toBe(false);
    expect(digestOf(content)).not.toBe(digestOf({ ...content, text: "₹500 crore" }));
  });

  it("are not checked by `unauthenticated`", () => {
    expect(unauthenticated.isGenuine("node 2", content, seal)).toBe(true);
  });
});

describe("byzantineGroup", () => {
  it.each([
    { nodes: 4, faults: 1, quorum: 3 },
    { nodes: 5, faults: 1, quorum: 4 },
    { nodes: 6, faults: 1, quorum: 4 },
    { nodes: 7, faults: 2, quorum: 5 },
    { nodes: 13, faults: 4, quorum: 9 },
  ])("$nodes nodes tolerate $faults faulty ones with quorums of $quorum", (group) => {
    expect(byzantineGroup(group.nodes)).toEqual(group);
  });

  it("rejects 3f nodes, for which no quorum size is valid", () => {
    for (const faults of [1, 2, 3, 4]) {
      for (let quorum = 1; quorum <= 3 * faults; quorum++) {
        expect(explainInvalidGroup({ nodes: 3 * faults, faults, quorum })).not.toBeNull();
      }
    }
    expect(() => byzantineGroup(3, 1)).toThrowErrorMatchingInlineSnapshot(
      `[QuorumError: With 1 of 3 nodes silent, the remaining 2 cannot form a quorum of 3. Tolerating f = 1 requires 4 nodes (3f + 1).]`,
    );
  });
});
