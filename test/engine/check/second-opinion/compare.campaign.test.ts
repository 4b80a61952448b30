import { expect, test } from "vitest";
import { compare } from "./compare.ts";

const batch = 500;

// The seeds are far apart, because a batch skips the models that are too large.
const firstSeeds = Array.from({ length: 20 }, (_, nth) => 10_000 * (nth + 1));

test.each(firstSeeds)(
  "verify agrees with a search on the original data and with the simulator from seed %i on",
  { timeout: 900_000 },
  async (first) => {
    const { counts, wrong } = await compare(first, batch);
    console.log(JSON.stringify(counts));
    expect(wrong).toEqual([]);
    expect(counts["differs, refused"]).toBeGreaterThan(batch / 10);
  },
);
