import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { mayForget } from "#exercise/compaction/compaction.ts";

// The snapshot covers slots 0 to 9. Slots 10 to 14 are chosen too, and both other nodes have them.
const node = { chosenBelow: 15, snapshotBelow: 10, needs: [15, 15] };

test("an entry is deleted once the snapshot covers it", () => {
  expect(mayForget({ ...node, slot: 9 })).toBe(true);
});

test("a chosen entry stays until the snapshot covers it", () => {
  expect(mayForget({ ...node, slot: 10 })).toBe(false);
});

test("an entry stays while another node needs it", () => {
  expect(mayForget({ ...node, slot: 6, needs: [15, 4] })).toBe(false);
});

test("a silent node holds nothing back", () => {
  expect(mayForget({ ...node, slot: 6, needs: [15, null] })).toBe(true);
});

test("passes the judge", () => assertPasses("#exercise/compaction/compaction.ts", import.meta.url), 120_000);
