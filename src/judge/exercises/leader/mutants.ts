import { endOf, isAbove, itemsFrom, sameData, type Ballot } from "../../../protocols/core/index.ts";
import {
  noOp,
  defaultRules,
  type ClientCommand,
  type Slot,
  type SlotProposal,
  type Value,
} from "../../../protocols/multi-paxos/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";
import type { LeaderModule } from "./port.ts";

type Promises = readonly (readonly SlotProposal<string>[])[];

const { asksFrom: firstSlotToPrepare, reports } = defaultRules<string, string, string>();

export const reference: LeaderModule = {
  valuesToPropose: (promises, from, own) => [...adopted(promises, from, highest), ...ownSlots(own)],
  firstSlotToPrepare,
  reports,
};

/**
 * The proposals for slots with reports and for the gaps between them. `choose` picks among the reports of a
 * slot.
 */
function adopted(
  promises: Promises,
  from: Slot,
  choose: (reports: readonly SlotProposal<string>[]) => Value<string> | null,
): readonly Value<string>[] {
  const all = promises.flat();
  const end = Math.max(from, ...all.map(({ slot }) => slot + 1));
  return Array.from(
    { length: end - from },
    (_, nth) => choose(all.filter(({ slot }) => slot === from + nth)) ?? noOp,
  );
}

/** Condition P2c, for one slot. */
export const highest = (reports: Reports): Value<string> | null => highestBy(isAbove)(reports);

export const ownSlots = (own: readonly ClientCommand<string>[]): readonly Value<string>[] =>
  own.map((command) => ({ kind: "commands", commands: [command] }));

const slotsIn = (promises: Promises): ReadonlySet<number> => new Set(promises.flat().map(({ slot }) => slot));

type Own = readonly ClientCommand<string>[];

/** Builds a solution that applies `change` to the leader's own commands, and then picks the values correctly. */
export const serving = (change: (own: Own) => Own): Partial<LeaderModule> => ({
  valuesToPropose: (promises, from, own) => reference.valuesToPropose(promises, from, change(own)),
});

/** Builds a solution that applies `change` to the promises, and then picks the values correctly. */
export const reading = (change: (promises: Promises) => Promises): Partial<LeaderModule> => ({
  valuesToPropose: (promises, from, own) => reference.valuesToPropose(change(promises), from, own),
});

/** Builds a solution that applies `change` to the adopted values and no-ops, which precede the leader's own commands. */
export const adopting = (
  change: (values: readonly Value<string>[], isGap: (nth: number) => boolean) => readonly Value<string>[],
): Partial<LeaderModule> => ({
  valuesToPropose(promises, from, own) {
    const slots = slotsIn(promises);
    return [
      ...change(reference.valuesToPropose(promises, from, []), (nth) => !slots.has(from + nth)),
      ...ownSlots(own),
    ];
  },
});

/** Mistakes about the slots that a new leader fills, and about its own commands. */
export const planningWrongly = variationsOf(reference, {
  "ignores the promises": { valuesToPropose: (_promises, _from, own) => ownSlots(own) },
  "omits gaps, so that later values move to earlier slots": adopting((values, isGap) =>
    values.filter((_, nth) => !isGap(nth)),
  ),
  "puts its own commands into the gaps": {
    valuesToPropose: (promises, from, own) => {
      const slots = slotsIn(promises);
      const rest = [...ownSlots(own)];
      const reported = reference
        .valuesToPropose(promises, from, [])
        .map((value, nth) => (slots.has(from + nth) ? value : (rest.shift() ?? value)));
      return [...reported, ...rest];
    },
  },
  "stops at the first gap": adopting((values, isGap) => {
    const gap = values.findIndex((_, nth) => isGap(nth));
    return gap === -1 ? values : values.slice(0, gap);
  }),
  ...inPlaceOf("valuesToPropose", {
    "stops at the last slot of the longest promise": (promises, from, own) => {
      const longest = promises.reduce((one, other) => (other.length > one.length ? other : one));
      const end = Math.max(from, ...longest.map(({ slot }) => slot + 1));
      return [...reference.valuesToPropose(promises, from, []).slice(0, end - from), ...ownSlots(own)];
    },
    "puts its own commands before the reported values": (promises, from, own) => [
      ...ownSlots(own),
      ...reference.valuesToPropose(promises, from, []),
    ],
    "forgets its own commands after an election with reports": (promises, from, own) =>
      reference.valuesToPropose(promises, from, promises.flat().length > 0 ? [] : own),
    "also proposes in the slots before `from`": (promises, from, own) =>
      reference.valuesToPropose(promises, Math.min(from, ...slotsIn(promises)), own),
    "uses only the promise that contains the highest ballot": (promises, from, own) => {
      const top = highest(promises.flat());
      const chosen = promises.find((promise) => promise.some(({ value }) => value === top)) ?? [];
      return reference.valuesToPropose([chosen], from, own);
    },
  }),
  "gives the last reported slot to its own commands": adopting((values) => values.slice(0, -1)),
  "puts a no-op between the reported values and its own commands": adopting((values) => [...values, noOp]),
  "proposes all its own commands in one slot": {
    valuesToPropose: (promises, from, own) => [
      ...reference.valuesToPropose(promises, from, []),
      { kind: "commands", commands: own },
    ],
  },
  "proposes its own commands in reverse order": serving((own) => own.toReversed()),
  "begins with the first slot that anybody reports": {
    valuesToPropose: (promises, from, own) =>
      reference.valuesToPropose(promises, Math.max(from, Math.min(...slotsIn(promises))), own),
  },
  // The usual cause is `if (slot)`.
  "ignores reports for slot 0": reading((promises) =>
    promises.map((promise) => promise.filter(({ slot }) => slot !== 0)),
  ),
  "proposes each value once, and a no-op where it is reported again": adopting((values) =>
    values.map((value, nth) => (values.findIndex((other) => sameData(other, value)) === nth ? value : noOp)),
  ),
  "proposes only one command of each client": serving((own) =>
    own.filter(({ client }, nth) => own.findIndex((other) => other.client === client) === nth),
  ),
  "drops the commands of client 0": serving((own) => own.filter(({ client }) => client)),
  "drops a command that is the empty string": serving((own) => own.filter(({ command }) => command)),
  "reads only the first promise": reading((promises) => promises.slice(0, 1)),
});

type Reports = readonly SlotProposal<string>[];

/** Builds a solution that uses `choose` to pick each slot's value from the reports for that slot. */
export const choosing = (choose: (reports: Reports) => Value<string> | null): Partial<LeaderModule> => ({
  valuesToPropose: (promises, from, own) => [...adopted(promises, from, choose), ...ownSlots(own)],
});

export const highestBy = (isHigher: (a: Ballot, b: Ballot) => boolean) => (reports: Reports) =>
  reports.reduce<SlotProposal<string> | null>(
    (best, report) => (best === null || isHigher(report.ballot, best.ballot) ? report : best),
    null,
  )?.value ?? null;

const text = ({ round, node }: Ballot): string => `${round}.${node}`;

/** Mistakes in the choice among several reports for one slot. */
export const choosingWrongly = variationsOf(reference, {
  "puts a no-op into every reported slot": choosing(() => null),
  "adopts the first report of a slot": choosing((reports) => reports[0]?.value ?? null),
  "adopts the last report of a slot": choosing((reports) => reports.at(-1)?.value ?? null),
  "adopts the report with the lowest ballot": choosing(highestBy((a, b) => isAbove(b, a))),
  "compares ballots by their rounds alone": choosing(highestBy((a, b) => a.round > b.round)),
  "compares ballots as strings": choosing(highestBy((a, b) => text(a) > text(b))),
  "adopts the most frequently reported value": choosing((reports) => {
    const votes = (report: Reports[number]): number =>
      reports.filter(({ value }) => JSON.stringify(value) === JSON.stringify(report.value)).length;
    return reports.toSorted((a, b) => votes(b) - votes(a))[0]?.value ?? null;
  }),
  "ignores reported no-ops": choosing((reports) =>
    highest(reports.filter(({ value }) => value.kind !== "no-op")),
  ),
  "compares ballots by their nodes first": choosing(
    highestBy((a, b) => (a.node === b.node ? a.round > b.round : a.node > b.node)),
  ),
  "ignores reports from round 0": choosing((reports) =>
    highest(reports.filter(({ ballot }) => ballot.round)),
  ),
  "ignores reports with a ballot of node 0": choosing((reports) =>
    highest(reports.filter(({ ballot }) => ballot.node)),
  ),
  "adopts the first command of a batch only": choosing((reports) => {
    const value = highest(reports);
    return value?.kind === "commands" ? { ...value, commands: value.commands.slice(0, 1) } : value;
  }),
  "adopts a value only if all reports agree on it": choosing((reports) => {
    const texts = new Set(reports.map(({ value }) => JSON.stringify(value)));
    return texts.size === 1 ? reports[0]!.value : null;
  }),
});

/** Mistakes in phase 1: the slots that a candidate asks about, and the reports. */
export const askingWrongly = variationsOf(reference, {
  "treats the proposals in its own log as chosen": {
    firstSlotToPrepare: ({ log, replica }) => Math.max(replica.next, endOf(log)),
  },
  "asks from one slot after the first unapplied one": {
    firstSlotToPrepare: ({ replica }) => replica.next + 1,
  },
  ...inPlaceOf("reports", {
    "reports nothing": () => [],
    "reports its last slot only": (state, from) => reference.reports(state, from).slice(-1),
    "reports its first slot only": (state, from) => reference.reports(state, from).slice(0, 1),
    "omits slot `from` from its report": (state, from) => reference.reports(state, from + 1),
    "reports the promised ballot instead of the accepted one": (state, from) =>
      reference
        .reports(state, from)
        .map((report) => ({ ...report, ballot: state.promised ?? { round: 99, node: 0 } })),
  }),
  "asks from the last slot that it has applied": {
    firstSlotToPrepare: ({ replica }) => Math.max(0, replica.next - 1),
  },
  "asks from the start of its log": { firstSlotToPrepare: ({ logStart }) => logStart },
  ...inPlaceOf("reports", {
    "does not report applied slots": (state, from) =>
      reference.reports(state, Math.max(from, state.replica.next)),
    "reports up to the first gap in its log": (state, from) => {
      const all = reference.reports(state, from);
      const gap = all.findIndex(({ slot }, nth) => slot !== all[0]!.slot + nth);
      return gap < 0 ? all : all.slice(0, gap);
    },
  }),
  "asks from the first unapplied slot in which it has accepted something": {
    firstSlotToPrepare: ({ log, replica }) => itemsFrom(log, replica.next)[0]?.index ?? replica.next,
  },
  "does not report no-ops": {
    reports: (state, from) => reference.reports(state, from).filter(({ value }) => value.kind !== "no-op"),
  },
});
