import { describe, expect, test } from "vitest";
import { levels } from "../../../src/course/levels/index.ts";
import { explore, faultsOf } from "../../../src/engine/check/index.ts";

describe.each(levels)("level $number", async ({ load }) => {
  const { model } = await load();
  const { protocol, properties = [], crashes, listeners } = model;

  // The search continues beyond wins, because a constraint that stopped it there would make it many times slower.
  test("has no position in which a step throws or makes a random choice", { timeout: 300_000 }, () => {
    const choose = () => expect.unreachable("The board cannot select the outcome of a step.");
    const report = explore({
      ...model,
      protocol: {
        ...protocol,
        step: (state, input, { self }) => protocol.step(state, input, { self, now: 0, choose }),
      },
      properties: properties.map((property) => ({
        ...property,
        observe(memory, node, event) {
          if (memory === "violated") return memory;
          const next = property.observe(memory, node, event);
          return property.violation(next) === null ? next : "violated";
        },
        violation: () => null,
      })),
    });
    expect(report).toMatchObject({ ended: "exhausted", violation: null });
  });

  test("needs only actions that the board offers", () => {
    expect(faultsOf(model)).toMatchObject({ loss: 0, duplication: 0 });
    expect(model.time).toBeUndefined();
    if (crashes?.most)
      expect({ disk: "kept", ...crashes }).toMatchObject({ disk: "kept", strikes: "between steps" });
    // The board delivers nothing to listeners. They never send, so a property that watches only sends does not need them.
    if (listeners) for (const { watches } of properties) expect(watches).toEqual(["send"]);
  });
});
