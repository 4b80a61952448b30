/** Log entries, with what a node knows about them. Exactly one answer is correct for each. */
import * as fc from "fast-check";
import { type Random } from "../../../protocols/core/index.ts";
import type { LogEntry } from "../../../course/scenarios/multi-paxos/unheard-payments.ts";
import { generated } from "../../core/generated.ts";
import { testSimplest, type Check } from "../../core/simplest.ts";
import type { Trial } from "../../core/trial.ts";
import { reference, type CompactionModule } from "./mutants.ts";
import { range } from "../../core/labels.ts";

/** Families of five slots in ascending order. */
type Labels = readonly (readonly number[])[];

function labels(random: Random): Labels {
  const first = random.integer(21, 25);
  return [
    range(5).map((nth) => first + nth),
    range(5),
    // As text, 9 sorts after 10.
    [0, 9, 10, 100, 5_000],
    [1, 2 ** 31 - 1, 2 ** 31, 2 ** 31 + 1, 2 ** 32 + 1],
    [2, 2 ** 32 - 1, 2 ** 32, 2 ** 32 + 1, 2 ** 40],
  ];
}

/** All slots are positions in a family. */
interface Input {
  readonly family: number;
  readonly slot: number;
  /** The lower one is `snapshotBelow`, and the higher one `chosenBelow`. */
  readonly bounds: readonly [number, number];
  readonly needs: readonly (number | null)[];
}

const inputs: fc.Arbitrary<Input> = fc.record({
  family: fc.nat(4),
  slot: fc.constantFrom(0, 1, 1, 2, 2, 3, 4),
  bounds: fc.tuple(fc.constantFrom(4, 3, 2, 1, 0), fc.constantFrom(4, 4, 3, 2, 1)),
  needs: fc.array(fc.constantFrom(4, 4, 4, 3, 3, null, null, 2, 1, 0), { maxLength: 6, size: "max" }),
});

const needsOfOne = [0, 1, 2, null];

/**
 * Every arrangement of three slots with up to one other node, then every combination of needs of two and of three other nodes,
 * and finally long lists in which only the last node needs the entry.
 */
const examples: readonly Input[] = [
  ...[0, 1].flatMap((family) =>
    range(27)
      .map((n) => ({ slot: n % 3, bounds: [Math.floor(n / 3) % 3, Math.floor(n / 9)] as const }))
      .filter(({ bounds }) => bounds[0] <= bounds[1])
      .flatMap((rest) =>
        [[3, 3], ...needsOfOne.map((one) => [one]), []].map((needs) => ({ family, ...rest, needs })),
      ),
  ),
  ...[
    ...needsOfOne.flatMap((a) => needsOfOne.flatMap((b) => [[a, b], ...needsOfOne.map((c) => [a, b, c])])),
    ...range(12).map((last) => [...range(last).map(() => 4), 1]),
    [null, null, null, null],
  ].map((needs): Input => ({ family: 1, slot: 1, bounds: [3, 4], needs })),
];

function entryText({ slot, chosenBelow, snapshotBelow, needs }: LogEntry): string {
  const snapshot =
    snapshotBelow === 0 ? "there is no snapshot" : `the snapshot covers the slots below ${snapshotBelow}`;
  const others =
    needs.length === 0
      ? "There are no other nodes"
      : `The other nodes need: ${needs.map((first) => (first === null ? "null (silent)" : `slot ${first}`)).join(", ")}`;
  return `The entry is in slot ${slot}, the slots below ${chosenBelow} are known to be chosen, and ${snapshot}. ${others}.`;
}

function ruleOf(entry: LogEntry): string {
  if (entry.slot >= entry.chosenBelow) return "not chosen";
  if (entry.slot >= entry.snapshotBelow) return "not in the snapshot";
  if (!reference.mayForget(entry)) return "needed";
  return entry.needs.includes(null) ? "silent" : "redundant";
}

const withoutSilence = (entry: LogEntry): readonly LogEntry[] =>
  ruleOf(entry) === "silent"
    ? [{ ...entry, needs: entry.needs.map((first) => first ?? entry.chosenBelow) }]
    : [];

function play(module: CompactionModule, input: Input, trial: Trial, families: Labels): void {
  const slots = families[input.family]!;
  const entry: LogEntry = {
    slot: slots[input.slot]!,
    chosenBelow: slots[Math.max(...input.bounds)]!,
    snapshotBelow: slots[Math.min(...input.bounds)]!,
    needs: input.needs.map((first) => (first === null ? null : slots[first]!)),
  };
  testSimplest(trial, entry, withoutSilence, (one, check: Check) => {
    const expected = reference.mayForget(one);
    return check(ruleOf(one), module.mayForget(one) === expected, () => ({
      sentence: `${entryText(one)} The node ${expected ? "should delete this entry, but keeps it" : "must keep this entry, but deletes it"}.`,
      expected: String(expected),
    }));
  });
  if (entry.slot < entry.snapshotBelow) return;
  // What a node knows about the others may be out of date, so all nodes can have the same view at once.
  trial.note(() => `Every node has accepted a command in slot ${entry.slot}, so it is chosen.`);
  trial.note(() => "The leader acknowledges it and crashes. Each node later makes this call:");
  trial.invariant("durability", !module.mayForget(entry), () => ({
    sentence: `Every node deletes the chosen command of slot ${entry.slot}, which no snapshot covers. After a restart it is on no disk, so no promise reports it, and the next leader proposes another value in that slot.`,
    expected: "false",
  }));
}

export const entries = generated<CompactionModule, Input, Labels>({
  labels,
  examples,
  inputs,
  count: 900,
  faults: { mayForget: "redundant" },
  play,
});
