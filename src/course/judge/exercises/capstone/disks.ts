/** A node's stable storage: the acceptor's view of one slot, and recovery after a crash. */
import * as fc from "fast-check";
import {
  formatBallot,
  isAbove,
  itemAt,
  itemsFrom,
  sameData,
  withItem,
  type Ballot,
} from "../../../../protocols/core/index.ts";
import type { Disk, Memory } from "../../../../protocols/joined-log/index.ts";
import type { Slot } from "../../../../protocols/multi-paxos/index.ts";
import { generated } from "../../generated.ts";
import { literal } from "../../literal.ts";
import {
  acceptedText,
  ballotAbove,
  proposalOf,
  slotLabels,
  sparseOf,
  valueText,
  voteFields,
  type SlotLabels,
  type Vote,
} from "../../slots.ts";
import type { Trial } from "../../trial.ts";
import { ballotOrNone, checkMemory, checkReplay, checkReuse } from "./harm.ts";
import { reference } from "./mutants.ts";
import type { CapstoneCalls } from "./port.ts";
import { range } from "../../labels.ts";

/** Ballots and values are positions in the {@link SlotLabels}. */
interface Input {
  readonly family: number;
  /** The slot of the first item in `slots`. Nothing is known about earlier ones. */
  readonly start: Slot;
  readonly slots: readonly { readonly vote: Vote | null; readonly chosen: number | null }[];
  /** The promise is the highest of this ballot and the accepted ones. */
  readonly promised: number | null;
  readonly highest: number | null;
  /** The slot of the request, counted from `start`. */
  readonly asked: number;
  /** The value that the request carries, or null for a prepare. */
  readonly value: number | null;
  /** Whether the request has a new ballot, or the promised one. */
  readonly isNewBallot: boolean;
}

const inputs: fc.Arbitrary<Input> = fc.record({
  family: fc.nat(3),
  start: fc.constantFrom(0, 0, 0, 0, 1, 14),
  slots: fc.array(
    fc.record({
      vote: fc.option(fc.record(voteFields), { freq: 4 }),
      chosen: fc.option(fc.nat(6), { freq: 3 }),
    }),
    { maxLength: 4, size: "max" },
  ),
  promised: fc.option(fc.nat(4), { freq: 4 }),
  highest: fc.option(fc.nat(4), { freq: 4 }),
  asked: fc.constantFrom(0, 0, 1, 1, 2, 3, 5),
  value: fc.option(fc.nat(6), { freq: 3 }),
  isNewBallot: fc.boolean(),
});

const blank: Input = {
  family: 0,
  start: 0,
  slots: [],
  promised: null,
  highest: null,
  asked: 0,
  value: null,
  isNewBallot: true,
};

const voted = (value: number, chosen: number | null) => ({ vote: { ballot: 1, value }, chosen });

const examples: readonly Input[] = [
  blank,
  { ...blank, highest: 0 },
  { ...blank, slots: [voted(0, null)], value: 0 },
  { ...blank, slots: [voted(0, 0)], value: 1 },
];

/** A sparse array has leaves of 16 slots, and a third level from slot 256 on. */
const large: readonly Input[] = [
  { ...blank, slots: range(40).map((slot) => voted(slot % 7, slot % 7)), asked: 35, value: 1 },
  { ...blank, start: 270, slots: [voted(0, null)] },
  { ...blank, slots: range(270).map((slot) => ({ vote: null, chosen: slot % 2 === 0 ? 4 : 6 })) },
];

function diskOf({ family, start, slots, promised, highest }: Input, labels: SlotLabels): Disk<string> {
  const ballotAt = (nth: number | null): Ballot | null => labels.ballots[family]![nth ?? -1] ?? null;
  return {
    promised: ballotAt(Math.max(promised ?? -1, ...slots.map(({ vote }) => vote?.ballot ?? -1))),
    log: sparseOf(
      slots.map(({ vote }) => vote && proposalOf(labels, family, vote)),
      start,
    ),
    highest: ballotAt(highest),
    chosen: sparseOf(
      slots.map(({ chosen }) => (chosen === null ? null : labels.values[chosen]!)),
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
  const promised = (input.isNewBallot ? null : memory.promised) ?? ballotAbove(labels, input.family);
  // A ballot has only one value in each slot.
  const isUnchanged = input.value === null || sameData(before?.ballot, promised);
  const accepted = isUnchanged ? before : { ballot: promised, value: labels.values[input.value]! };
  const got = module.withAcceptor(memory, slot, { promised, accepted });
  const wanted = { promised, log: accepted === null ? memory.log : withItem(memory.log, slot, accepted) };
  const difference = differenceOf(got, wanted);
  trial.check("update", difference === null, () => ({
    sentence: `In slot ${slot}, the acceptor ${isUnchanged ? `promises ballot ${formatBallot(promised)}` : `accepts ${acceptedText(accepted)}`}. Afterwards ${difference}.`,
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
    count: 150,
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
