import { expect, test } from "vitest";
import { tally } from "./compare.ts";

const size = 250;
const firstSeeds = Array.from({ length: 12 }, (_, index) => 1 + index * size);

test.each(firstSeeds)(
  `verify and play agree with plain JavaScript on ${size} generated classes, starting at seed %i`,
  async (first) => {
    const { counts, failures } = await tally(Array.from({ length: size }, (_, index) => first + index));
    expect(failures.join("\n\n")).toBe("");
    expect(counts["right Held"]).toBeGreaterThanOrEqual(size / 5);
    expect(counts["right Violated"]).toBeGreaterThanOrEqual(size / 3);
    expect(counts.refused).toBeGreaterThanOrEqual(size / 20);
    expect(counts["right play"]).toBeGreaterThanOrEqual(size * 0.75);
  },
  900_000,
);
