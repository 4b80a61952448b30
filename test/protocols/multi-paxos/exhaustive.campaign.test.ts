import { describe, expect, it } from "vitest";
import { explore, type Report } from "../../../src/engine/check/index.ts";
import { itemsFrom, type Property } from "../../../src/protocols/core/index.ts";
import { expectHolds } from "../explored.ts";
import { bounded, type Bounds } from "./bounded.ts";
import { lettersOn, type Letters } from "./letters.ts";

const first = { round: 1, node: 0 };
const rivals = [first, { round: 1, node: 1 }];

/**
 * With a crash besides, there are 25 million states: `paxoslab verify multi-paxos --slots 3 --crashes 1` explores them,
 * and finds nothing broken.
 */
it("Multi-Paxos with three slots and two leaders is safe in every interleaving", () => {
  expectHolds(
    bounded({
      slots: 3,
      askedAt: [0, 1, 1],
      ballots: rivals,
      crashes: 0,
      states: "essential, nacks unsaid",
    }),
  );
});

it("Multi-Paxos is safe if the leader crashes before persisting what it proposed", () => {
  const settings = { batch: { size: 1 }, window: 1, isSticky: false, sendsFirst: true } as const;

  // With all states: the reduced ones take a crash only between two steps.
  const bounds = { slots: 1, askedAt: [0], ballots: rivals, crashes: 1 } as const;
  expectHolds(bounded(bounds, lettersOn(3, settings)));
});

describe("the reduction to essential states", () => {
  it.each([
    { slots: 1, askedAt: [0, 1], ballots: rivals, crashes: 0 },
    { slots: 1, askedAt: [0], ballots: [first], crashes: 1 },
    { slots: 2, askedAt: [0, 1], ballots: [first], crashes: 0 },
  ])("reaches the same logs in fewer states (slots: $slots, crashes: $crashes)", (bounds) => {
    const all = logsOf({ ...bounds, states: "all" });
    expect(all.report).toMatchObject({ violation: null, ended: "exhausted" });
    for (const states of ["essential", "essential, nacks unsaid"] as const) {
      const few = logsOf({ ...bounds, states });
      expect(few.report.states).toBeLessThan(all.report.states);
      expect(few.logs).toEqual(all.logs);
    }
  });
});

/** The logs that were applied in some run, whole or in part. */
function logsOf(bounds: Bounds): { readonly report: Report<Letters>; readonly logs: readonly string[] } {
  const logs = new Set<string>();
  const model = bounded(bounds);
  const agreement = model.properties!.find(({ name }) => name === "log agreement")!;
  const witness: Property<Letters> = {
    ...agreement,
    violation(memory) {
      const { log } = memory as { readonly log: Parameters<typeof itemsFrom>[0] };
      logs.add(JSON.stringify(itemsFrom(log)));
      return agreement.violation(memory);
    },
  };
  const report = explore({ ...model, properties: [witness] });
  return { report, logs: [...logs].sort() };
}
