import { describe, expect, it } from "vitest";
import type { Model } from "../../../src/engine/check/index.ts";
import { withNode, type NodeId, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import {
  phrasesForRun,
  playbackOfRun,
  playIn,
  statesIn,
  tellWithAnomalies,
} from "../../../src/tools/verify/index.ts";

interface Greeting extends ProtocolTypes {
  readonly state: { readonly field: unknown; readonly round: number };
  readonly message: { readonly round: number } | { readonly kind: "heard"; readonly field: unknown };
}

interface Arguments<T> {
  readonly field: T;
  readonly round: number;
  readonly from: NodeId;
  readonly self: NodeId;
}

/** Bob and Cy greet Ann in rounds that equal their ids. She updates her `field`, and tells Bob its new value. */
function greeted<T>(initial: T, update: (given: Arguments<T>) => T, more: Partial<Model<Greeting>> = {}) {
  const model: Model<Greeting> = {
    nodes: ["Ann", "Bob", "Cy"],
    protocol: {
      name: "greeting",
      initial: () => ({ field: initial, round: 0 }),
      step(state, input, { self }) {
        if (input.kind === "request")
          return { state, effects: [{ kind: "send", to: 0, message: { round: input.request as number } }] };
        if (input.kind !== "message" || !("round" in input.message)) return { state, effects: [] };
        const { from, message } = input;
        const field = update({ field: state.field as T, round: message.round, from, self });
        return {
          state: { ...state, field },
          effects: [{ kind: "send", to: 1, message: { kind: "heard", field } }],
        };
      },
    },
    ...more,
  };
  const { trace } = playIn(
    model,
    [1, 2].flatMap((node) => [
      { kind: "request" as const, node, request: node },
      { kind: "deliver" as const, from: node, to: 0, message: { round: node } },
    ]),
  );
  const phrases = phrasesForRun(model, trace);
  const story = tellWithAnomalies(trace, phrases);
  const { cards, letters } = playbackOfRun({ property: "", trace, story: [], phrases });
  return { story, cards, letters, ...statesIn(trace, story, phrases) };
}

const lastChange = (...given: Parameters<typeof greeted<never>>) => greeted(...given).changes.at(-1);
type Row = readonly [
  what: string,
  initial: unknown,
  update: (given: Arguments<never>) => unknown,
  shown: string,
];

describe("node ids in raw data", () => {
  it.each<Row>([
    ["the sender", null, ({ from }) => from, "Cy"],
    ["a set of senders", [], ({ field, from }) => withNode(field, from), "[Bob, Cy]"],
    ["the node itself beside a sender", [], ({ from, self }) => [self, from], "[Ann, Cy]"],
    ["the sender, after -1 for none", -1, ({ from }) => from, "Cy"],
    ["the sender beside an equal round", null, ({ from, round }) => ({ from, round }), "(from Cy, round 2)"],
  ])("a field that holds %s shows names", (_, initial, update, shown) => {
    expect(lastChange(initial as never, update as never)).toBe(`Ann: field ${shown}`);
  });

  it.each<Row>([
    ["a round that equals the sender", null, ({ round }) => round, "2"],
    ["a count that equals the sender", null, ({ field }) => Number(field) + 1, "2"],
    ["a pair of a round and a sender", null, ({ round, from }) => [round, from], "[2, 2]"],
    [
      "a ballot made from the node's own id",
      null,
      ({ self, round }) => ({ ballot: self, round }),
      "(ballot 0, round 2)",
    ],
    ["a number that is looked up by the sender", null, ({ from }) => [1, 1, 2][from], "2"],
    ["a sender, after a 0 that may mean none", 0, ({ from }) => from, "2"],
    [
      "a sender in one step and a round in another",
      null,
      ({ field, from, round }) => (field === null ? round : from),
      "2",
    ],
    [
      "a slot that equals the sender in epoch 0",
      { epoch: 0 },
      ({ field: { epoch }, from }) => ({ epoch, slot: epoch * 3 + from }),
      "(epoch 0, slot 2)",
    ],
  ])("%s stays a number", (_, initial, update, shown) => {
    expect(lastChange(initial as never, update as never)).toBe(`Ann: field ${shown}`);
  });

  it("symmetry.idsUnder names a field for which the run has no evidence", () => {
    const symmetry = { nodes: [1, 2], idsUnder: ["field"] };
    expect(greeted<unknown>(null, ({ round }) => round, { symmetry }).changes.at(-1)).toBe("Ann: field Cy");
  });

  it("ids stay numbers if the nodes have no names", () => {
    expect(greeted<unknown>(null, ({ from }) => from, { nodes: 3 }).changes.at(-1)).toBe("node 0: field 2");
  });

  it("messages and cards show the same names", () => {
    const { story, cards, letters } = greeted<unknown>(null, ({ from }) => from);
    expect(story.at(-1)!.text).toBe("Ann receives (round 2) from Cy; it sends heard (field Cy) → Bob.");
    expect(letters.map(({ face }) => face!.word)).toContain("heard field\u00a0Cy");
    expect(cards.map(({ picture }) => picture!.memory)).toContainEqual([["field", "Cy"]]);
  });
});

describe("fields that never change at a node", () => {
  it("are left out of its final state and its cards", () => {
    const { ending, cards } = greeted<unknown>(null, ({ round }) => round);
    expect(ending).toEqual(["", "At the end:", "   Ann: field 2", "   Bob: unchanged", "   Cy: unchanged"]);
    expect(new Set(cards.flatMap(({ picture }) => picture!.memory.map(([label]) => label)))).toEqual(
      new Set(["field"]),
    );
  });

  it("stay on a card that the protocol's author has written", () => {
    const card = { disk: () => ({}), memory: ({ round }: Greeting["state"]) => ({ round: `${round}` }) };
    expect(greeted(null, () => null, { phrases: { card } }).ending).toContain("   Bob: round 0");
  });
});
