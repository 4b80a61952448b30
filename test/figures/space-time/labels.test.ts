import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LabelPlacer, textWidth } from "../../../src/figures/space-time/svg.ts";
import { always } from "../../support/always.ts";

const bounds = { left: 0, right: 400, top: 0, bottom: 200 };

test("LabelPlacer keeps labels within bounds and free of overlaps", async () => {
  const places = fc.record({ x: fc.integer({ min: -50, max: 450 }), y: fc.integer({ min: -50, max: 250 }) });
  await always(
    fc.property(fc.array(places, { maxLength: 40 }), (wishes) => {
      const placer = new LabelPlacer(bounds, []);
      const placed = wishes.flatMap((wish) => placer.place("promise", 11, [wish]) ?? []);
      const width = textWidth("promise", 11);
      for (const [index, a] of placed.entries()) {
        expect(a.x).toBeGreaterThanOrEqual(bounds.left);
        expect(a.x + width).toBeLessThanOrEqual(bounds.right);
        for (const b of placed.slice(index + 1)) {
          expect(Math.abs(a.x - b.x) >= width || Math.abs(a.y - b.y) >= 11).toBe(true);
        }
      }
    }),
  );
});

test("LabelPlacer prefers the position that crosses fewer lines", () => {
  const placer = new LabelPlacer(bounds, [{ x1: 0, y1: 95, x2: 400, y2: 95 }]);
  expect(
    placer.place("promise", 11, [
      { x: 50, y: 100 },
      { x: 50, y: 150 },
    ]),
  ).toEqual({ x: 50, y: 150 });
});

test("LabelPlacer returns null if no position is free", () => {
  const placer = new LabelPlacer(bounds, []);
  placer.block(bounds);
  expect(placer.place("promise", 11, [{ x: 50, y: 100 }])).toBeNull();
});
