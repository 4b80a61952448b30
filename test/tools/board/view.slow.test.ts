import { describe, expect, test } from "vitest";
import {
  boardView,
  choicesIn,
  deliver,
  layOutBoard,
  offersIn,
  runOf,
  take,
} from "../../../src/tools/board/index.ts";
import { levels } from "../../../src/course/levels/index.ts";
import { drawFrame, placeItems, type Places, type Rect } from "../../../src/figures/stage/index.ts";
import { createRandom, type ProtocolTypes, type Script } from "../../../src/protocols/core/index.ts";

const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

describe.each(levels)("the stage of level $number", async ({ load }) => {
  const { model, columns } = await load();

  test.each([
    { width: 377, height: 560 },
    { width: 830, height: 410 },
  ])("keeps every target large, apart and in its place during random games, at $width pixels", (size) => {
    const room = { ...size, columns };
    for (let seed = 1; seed <= 12; seed++) {
      const random = createRandom(seed);
      let tap: Script<ProtocolTypes> = [];
      let places: Places = new Map();
      let before = new Map<string, Rect>();
      let finger: Rect | undefined;
      for (let run = runOf(model); run.broken === null; run = tap.reduce(take, run)) {
        const offers = offersIn(run, choicesIn(run));
        const view = boardView(run, tap, offers);
        const layout = layOutBoard(view, room);
        places = placeItems(view.items, layout, places);
        const drawn = drawFrame(view, layout, places).rows.flatMap(({ items }) => items);
        const targets = new Map(
          drawn.flatMap(({ item, rect }) => (item.isOffered ? [[item.key, rect]] : [])),
        );
        const where = `seed ${seed}, step ${run.steps.length}`;
        for (const [key, rect] of targets) {
          expect(Math.min(rect.width, rect.height), where).toBeGreaterThanOrEqual(44);
          expect(
            drawn.filter((other) => overlap(rect, other.rect)),
            where,
          ).toHaveLength(1);
          if (before.has(key)) expect(rect, where).toEqual(before.get(key));
          else expect(rect, where).not.toEqual(finger);
        }
        const live = offers.filter(({ status }) => status !== "stale");
        expect(
          live.filter(({ key }) => !targets.has(key)),
          where,
        ).toEqual([]);
        if (live.length === 0) break;
        const next = random.pick(live);
        const action = next.tap[0]!;
        tap = action.kind === "deliver" ? deliver(run, action, [action.to], seed % 3 > 0) : next.tap;
        before = targets;
        finger = targets.get(next.key);
      }
    }
  });
});
