import { expect, test } from "vitest";
import { compareSeeds } from "./compare.ts";

/** To divide the campaign among machines, give each a range of seeds, such as PAXOSLAB_SEEDS=0-50000. The end is exclusive. */
const [first = NaN, end = NaN] = (process.env["PAXOSLAB_SEEDS"] ?? "0-100000").split("-").map(Number);
if (!(Number.isInteger(first) && Number.isInteger(end) && first < end))
  throw new RangeError("PAXOSLAB_SEEDS must be a range of whole numbers, such as 0-50000.");

const batch = 5_000;
const ranges = Array.from({ length: Math.ceil((end - first) / batch) }, (_, nth) => [
  first + nth * batch,
  Math.min(end, first + (nth + 1) * batch),
]);

test.for(ranges)(
  "the checker agrees with the plain search on the protocols of seeds %i to %i",
  { timeout: 900_000 },
  async ([from, to], { annotate }) => {
    const { counts, differences } = compareSeeds(from!, to!);
    await annotate(JSON.stringify(counts));
    expect(differences).toEqual([]);
  },
);
