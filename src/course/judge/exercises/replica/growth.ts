/** The state may have any design, so the only way to see that it keeps executed slots is that it grows. */
import * as fc from "fast-check";
import { generated } from "../../generated.ts";
import { labels, Log, type Labels } from "./logs.ts";
import { serviceSources, type ReplicaCalls } from "./port.ts";
import { range } from "../../labels.ts";

/** The orders in which the two slots of each round arrive. */
const patterns = [
  [0, 1],
  [1, 0],
  [0, 0, 1, 1],
  [1, 1, 0, 0],
];

const rounds = 4;

/** How many values plain data holds. Holes and the markers of plain-data.ts do not count. */
function sizeOf(data: unknown): number {
  if (typeof data !== "object") return 1;
  const fields = Object.entries(data ?? {}).filter(([key]) => key !== "@value" && key !== "@class");
  return fields.reduce((sum, [, item]) => sum + sizeOf(item), 0);
}

export const growth = generated<ReplicaCalls, readonly number[], Labels>({
  labels,
  examples: patterns,
  inputs: fc.constantFrom(...patterns),
  count: 0,
  faults: { initial: "bounded", onChosen: "bounded" },
  play(module, pattern, trial, families) {
    // With one client and a register, the replica itself has a constant size.
    const family = families.find(({ service }) => service === "register")!;
    const log = new Log(
      range(2 * rounds).map(() => [{ client: 0, step: 1 }]),
      family,
    );
    trial.define(serviceSources.register);
    let state = module.initial("register");
    const sizes = range(rounds).map((round) => {
      for (const slot of pattern.map((nth) => 2 * round + nth))
        ({ state } = module.onChosen(state, slot, log.values[slot]!, "register"));
      return sizeOf({ ...state, replica: null });
    });
    trial.check(
      "bounded",
      sizes.some((size, nth) => size <= (sizes[nth - 1] ?? -1)),
      () => ({
        sentence: `After 2, 4, 6 and 8 slots without a gap, the state holds ${sizes.join(", ")} values outside \`replica\`, so it grows with the log.`,
        expected: "a state that keeps nothing about executed slots",
        why: "A replica runs for millions of slots, so whatever it keeps about each executed one eventually fills its memory.",
      }),
    );
  },
});
