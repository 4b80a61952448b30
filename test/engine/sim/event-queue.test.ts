import * as fc from "fast-check";
import { expect, it } from "vitest";
import { EventQueue, type Due } from "../../../src/engine/sim/event-queue.ts";
import { always } from "../../support/always.ts";

function drain(agenda: EventQueue<Due>): readonly Due[] {
  const drained: Due[] = [];
  for (let next = agenda.pop(); next !== undefined; next = agenda.pop()) drained.push(next);
  return drained;
}

function queueOf(items: readonly Due[]): EventQueue<Due> {
  const agenda = new EventQueue<Due>();
  for (const item of items) agenda.push(item);
  return agenda;
}

const byTimeThenOrder = (a: Due, b: Due): number => a.at - b.at || a.order - b.order;

/** Few distinct moments, so that ties are common. */
const someDue = fc
  .array(fc.nat(5), { maxLength: 60 })
  .map((moments) => moments.map((at, order) => ({ at, order })));

it("EventQueue pops by time, then by scheduling order, whatever the order of pushes", async () => {
  await always(
    fc.property(
      someDue.chain((items) => fc.shuffledSubarray([...items], { minLength: items.length })),
      (items) => {
        expect(drain(queueOf(items))).toEqual(items.toSorted(byTimeThenOrder));
      },
    ),
  );
});

it("EventQueue keeps its order when pushes and pops alternate", async () => {
  await always(
    fc.property(someDue, fc.iterator(fc.boolean(), { minLength: Infinity }), (items, coins) => {
      const agenda = new EventQueue<Due>();
      let model: readonly Due[] = [];
      for (const item of items) {
        agenda.push(item);
        model = [...model, item].toSorted(byTimeThenOrder);
        if (coins.next().value === true) {
          expect(agenda.pop()).toEqual(model[0]);
          model = model.slice(1);
        }
      }
      expect(agenda.length).toBe(model.length);
      expect(drain(agenda)).toEqual(model);
    }),
  );
});

it("EventQueue breaks ties correctly for very large times and sequence numbers", () => {
  const [year, order] = [365 * 24 * 3_600_000_000, 2 ** 31];
  const items = [0, 1, 2].map((nth) => ({ at: year, order: order + nth }));
  const packed = items.map((item) => item.at * 2 ** 32 + item.order);
  expect(new Set(packed).size).toBeLessThan(3);
  expect(drain(queueOf(items.toReversed()))).toEqual(items);
});

it("EventQueue.pop returns undefined if the queue is empty", () => {
  expect(new EventQueue<Due>().pop()).toBeUndefined();
});
