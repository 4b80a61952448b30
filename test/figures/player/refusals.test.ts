import { expect, it } from "vitest";
import { refusalOf } from "../../../src/figures/player/refusals.ts";
import {
  unchanged,
  type Obstacle,
  type Picture,
  type Protocol,
  type ProtocolTypes,
} from "../../../src/protocols/core/index.ts";

interface Promises extends ProtocolTypes {
  readonly state: { readonly count: number; readonly promised: number };
  readonly message: number;
}

const protocol: Protocol<Promises> = {
  name: "promises",
  initial: () => ({ count: 0, promised: 0 }),
  step: (state, input) =>
    input.kind === "message" && input.message > state.promised
      ? { state: { count: state.count + 1, promised: input.message }, effects: [] }
      : unchanged(state),
};

const state = { count: 1, promised: 5 };
const real = { text: "I have promised 5.", label: "promised", without: { state: { ...state, promised: 0 } } };
const planted = { text: "I promise only once.", without: { state: { ...state, count: 0 } } };
const clue = {
  kind: "ignores",
  reason: "I would act on this if promised had not changed.",
  label: "promised",
  isClue: true,
};

function explain(message: number, obstacles?: readonly Obstacle[]) {
  const picture: Picture<Promises> | undefined = obstacles && {
    disk: () => ({}),
    memory: () => ({}),
    face: () => ({ word: "prepare", glyphs: [] }),
    obstacles: () => obstacles,
  };
  const delivery = { state, message, from: 1, self: 0, now: 0, earlier: () => [protocol.initial(0)] };
  return refusalOf(delivery, protocol, picture ? { picture } : {}, String);
}

it("never shows an obstacle whose removal changes nothing", () => {
  expect(explain(3, [planted, real])).toEqual({ kind: "ignores", reason: real.text, label: "promised" });
  expect(explain(3, [planted])).toEqual(clue);
});

it("skips an obstacle without which the step throws", () => {
  expect(explain(3, [{ ...planted, without: { state: null } }, real])?.reason).toBe(real.text);
});

it("gives a clue for a protocol without a picture", () => {
  expect(explain(3)).toEqual(clue);
});

it("reports nothing if the node acts on the message", () => {
  expect(explain(6, [planted, real])).toBeUndefined();
});
