/** What a candidate knows when a quorum has promised its ballot. The capstone uses these inputs too. */
import * as fc from "fast-check";
import { isAbove, sameData } from "../../../protocols/core/index.ts";
import type { ClientCommand, Slot, SlotProposal, Value } from "../../../protocols/multi-paxos/index.ts";
import {
  acceptedText,
  proposalOf,
  valueText,
  voteFields,
  type SlotLabels,
  type Vote,
} from "../../core/slots.ts";
import type { Trial } from "../../core/trial.ts";
import { range } from "../../core/labels.ts";

export interface Takeover {
  readonly promises: readonly (readonly SlotProposal<string>[])[];
  readonly from: Slot;
  readonly own: readonly ClientCommand<string>[];
}

/** Ballots, values and commands are positions in the {@link SlotLabels}. */
export interface TakeoverInput {
  readonly family: number;
  readonly from: Slot;
  /** How many of the `slots` come before `from`. */
  readonly early: number;
  readonly quorum: number;
  /** For each slot, its reports. `by` selects the promise that contains the report. */
  readonly slots: readonly (readonly (Vote & { readonly by: number })[])[];
  readonly own: readonly number[];
  /** The sequence number of the commands in `own` that the labels do not list. */
  readonly sequence?: number;
  /** The order of the reports within each promise. */
  readonly order: "ascending" | "descending" | "mixed";
}

const reportsOfSlot = fc.array(fc.record({ by: fc.nat(4), ...voteFields }), { maxLength: 4, size: "max" });

export const takeovers: fc.Arbitrary<TakeoverInput> = fc.record({
  family: fc.nat(3),
  // Slot 0 is falsy, and as text, 9 sorts after 10.
  from: fc.constantFrom(0, 0, 0, 1, 2, 8, 98, 70_000),
  early: fc.constantFrom(0, 0, 1, 2, 4),
  quorum: fc.constantFrom(2, 2, 3, 3, 1, 4, 5),
  slots: fc.array(fc.oneof(fc.constant([]), reportsOfSlot, reportsOfSlot, reportsOfSlot), {
    maxLength: 6,
    size: "max",
  }),
  own: fc.array(fc.nat(5), { maxLength: 3, size: "max" }),
  order: fc.constantFrom("ascending", "descending", "mixed"),
});

const plain: TakeoverInput = {
  family: 0,
  from: 0,
  early: 0,
  quorum: 2,
  slots: [],
  own: [],
  order: "ascending",
};

const contest = (family: number, ...votes: readonly (readonly [number, number])[]): TakeoverInput => ({
  ...plain,
  family,
  quorum: votes.length,
  slots: [votes.map(([ballot, value], by) => ({ by, ballot, value }))],
});

const report = (value: number, by = 0): readonly (Vote & { by: number })[] => [{ by, ballot: 0, value }];

export const takeoverExamples: readonly TakeoverInput[] = [
  plain,
  { ...plain, own: [0], slots: [report(0)] },
  // Each value wins once and loses once, and each pair of ballots is reported in both orders.
  ...range(10).flatMap((value) => [
    contest(0, [0, (value + 1) % 10], [1, value]),
    contest(0, [1, value], [0, (value + 9) % 10]),
  ]),
  ...range(100)
    .map((n) => [Math.floor(n / 25), Math.floor(n / 5) % 5, n % 5] as const)
    .filter(([, a, b]) => a !== b)
    .map(([family, a, b]) => contest(family, [a, 0], [b, 1])),
  // Three reports of three ballots, in every order and with every pattern of equal values that the ballots allow.
  ...range(27).flatMap((n) =>
    [
      [0, 1, 2],
      [0, 0, 1],
      [0, 1, 0],
      [1, 0, 0],
    ].map((values) =>
      contest(
        0,
        ...[n % 3, Math.floor(n / 3) % 3, Math.floor(n / 9)].map(
          (ballot) => [ballot, values[ballot]!] as const,
        ),
      ),
    ),
  ),
];

/** Long lists whose last item affects the answer, which catches solutions that stop early. */
export const largeTakeovers: readonly TakeoverInput[] = [
  { ...plain, quorum: 9, slots: [[...report(0), { by: 8, ballot: 1, value: 1 }]] },
  { ...plain, own: range(20) },
  { ...plain, own: [0, 6], sequence: 2 ** 32 + 1 },
  { ...plain, own: [5], slots: range(40).map((slot) => report(slot % 7)) },
  { ...plain, own: [5], slots: [report(0), ...range(120).map(() => []), report(1, 1)] },
];

export function takeoverOf(input: TakeoverInput, labels: SlotLabels): Takeover {
  const { family, from, early, quorum, slots, own, order, sequence = 0 } = input;
  const promises = range(quorum).map((promise) => {
    const reports = slots.flatMap((votes, nth) => {
      const vote = votes.find(({ by }) => by % quorum === promise);
      if (vote === undefined) return [];
      // A ballot has only one value in each slot.
      const first = votes.find(({ ballot }) => ballot === vote.ballot)!;
      return [{ slot: Math.max(0, from - early) + nth, ...proposalOf(labels, family, first) }];
    });
    if (order !== "mixed") return order === "ascending" ? reports : reports.toReversed();
    return [1, 0].flatMap((parity) => reports.filter((_, nth) => (nth + promise) % 2 === parity));
  });
  const commands = [...new Set(own)].map(
    (nth) => labels.commands[nth] ?? { client: 20 + nth, sequence, command: labels.commands[0]!.command },
  );
  return { promises, from, own: commands };
}

const reportsIn = ({ promises }: Takeover, slot: Slot): readonly SlotProposal<string>[] =>
  promises.flat().filter((one) => one.slot === slot);

export const lastReported = ({ promises, from }: Takeover): Slot =>
  Math.max(from - 1, ...promises.flat().map(({ slot }) => slot));

export const highestIn = (takeover: Takeover, slot: Slot): SlotProposal<string> | null =>
  reportsIn(takeover, slot).reduce<SlotProposal<string> | null>(
    (best, one) => (isAbove(one.ballot, best?.ballot ?? null) ? one : best),
    null,
  );

type Values = readonly Value<string>[];

/**
 * Describes the first slot in which two lists of values differ.
 *
 * @param last the slot after which the clients' commands begin.
 */
export function firstDifference(
  takeover: Takeover,
  got: Values,
  wanted: Values,
  last = lastReported(takeover),
): string {
  const { from, own } = takeover;
  const nth = range(wanted.length + 1).find((one) => !sameData(got[one], wanted[one]))!;
  const slot = from + nth;
  const reports = reportsIn(takeover, slot).map(acceptedText);
  const situation =
    reports.length > 0
      ? `For slot ${slot}, the promises report ${reports.join(" and ")}`
      : slot < last
        ? `No promise reports slot ${slot}, but one reports slot ${last}`
        : `No promise reports slot ${last + 1} or a later one, and the leader's clients have ${own.length} ${own.length === 1 ? "command" : "commands"} waiting`;
  return `The list begins with slot ${from}. ${situation}. In slot ${slot} the leader should propose ${valueText(wanted[nth])}, but it proposes ${valueText(got[nth])}.`;
}

/**
 * Checks that the leader keeps every value that may be chosen. The acceptors outside the quorum are one short of a majority, so
 * together with the acceptor that reports the highest ballot of a slot, they may have chosen that ballot's value. Any other
 * proposal in that slot then violates agreement.
 */
export function checkAgreement(trial: Trial, takeover: Takeover, propose: () => Values): void {
  const proposed = trial.probe(propose);
  const replaced = range(lastReported(takeover) + 1 - takeover.from)
    .map((nth) => ({ value: proposed[nth], chosen: highestIn(takeover, takeover.from + nth) }))
    .find(({ value, chosen }) => chosen !== null && !sameData(value, chosen.value));
  if (replaced === undefined) return trial.covers("agreement");
  const chosen = replaced.chosen!;
  const quorum = takeover.promises.length;
  trial.note(
    () =>
      `A majority (${quorum} of ${2 * quorum - 1}) accepts ${acceptedText(chosen)} in slot ${chosen.slot}.`,
  );
  trial.note(() => "A new leader is elected by a quorum that overlaps this majority.");
  propose();
  const second = replaced.value
    ? `The new leader proposes ${valueText(replaced.value)} in that slot`
    : "The new leader's list ends before that slot, so it later proposes a client's command there";
  trial.invariant("agreement", false, () => ({
    sentence: `In slot ${chosen.slot}, ${acceptedText(chosen)} is chosen, and a promise reports it. ${second}, its quorum accepts, and a second value is chosen.`,
    expected: `${valueText(chosen.value)} at index ${chosen.slot - takeover.from}`,
  }));
}
