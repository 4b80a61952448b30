import { createRandom, milliseconds, type Random } from "../../../../protocols/core/index.ts";
import {
  type FaultSchedule,
  type ScheduledFault,
  opening,
  type DrawOptions,
  withLeader,
  followers,
  validateFaultCount,
} from "../../../../course/scenarios/comparison/schedule.ts";

/** Each kind of fault in a schedule; none needs more than f faulty nodes. */
export const faultKinds = [
  "leader crashes",
  "followers crash",
  "leader cut off",
  "leader stands still",
  "leader slow",
  "bad links",
] as const;

export type FaultKind = (typeof faultKinds)[number];

/**
 * The schedule for a seed: every kind of fault once, with time to recover in between. The order, the
 * durations and the other nodes that fail with the leader are random.
 *
 * @throws RangeError if f or the seed is not a whole number, or f is below 1.
 */
export function randomSchedule({ f, seed }: DrawOptions): FaultSchedule {
  validateFaultCount(f);
  const random = createRandom(seed, "troubles");
  const troubles: ScheduledFault[] = [];
  let from = opening;
  for (const name of random.shuffle(faultKinds)) {
    from += milliseconds(random.integer(600, 900));
    const fault = drawFault(name, f, from, random);
    troubles.push(fault);
    from = fault.to;
  }
  return { troubles, until: from + milliseconds(700) };
}

/** The kind of a fault. */
export function faultKindOf(fault: ScheduledFault): FaultKind {
  if (fault.kind === "crash") return fault.places.includes(0) ? "leader crashes" : "followers crash";
  const kinds = {
    "cut off": "leader cut off",
    standstill: "leader stands still",
    slow: "leader slow",
  } as const;
  return fault.kind === "bad links" ? fault.kind : kinds[fault.kind];
}

function drawFault(name: FaultKind, f: number, from: number, random: Random): ScheduledFault {
  const drawEnd = (min: number, max: number): number => from + milliseconds(random.integer(min, max));
  const drawVictims = (): readonly number[] => withLeader(random.integer(0, f - 1), f, random);

  switch (name) {
    case "leader crashes":
      return { kind: "crash", from, to: drawEnd(800, 1_400), places: drawVictims() };
    case "followers crash":
      return { kind: "crash", from, to: drawEnd(800, 1_400), places: followers(f, f, random) };
    case "leader cut off":
      return { kind: "cut off", from, to: drawEnd(800, 1_400), places: drawVictims() };
    case "leader stands still":
      return { kind: "standstill", from, to: drawEnd(600, 1_000), places: [0] };
    case "leader slow":
      return { kind: "slow", from, to: drawEnd(500, 900), places: [0] };
    case "bad links":
      return { kind: "bad links", from, to: drawEnd(600, 1_000), loss: 0.1, duplication: 0.1 };
  }
}
