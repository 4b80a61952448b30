import { expect, it } from "vitest";
import { groupedNeeds } from "../../../../src/lab/client/room/instructor/needs.ts";
import type { Need } from "../../../../src/lab/host/room.ts";

it("groupedNeeds groups participants by failing check, but lists raised hands separately", () => {
  const fails = (check: string): Need => ({ kind: "same check", check, minutes: 5 });
  const hand: Need = { kind: "hand", question: "", minutes: 1 };
  const needs = [fails("usual"), fails("usual"), fails("rare"), fails("usual"), hand, hand, hand, null];
  const { alone, groups } = groupedNeeds(needs.map((need, id) => ({ id, name: `${id}`, need })));
  expect(alone.map(({ id }) => id)).toEqual([4, 5, 6, 2]);
  expect(groups).toEqual([{ words: "keeps failing the same check: usual", names: ["0", "1", "3"] }]);
});
