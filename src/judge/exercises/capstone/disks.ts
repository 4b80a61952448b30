/** A node's stable storage: the acceptor's view of one slot, and recovery after a crash. */
import * as fc from "fast-check";
import {
  isAbove,
  itemAt,
  itemsFrom,
  sameData,
  withItem,
  type Ballot,
} from "../../../protocols/core/index.ts";
import type { Disk, Memory } from "../../../protocols/joined-log/index.ts";
import type { Slot } from "../../../protocols/multi-paxos/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import {
  acceptedText,
  ballotAbove,
  proposalOf,
  slotLabels,
  sparseOf,
  valuePosition,
  valueText,
  voteFields,
  type SlotLabels,
  type Vote,
} from "../../core/slots.ts";
import type { Trial } from "../../core/trial.ts";
import { ballotOrNone, checkMemory, checkReplay, checkReuse } from "./harm.ts";
import { reference } from "./mutants.ts";
import type { CapstoneCalls } from "./port.ts";
import { range } from "../../core/labels.ts";

/** Ballots and values are positions in the {@link SlotLabels}. */
interface Input {
  readonly family: number;
  /** The slot of the first item in `slots`. Nothing is known about earlier ones. */
  readonly start: Slot;
  readonly slots: readonly { readonly vote: Vote | null; readonly chosen: number | "accepted" | null }[];
  readonly promised: number | null;
  /** Whether accepting a proposal also promises its ballot, which the acceptor's contract leaves open. */
  readonly acceptPromises: boolean;
  readonly highest: number | null;
  /** The slot of the request, counted from `start`. */
  readonly asked: number;
  /** The value that the request carries, or null for a prepare. */
  readonly value: number | null;
  /** How many positions the request's ballot is above the highest one that the acceptor has promised or accepted. */
  readonly raise: number;
}

const inputs: fc.Arbitrary<Input> = fc.record({
  family: fc.nat(3),
  start: fc.constantFrom(0, 0, 0, 0, 1, 14),
  slots: fc.array(
    fc.record({
      vote: fc.option(fc.record(voteFields), { freq: 4 }),
      chosen: fc.option(fc.oneof(fc.constant("accepted" as const), valuePosition), { freq: 3 }),
    }),
    { maxLength: 5, size: "max" },
  ),
  promised: fc.option(fc.nat(4), { freq: 4 }),
  acceptPromises: fc.constantFrom(true, true, true, false),
  highest: fc.option(fc.nat(4), { freq: 4 }),
  asked: fc.constantFrom(0, 0, 1, 1, 2, 3, 5),
  value: fc.option(valuePosition, { freq: 3 }),
  raise: fc.constantFrom(1, 0, 0, 2),
});

const blank: Input = {
  family: 0,
  start: 0,
  slots: [],
  promised: null,
  acceptPromises: true,
  highest: null,
  asked: 0,
  value: null,
  raise: 1,
};

const voted = (value: number, chosen: number | null) => ({ vote: { ballot: 1, value }, chosen });

const examples: readonly Input[] = [
  blank,
  { ...blank, highest: 0 },
  { ...blank, slots: [voted(0, 0)], value: 1 },
  // Pairs each accepted ballot with the next higher one, which appears in a prepare, in an accept of the same or another value,
  // and as the proposer's highest ballot.
  ...range(16).flatMap((n) => {
    const [family, ballot] = [Math.floor(n / 4), n % 4];
    const slots = [{ vote: { ballot, value: 0 }, chosen: null }];
    return [null, 0, 1].map((value) => ({ ...blank, family, slots, value, highest: ballot + (value ?? 0) }));
  }),
];

/** Long logs that cross the boundaries inside a sparse array, which has leaves of 16 slots and a third level from slot 256 on. */
const large: readonly Input[] = [
  { ...blank, slots: range(40).map((slot) => voted(slot % 7, slot % 7)), asked: 35, value: 1 },
  { ...blank, start: 270, slots: [voted(0, null)] },
  { ...blank, start: 2 ** 30 - 1, slots: [voted(0, null)], value: 1 },
  { ...blank, slots: range(270).map((slot) => ({ vote: null, chosen: slot % 2 === 0 ? 4 : 6 })) },
];

const highestSeen = ({ promised, slots }: Input): number =>
  Math.max(promised ?? -1, ...slots.map(({ vote }) => vote?.ballot ?? -1));

function diskOf(input: Input, labels: SlotLabels): Disk<string> {
  const { family, start, slots, promised, highest } = input;
  const ballotAt = (nth: number | null): Ballot | null => labels.ballots[family]![nth ?? -1] ?? null;
  return {
    promised: ballotAt(input.acceptPromises ? highestSeen(input) : promised),
    log: sparseOf(
      slots.map(({ vote }) => vote && proposalOf(labels, family, vote)),
      start,
    ),
    highest: ballotAt(highest),
    chosen: sparseOf(
      slots.map(
        ({ vote, chosen }) => labels.values[(chosen === "accepted" ? vote?.value : chosen) ?? -1] ?? null,
      ),
      start,
    ),
  };
}

/** How an acceptor's memory differs from the correct one, or null if it does not. */
function differenceOf(got: Memory<string>, wanted: Memory<string>): string | null {
  if (!sameData(got.promised, wanted.promised))
    return `the promise should be ${ballotOrNone(wanted.promised)}, but is ${ballotOrNone(got.promised)}`;
  const slot = [...itemsFrom(wanted.log), ...itemsFrom(got.log)].find(
    ({ index }) => !sameData(itemAt(got.log, index), itemAt(wanted.log, index)),
  )?.index;
  if (slot === undefined) return null;
  return `slot ${slot} of the log should hold ${acceptedText(itemAt(wanted.log, slot))}, but holds ${acceptedText(itemAt(got.log, slot))}`;
}

function checkView(module: CapstoneCalls, trial: Trial, memory: Memory<string>, slot: Slot): void {
  const got = module.acceptorAt(memory, slot);
  const wanted = reference.acceptorAt(memory, slot);
  trial.check("view", sameData(got, wanted), () => ({
    sentence: `The node's promise is ${ballotOrNone(wanted.promised)}, and in slot ${slot} it has accepted ${acceptedText(wanted.accepted)}. Its acceptor is told that the promise is ${ballotOrNone(got.promised)}, and that it has accepted ${acceptedText(got.accepted)}.`,
    expected: literal(wanted),
  }));
  const asMemory = ({ promised, accepted }: typeof got) => ({ promised, log: sparseOf([accepted], slot) });
  checkMemory(trial, asMemory(got), asMemory(wanted));
}

function checkUpdate(
  module: CapstoneCalls,
  trial: Trial,
  memory: Memory<string>,
  input: Input,
  labels: SlotLabels,
): void {
  const slot = input.start + input.asked;
  const before = itemAt(memory.log, slot);
  const position = Math.max(0, highestSeen(input) + input.raise);
  const ballot = labels.ballots[input.family]![position] ?? ballotAbove(labels, input.family);
  const promised = input.value === null || input.acceptPromises ? ballot : memory.promised;
  // A ballot has only one value in each slot.
  const isUnchanged = input.value === null || sameData(before?.ballot, ballot);
  const accepted = isUnchanged ? before : { ballot, value: labels.values[input.value]! };
  const got = module.withAcceptor(memory, slot, { promised, accepted });
  const wanted = { promised, log: accepted === null ? memory.log : withItem(memory.log, slot, accepted) };
  const difference = differenceOf(got, wanted);
  trial.check("update", difference === null, () => ({
    sentence: `In slot ${slot}, the acceptor has accepted ${acceptedText(accepted)}, and its promise is now ${ballotOrNone(promised)}. Afterwards ${difference}.`,
    expected: `the acceptor's promise, and the old log${isUnchanged ? "" : ` with the new proposal in slot ${slot}`}`,
  }));
  checkMemory(trial, got, wanted);
}

function checkRecovery(module: CapstoneCalls, trial: Trial, disk: Disk<string>): void {
  const got = module.recovered(disk);
  const { replay } = reference.recovered(disk);
  const difference = differenceOf(got, disk);
  trial.check("recovery", difference === null, () => ({
    sentence: `After a restart, ${difference}.`,
    expected: "`promised` and `log` as they are on the disk",
    why: "Other nodes rely on every promise and every accepted proposal of this acceptor, including those in slots that it knows to be chosen.",
  }));
  trial.check("recovery", disk.highest === null || !isAbove(disk.highest, got.highest), () => ({
    sentence: `The proposer's highest ballot on disk is ${ballotOrNone(disk.highest)}, but after a restart it is ${ballotOrNone(got.highest)}.`,
    expected: `\`highest\` is ${literal(disk.highest)}, or a higher ballot`,
    why: "A proposer that forgets a ballot may use it again, with another value.",
  }));
  const slot = range(replay.length + 1).find((one) => !sameData(got.replay[one], replay[one]));
  trial.check("recovery", slot === undefined, () => ({
    sentence: `The first slot that the disk does not list as chosen is ${replay.length}. For slot ${slot} the replica should replay ${valueText(replay[slot!])}, but it replays ${valueText(got.replay[slot!])}.`,
    expected: `\`replay\` is ${literal(replay)}`,
  }));
  checkMemory(trial, got, disk);
  checkReuse(trial, got.highest, disk);
  checkReplay(trial, got.replay, disk);
}

type Check = (
  module: CapstoneCalls,
  trial: Trial,
  disk: Disk<string>,
  input: Input,
  labels: SlotLabels,
) => void;

/** Each function has its own suite, so that one which throws does not block the checks of the others. */
const suiteOf = (check: Check) =>
  generated<CapstoneCalls, Input, SlotLabels>({
    labels: slotLabels,
    examples,
    inputs,
    count: 250,
    large,
    faults: { acceptorAt: "view", withAcceptor: "update", recovered: "recovery" },
    play(module, input, trial, labels) {
      trial.covers("agreement");
      check(module, trial, diskOf(input, labels), input, labels);
    },
  });

export const views = suiteOf((module, trial, { promised, log }, { start, asked }) =>
  checkView(module, trial, { promised, log }, start + asked),
);

export const updates = suiteOf((module, trial, { promised, log }, input, labels) =>
  checkUpdate(module, trial, { promised, log }, input, labels),
);

export const recoveries = suiteOf(checkRecovery);
