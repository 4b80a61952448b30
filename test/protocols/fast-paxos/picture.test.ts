import { expect, it } from "vitest";
import { namesOf, nodes, type Picture } from "../../../src/protocols/core/index.ts";
import { fastPaxosModel, fastPaxosQuorums, type FastPaxos } from "../../../src/protocols/fast-paxos/index.ts";

const create = () => fastPaxosModel({ quorums: fastPaxosQuorums(nodes(5)), rounds: 2 });
const model = create();
const picture = () => create().protocol.phrases!.picture as Picture<FastPaxos>;
const name = (node: number) => namesOf(model)[node]!;

it.each(["Desai", "Patil", "the clerk"])("gives %s neither a role nor glyphs", (who) => {
  const self = namesOf(model).indexOf(who);
  const state = model.protocol.initial(self);
  expect(picture().role!(state, self, name)).toBe("");
  expect({ ...picture().disk(null, self, name), ...picture().memory(state, self, name) }).toEqual({});
});

it("shows an acceptor's round and its last vote", () => {
  expect(picture().disk({ rnd: 2, vrnd: 1, vval: "drains", crnd: 0 }, 0, name)).toEqual({
    round: { badge: "2" },
    vote: { token: "drains", at: "in 1" },
  });
});

it.each([
  { round: 1, needed: 4, isFull: false },
  { round: 2, needed: 3, isFull: true },
])("requires $needed votes of five in round $round", ({ round, needed, isFull }) => {
  const sent = nodes(3).map((from) => ({ from, message: { kind: "2b", round, value: "drains" } as const }));
  expect(picture().meters!({ sent, decided: [], states: [], values: ["drains"] }, name)).toMatchObject([
    { glyphs: [{ needed }], isFull },
  ]);
});

it("lets three votes of five choose a value on the vote sheet only in a classic round", () => {
  const { isChosenBy } = picture().sheet!;
  expect([isChosenBy(nodes(3), 1), isChosenBy(nodes(4), 1)]).toEqual([false, true]);
  expect([isChosenBy(nodes(2), 2), isChosenBy(nodes(3), 2)]).toEqual([false, true]);
});
