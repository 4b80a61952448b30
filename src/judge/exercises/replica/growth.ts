/**
 * Checks that a replica discards executed slots. Its state may have any design, so the judge can only observe whether it grows.
 */
import * as fc from "fast-check";
import { commandsIn } from "../../../protocols/multi-paxos/index.ts";
import { generated } from "../../core/generated.ts";
import { labels, Log, type Labels } from "./logs.ts";
import { serviceSources, type ReplicaCalls } from "./port.ts";
import { range } from "../../core/labels.ts";

/**
 * A round has two slots. The first holds a new command. The other holds a command whose sequence number is higher by `second`, or
 * a no-op if `second` is null.
 */
interface Round {
  readonly second: number | null;
  /** The order of events: 0 and 1 are arrivals of the two slots, and "request" is a request for the first slot's command. */
  readonly events: readonly (0 | 1 | "request")[];
}

const patterns: readonly Round[] = [
  { second: 1, events: [0, 1] },
  { second: 1, events: [1, 0] },
  { second: 1, events: [0, 0, 1, 1] },
  { second: 1, events: [1, 1, 0, 0] },
  { second: 1, events: ["request", 0, 1] },
  { second: 0, events: ["request", "request", 1, 0, "request", 1] },
  { second: null, events: [1, 0, 1, 0] },
];

const rounds = 4;

/** How many values plain data holds. Holes and the markers of plain-data.ts do not count. */
function sizeOf(data: unknown): number {
  if (typeof data !== "object") return 1;
  const fields = Object.entries(data ?? {}).filter(([key]) => key !== "@value" && key !== "@class");
  return fields.reduce((sum, [, item]) => sum + sizeOf(item), 0);
}

export const growth = generated<ReplicaCalls, Round, Labels>({
  labels,
  examples: patterns,
  inputs: fc.constantFrom(...patterns),
  count: 0,
  faults: { initial: "bounded", onChosen: "bounded", onAsked: "bounded" },
  play(module, { second, events }, trial, families) {
    // With one client and a register, the replica itself has a constant size.
    const family = families.find(({ service }) => service === "register")!;
    const log = new Log(
      range(rounds).flatMap(() => [
        [{ client: 0, step: 1 }],
        second === null ? null : [{ client: 0, step: second }],
      ]),
      family,
    );
    trial.define(serviceSources.register);
    trial.omit("tenures");
    let state = module.initial("register");
    const sizes = range(rounds).map((round) => {
      const first = 2 * round;
      for (const event of events)
        ({ state } =
          event === "request"
            ? module.onAsked(state, commandsIn(log.values[first]!)[0]!)
            : module.onChosen(state, first + event, log.values[first + event]!, "register"));
      return sizeOf({ ...state, replica: null });
    });
    trial.check(
      "bounded",
      sizes.some((size, nth) => size <= (sizes[nth - 1] ?? -1)),
      () => ({
        sentence: `After 2, 4, 6 and 8 slots without a gap, the state holds ${sizes.join(", ")} values outside \`replica\`, so it grows with the log.`,
        expected: "a state that keeps nothing about executed slots or answered requests",
        why: "A replica runs for millions of slots, so whatever it keeps about each executed one eventually fills its memory.",
      }),
    );
  },
});
