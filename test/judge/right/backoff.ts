import { rules, ceiling } from "../../../src/judge/exercises/backoff/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = rules({
  "begins with two round trips": (refusal) => ({
    min: 0,
    max: Math.floor(Math.min(refusal.cap, 2 * ceiling(refusal))),
  }),
  "starts again with short waits after eight refusals": (refusal) => ({
    min: 0,
    max: ceiling({ ...refusal, attempt: 1 + ((refusal.attempt - 1) % 8) }),
  }),
  "waits after every second refusal only": (refusal) => ({
    min: 0,
    max: refusal.attempt % 2 === 0 ? ceiling(refusal) : 0,
  }),
  "always waits a little, and grows by half": ({ attempt, roundTrip, cap }) => {
    const max = Math.floor(Math.min(cap, roundTrip * 1.5 ** Math.min(attempt - 1, 60)));
    return { min: Math.floor(max / 8), max };
  },
  "grows as long as it is refused, and starts at half a round trip": (refusal) => ({
    min: 0,
    max: Math.floor(
      Math.min(refusal.cap, 2 * ceiling(refusal), refusal.attempt === 1 ? refusal.roundTrip / 2 : Infinity),
    ),
  }),
});
