import { endOf, isAbove, itemAt } from "../../../src/protocols/core/index.ts";
import type { SlotProposal, Value } from "../../../src/protocols/multi-paxos/index.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { highest, ownSlots, reference } from "../../../src/judge/exercises/leader/mutants.ts";

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "reports from the last slot to the first": {
    reports: (state, from) => reference.reports(state, from).toReversed(),
  },
  "sorts all reports and lets the higher ones overwrite the lower ones": {
    valuesToPropose: (promises, from, own) => {
      const values: Value<string>[] = [];
      const inOrder = promises.flat().toSorted((a, b) => (isAbove(a.ballot, b.ballot) ? 1 : -1));
      for (const { slot, value } of inOrder) {
        while (values.length < slot - from) values.push({ kind: "no-op" });
        if (slot >= from) values[slot - from] = value;
      }
      return [...values, ...ownSlots(own)];
    },
  },
  "builds the list backwards": {
    valuesToPropose: (promises, from, own) => {
      const all = promises.flat();
      const last = all.reduce((most, { slot }) => Math.max(most, slot), from - 1);
      const values: Value<string>[] = ownSlots(own).toReversed();
      for (let slot = last; slot >= from; slot--) {
        values.push(highest(all.filter((report) => report.slot === slot)) ?? { kind: "no-op" });
      }
      return values.reverse();
    },
  },
  "merges the promises one by one": {
    valuesToPropose: (promises, from, own) => {
      const merged = promises.reduce<readonly SlotProposal<string>[]>(
        (best, promise) => [
          ...best.filter((report) => !promise.some((other) => isBetter(other, report))),
          ...promise.filter((report) => !best.some((other) => isBetter(other, report))),
        ],
        [],
      );
      return reference.valuesToPropose([merged], from, own);
    },
  },
  "keeps the best reports in an object, by slots as text": {
    valuesToPropose: (promises, from, own) => {
      const best: Record<string, SlotProposal<string>> = {};
      for (const report of promises.flat()) {
        const known = best[report.slot];
        if (known === undefined || isBetter(report, known)) best[report.slot] = report;
      }
      const values: Value<string>[] = [];
      const last = Math.max(from - 1, ...Object.keys(best).map(Number));
      for (let slot = from; slot <= last; slot++) values.push(best[slot]?.value ?? { kind: "no-op" });
      return [...values, ...ownSlots(own)];
    },
  },
  "settles the first slot, and then the others in the same way": {
    valuesToPropose: function settle(promises, from, own): readonly Value<string>[] {
      const rest = promises.flat().filter(({ slot }) => slot >= from);
      if (rest.length === 0) return ownSlots(own);
      const value = highest(rest.filter(({ slot }) => slot === from)) ?? { kind: "no-op" as const };
      return [value, ...settle([rest], from + 1, own)];
    },
  },
  "begins with no-ops everywhere, and puts what is reported over them": {
    valuesToPropose: (promises, from, own) => {
      const reported = promises.flat().filter(({ slot }) => slot >= from);
      const end = reported.reduce((most, { slot }) => Math.max(most, slot + 1), from);
      const values = Array.from({ length: end - from }, (): Value<string> => ({ kind: "no-op" }));
      for (const { slot } of reported)
        values[slot - from] = highest(reported.filter((other) => other.slot === slot))!;
      return values.concat(ownSlots(own));
    },
  },
  "gives no-ops an empty list of commands": {
    valuesToPropose: (promises, from, own) =>
      reference
        .valuesToPropose(promises, from, own)
        .map((value) => (value.kind === "no-op" ? { ...value, commands: [] } : value)),
  },
  "adds its node id and its promise to each report": {
    reports: (state, from) =>
      reference.reports(state, from).map((report) => ({ ...report, node: 1, promised: state.promised })),
  },
  "looks its log up slot by slot": {
    reports({ log }, from) {
      const found: SlotProposal<string>[] = [];
      for (let slot = from; slot < endOf(log); slot++) {
        const proposal = itemAt(log, slot);
        if (proposal) found.push({ slot, ballot: proposal.ballot, value: proposal.value });
      }
      return found;
    },
  },
  "reports everything twice": {
    reports: (state, from) => reference.reports(state, from).flatMap((report) => [report, report]),
  },
  "reports the highest ballots first": {
    reports: (state, from) =>
      reference.reports(state, from).toSorted((a, b) => (isAbove(a.ballot, b.ballot) ? -1 : 1)),
  },
});

const isBetter = (one: SlotProposal<string>, other: SlotProposal<string>): boolean =>
  one.slot === other.slot && isAbove(one.ballot, other.ballot);
