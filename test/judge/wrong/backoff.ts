import { ceiling, type BackoffModule } from "../../../src/judge/exercises/backoff/mutants.ts";
import type { WrongTry } from "./tries.ts";

const usable = "returns a valid range within the cap, for every attempt";
const ends = "ends every duel when latency is constant";
const endsIfSlow = "ends every duel when a phase takes twenty times as long as expected";

export const tries: readonly WrongTry<BackoffModule>[] = [
  {
    name: "draws from four round trips, however often it is refused",
    module: { backoff: ({ roundTrip, cap }) => ({ min: 0, max: Math.min(cap, 4 * roundTrip) }) },
    causes: [ends, endsIfSlow],
  },
  {
    name: "does not round, and caps nothing",
    module: {
      backoff: ({ attempt, roundTrip }) => ({ min: 0, max: roundTrip * 1.5 ** Math.min(attempt, 60) }),
    },
    causes: [usable],
  },
  {
    name: "neither caps nor randomises the wait",
    module: {
      backoff({ attempt, roundTrip }) {
        const wait = roundTrip * 2 ** Math.min(attempt, 30);
        return { min: wait, max: wait };
      },
    },
    causes: [usable, ends],
  },
  {
    name: "stops growing after three refusals",
    module: {
      backoff: (refusal) => ({ min: 0, max: ceiling({ ...refusal, attempt: Math.min(4, refusal.attempt) }) }),
    },
    causes: [endsIfSlow],
  },
];
