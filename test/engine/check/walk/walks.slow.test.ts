import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  apply,
  explore,
  initialOutcome,
  Walks,
  type Model,
  type WalkReport,
} from "../../../../src/engine/check/index.ts";
import { isWithin } from "../../../../src/engine/check/reference/actions.ts";
import type { ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import { playIn } from "../../../../src/tools/verify/index.ts";
import { always } from "../../../support/always.ts";
import { plantedBugs, rightProtocols } from "../../mutants/own-protocols/bank.ts";
import { randomModel } from "../random-model.ts";

describe("random walks", () => {
  // `npm run bench -- planted-bugs` tries all of them, with twenty seeds.
  it("find planted bugs in protocols that are large to search, and show a short run", () => {
    for (const { model, bug } of plantedBugs.filter((_, index) => index % 3 === 0)) {
      const { violation, found } = batch(model, 1);
      expect(violation, bug).not.toBeNull();
      expect(violation!.script.length, bug).toBeLessThanOrEqual(Math.min(40, found!.steps));
      expect(playIn(model, violation!.script).violation?.property).toBe(violation!.property);
    }
  });

  it("find nothing wrong with the same protocols without a bug", () => {
    for (const model of rightProtocols) {
      const { violation, sometimes } = batch(model, 1, 300);
      expect(violation).toBeNull();
      expect(sometimes[0]!.walks, "something must have happened").toBeGreaterThan(100);
    }
  });

  it("are the same for the same seed", () => {
    const { model } = plantedBugs[0]!;
    expect(batch(model, 5)).toEqual(batch(model, 5));
    expect(batch(model, 5)).not.toEqual(batch(model, 6));
  });

  it("take only steps that the model allows, and report no false violations", async () => {
    await always(
      fc.property(randomModel, (model) => {
        if (!isWithin(model, initialOutcome(model).state)) return;
        const { violation } = batch(model, 1, 3);
        if (violation === null) return;
        let at = initialOutcome(model);
        for (const action of violation.script) at = apply(model, at.state, action);
        if (violation.kind === "always") expect(at.broken?.property).toBe(violation.property);
        else expect(model.eventually!.some(({ holds }) => !holds(at.state))).toBe(true);
        expect(explore(model, { states: 500 }).ended).not.toBe("exhausted");
      }),
      40,
    );
  });
});

function batch<V extends ProtocolTypes>(model: Model<V>, seed: number, walks = Infinity): WalkReport<V> {
  const search = new Walks(model, seed);
  search.advance(walks);
  return search.report();
}

it("a walk finds a witness for the delivery of a message that changes nothing", () => {
  const walks = new Walks<ProtocolTypes>(
    {
      nodes: 2,
      protocol: {
        name: "nobody listens",
        initial: () => 0,
        step: (state, { kind }, { self }) => ({
          state,
          effects: kind === "start" && self === 0 ? [{ kind: "send", to: 1, message: "hello" }] : [],
        }),
      },
      sometimes: [{ name: "arrives", event: (_, { kind }) => kind === "message" }],
    },
    1,
  );
  walks.advance(1);
  expect(walks.report().sometimes).toMatchObject([{ witness: [{ kind: "deliver", message: "hello" }] }]);
});
