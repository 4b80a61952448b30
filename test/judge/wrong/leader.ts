import { isAbove, itemsFrom } from "../../../src/protocols/core/index.ts";
import type { SlotProposal, Value } from "../../../src/protocols/multi-paxos/index.ts";
import { reference } from "../../../src/judge/exercises/leader/mutants.ts";
import type { LeaderModule } from "../../../src/judge/exercises/leader/port.ts";
import type { WrongTry } from "./tries.ts";

const ownSlots = (own: Parameters<LeaderModule["valuesToPropose"]>[2]): readonly Value<string>[] =>
  own.map((command) => ({ kind: "commands", commands: [command] }));

type Reports = readonly SlotProposal<string>[];

/** A leader by the hints: what it takes of the reports for one slot, and what goes into a gap. */
const valuesToPropose =
  (
    pick: (reports: Reports) => Value<string> | undefined,
    gap: Value<string> | null,
  ): LeaderModule["valuesToPropose"] =>
  (promises, from, own) => {
    const all = promises.flat();
    const last = Math.max(from - 1, ...all.map(({ slot }) => slot));
    const values: Value<string>[] = [];
    for (let slot = from; slot <= last; slot++) {
      const value = pick(all.filter((report) => report.slot === slot)) ?? gap;
      if (value !== null) values.push(value);
    }
    return [...values, ...ownSlots(own)];
  };

const highest = (reports: Reports): Value<string> | undefined =>
  reports.toSorted((a, b) => (isAbove(a.ballot, b.ballot) ? -1 : 1))[0]?.value;

const noOp: Value<string> = { kind: "no-op" };

export const tries: readonly WrongTry<LeaderModule>[] = [
  {
    name: "takes the first report of each slot",
    module: { ...reference, valuesToPropose: valuesToPropose((reports) => reports[0]?.value, noOp) },
    causes: ["proposes the value with the highest reported ballot"],
  },
  {
    name: "leaves out the gaps",
    module: { ...reference, valuesToPropose: valuesToPropose(highest, null) },
    causes: ["fills every gap with a no-op"],
  },
  {
    name: "adopts only what two report",
    module: {
      ...reference,
      valuesToPropose: valuesToPropose(
        (reports) => (reports.length > 1 ? highest(reports) : undefined),
        noOp,
      ),
    },
    causes: ["proposes the value with the highest reported ballot"],
  },
  {
    name: "reports what comes after the slot, and asks after its log",
    module: {
      ...reference,
      firstSlotToPrepare: ({ log }) => Math.max(0, ...itemsFrom(log, 0).map(({ index }) => index + 1)),
      reports: (state, from) => reference.reports(state, from + 1),
    },
    causes: [
      "asks from the first slot that it has not applied",
      "reports every accepted proposal from the requested slot on",
    ],
  },
  {
    name: "reports only what is not applied",
    module: {
      ...reference,
      reports: (state, from) => reference.reports(state, Math.max(from, state.replica.next)),
    },
    causes: ["reports every accepted proposal from the requested slot on"],
  },
];
