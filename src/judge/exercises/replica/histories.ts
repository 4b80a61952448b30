/** Histories of one replica: chosen slots arrive in any order and more than once, between the requests of clients. */
import * as fc from "fast-check";
import { commandsIn, type ClientCommand, type Slot } from "../../../protocols/multi-paxos/index.ts";
import { generated } from "../../core/generated.ts";
import type { Trial } from "../../core/trial.ts";
import { Clients } from "./clients.ts";
import {
  commandOf,
  differenceOf,
  entryFields,
  familyPosition,
  labels,
  Log,
  replicaText,
  slotOf,
  type Entry,
  type Family,
  type Labels,
} from "./logs.ts";
import { serviceSources, type OwnStep, type ReplicaCalls } from "./port.ts";
import { range } from "../../core/labels.ts";

/** Times are relative to the slot's number, so that shrinking can remove a slot together with its events. */
interface History {
  readonly family: number;
  readonly slots: readonly {
    readonly entries: readonly (Entry & { readonly requests: readonly Request[] })[] | null;
    readonly arrivals: readonly number[];
  }[];
}

interface Request {
  readonly at: number;
  /**
   * Added to the sequence number: 0 requests the command itself, and -1 or 1 the client's previous or next command, which the log
   * may never contain.
   */
  readonly shift: number;
}

const request = fc.record({
  at: fc.constantFrom(-0.5, -0.5, -9, -1.5, 0.25, 1.25, 2.25, 20),
  shift: fc.constantFrom(0, 0, 0, 0, -1, 1),
});

const arrivalTimes = fc.constantFrom(0, 0, 0, 1.5, 2.6, 9, -2.4);

const historiesOf = (clients: number): fc.Arbitrary<History> =>
  fc.record({
    family: familyPosition,
    slots: fc.array(
      fc.record({
        entries: slotOf(
          fc.record({
            ...entryFields,
            client: fc.nat(clients - 1),
            requests: fc.array(request, { maxLength: clients === 1 ? 3 : 2, size: "max" }),
          }),
        ),
        arrivals: fc.oneof(
          fc.tuple(arrivalTimes),
          fc.array(arrivalTimes, { minLength: 1, maxLength: 3, size: "max" }),
        ),
      }),
      { maxLength: clients === 1 ? 3 : 5, size: "max" },
    ),
  });

/** With fewer clients, the requests of each one interact more. */
const inputs = fc.oneof(historiesOf(1), historiesOf(2), historiesOf(3));

const entry = (client: number, step: number, ...times: readonly number[]) => ({
  client,
  step,
  requests: times.map((at) => ({ at, shift: 0 })),
});

/**
 * Every history of four events about two commands that have the same client and equal contents. Each event is a request for one
 * of the commands, or the arrival of its slot.
 */
const shortHistories: readonly History[] = range(4 ** 4).map((code) => {
  const timesOf = (event: number): readonly number[] =>
    range(4).filter((at) => (code >> (2 * at)) % 4 === event);
  return {
    family: 4,
    slots: [0, 1].map((slot) => ({
      entries: [entry(0, 1, ...timesOf(2 + slot).map((at) => at - slot))],
      arrivals: timesOf(slot).map((at) => at - slot),
    })),
  };
});

const inOrder = (family: number, ...entries: readonly ReturnType<typeof entry>[]): History => ({
  family,
  slots: entries.map((one) => ({ entries: [one], arrivals: [0] })),
});

const large: readonly History[] = [
  ...shortHistories,
  // A command is requested before and after its slot, is chosen again, and is requested once more after its successor.
  ...range(4).map((family) => inOrder(family, entry(0, 1, -0.5, 0.25, 20), entry(0, 0), entry(0, 1, -0.5))),
  // Each falsy result is sent, and sent again.
  inOrder(3, ...range(7).map(() => entry(0, 1, -0.5, 0.25))),
  // A client gives up on a command that is never chosen.
  {
    family: 0,
    slots: [{ entries: [{ client: 0, step: 2, requests: [{ at: -1, shift: -1 }] }], arrivals: [0] }],
  },
  // Slot 0 arrives last, and releases many slots and many clients at once.
  {
    family: 3,
    slots: range(20).map((slot) => ({
      entries: [entry(slot % 3, 1, ...(slot > 16 ? [-30] : []))],
      arrivals: [slot === 0 ? 99 : 0],
    })),
  },
  { family: 3, slots: [{ entries: range(18).map((client) => entry(client, 1, -1)), arrivals: [0] }] },
  // The last slot arrives first, far ahead of the others.
  {
    family: 0,
    slots: range(131).map((slot) =>
      slot < 130 ? { entries: null, arrivals: [0] } : { entries: [entry(0, 1)], arrivals: [-999] },
    ),
  },
  // The gap before such a slot never closes, so it must not be taken for slot 0.
  ...[1_000, 1_024].map((last) => ({
    family: 0,
    slots: range(last + 1).map((slot) =>
      slot < last
        ? { entries: null, arrivals: slot === 0 ? [0] : [] }
        : { entries: [entry(0, 1)], arrivals: [-9_999] },
    ),
  })),
  // A client's sequence number overflows 32 bits, after its previous command is executed or while that one is still waiting.
  ...[-0.5, -1.25].map((at) => inOrder(1, entry(2, 1, -0.5), entry(2, 1, at))),
];

type Event = { readonly at: number } & ({ readonly slot: Slot } | { readonly request: ClientCommand });

function eventsOf({ slots }: History, log: Log, family: Family): readonly Event[] {
  const events = slots.flatMap(({ entries, arrivals }, slot): readonly Event[] => [
    ...arrivals.map((at) => ({ at: slot + at, slot })),
    ...(entries ?? []).flatMap(({ client, requests }, nth) => {
      const { sequence } = commandsIn(log.values[slot]!)[nth]!;
      return requests.map(({ at, shift }) => ({
        at: slot + at,
        request: commandOf(family, client, Math.max(0, sequence + shift)),
      }));
    }),
  ]);
  return events.toSorted((a, b) => a.at - b.at);
}

/** Whether the solution's `execute` is correct on this log. If it is not, the checks of `execute` report that. */
function executesCorrectly(module: ReplicaCalls, log: Log, { service }: Family): boolean {
  let { replica } = module.initial(service);
  return log.values.every((value, slot) => {
    ({ replica } = module.execute(replica, value, service));
    return differenceOf(replica, log.before(slot + 1)) === null;
  });
}

function play(module: ReplicaCalls, history: History, trial: Trial, families: Labels): void {
  const family = families[history.family]!;
  const log = new Log(
    history.slots.map(({ entries }) => entries),
    family,
  );
  const clients = new Clients(trial);
  const arrived = new Set<Slot>();
  let next = 0;

  function keepsContract(event: Event, { state, answers }: OwnStep): boolean {
    const before = next;
    const isRepeat = "slot" in event && arrived.has(event.slot);
    if ("slot" in event) arrived.add(event.slot);
    while (arrived.has(next)) next++;
    const wanted = log.before(next);
    const difference = differenceOf(state.replica, wanted);
    if (difference !== null && !trial.probe(() => executesCorrectly(module, log, family))) return false;
    const rule = "request" in event ? "repeats" : isRepeat ? "duplicates" : "order";
    if (difference !== null || rule !== "repeats") {
      const holds = trial.check(rule, difference === null, () => ({
        sentence: `${"slot" in event ? `Slot ${event.slot} arrives${isRepeat ? " again" : ""}` : "A request arrives"}, and the first slot that is still missing is ${next}. In \`state.replica\`, ${difference}.`,
        expected: replicaText(wanted),
      }));
      if (!holds) return false;
    }
    return "request" in event
      ? clients.afterRequest(event.request, wanted, answers)
      : clients.afterSlots(log.executions.slice(before, next), wanted, answers);
  }

  trial.define(serviceSources[family.service]);
  trial.omit("tenures");
  let state = module.initial(family.service);
  let isCorrect = true;
  // After the first violation of the contract, the history continues in search of a safety violation.
  for (const event of eventsOf(history, log, family)) {
    const step =
      "slot" in event
        ? module.onChosen(state, event.slot, log.values[event.slot]!, family.service)
        : module.onAsked(state, event.request);
    ({ state } = step);
    isCorrect &&= keepsContract(event, step);
    if (!log.checkSafety(trial, state.replica, step.answers)) return;
  }
}

export const histories = generated<ReplicaCalls, History, Labels>({
  labels,
  inputs,
  count: 170,
  large,
  faults: { initial: "order", execute: "order", onChosen: "order", onAsked: "answers" },
  play,
});
