import type { Model } from "../../../src/engine/check/index.ts";
import type { Property } from "../../../src/protocols/core/index.ts";
import { modelOf, send, type Sketch } from "./sketch.ts";

const notAllTwice = (minters: number): Property<Sketch, readonly number[]> => ({
  name: "some node mints only one token",
  initial: Array.from({ length: minters }, () => 0),
  watches: ["send"],
  observe: (counts, node, { kind }) => (kind === "send" ? counts.with(node, counts[node]! + 1) : counts),
  violation: (counts) => (counts.every((count) => count > 1) ? "each has minted two" : null),
});

/** A node that finds its disk empty sends a token to the last node, and only then notes that on its disk. */
export const tokens = (minters: number, rest: Partial<Model<Sketch>> = {}): Model<Sketch> =>
  modelOf(
    minters + 1,
    { crashes: { most: minters }, properties: [notAllTwice(minters)], ...rest },
    (state, input, { self }) => {
      const mints = self < minters && input.kind === "start" && input.persisted === null;
      return mints ? [state, send(minters), { kind: "persist", value: {} }] : [state];
    },
  );
