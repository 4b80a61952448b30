import { boolean } from "valibot";
import type { Random } from "../../../../protocols/core/index.ts";
import {
  bmcUnheardPayments,
  forgetful,
  type LogEntry,
} from "../../../scenarios/multi-paxos/unheard-payments.ts";
import { committee } from "../../../scenarios/wards.ts";
import { variationsOf, inPlaceOf, exerciseOfFunctions, type OldRun as Run } from "../../exercise.ts";
import { withRandomInputs } from "../../cases.ts";

export interface CompactionModule {
  readonly mayForget: (entry: LogEntry) => boolean;
}

export const reference: CompactionModule = {
  mayForget: ({ slot, snapshotBelow, needs }) =>
    slot < snapshotBelow && needs.every((first) => first === null || slot < first),
};

type MayForget = CompactionModule["mayForget"];

const isNeeded: MayForget = ({ slot, needs }) => needs.some((first) => first !== null && slot >= first);

/** Solutions that forget too much, and then those that forget too little. */
export const mutants = variationsOf<CompactionModule>(reference, {
  ...inPlaceOf("mayForget", {
    "still does what the stub does: it keeps only the slots that somebody waits for": ({ slot, needs }) =>
      !needs.includes(slot),
    "forgets everything at once": () => true,
    "forgets what is chosen": (entry) => entry.slot < entry.chosenBelow && !isNeeded(entry),
    "forgets what all others have got": (entry) => !isNeeded(entry),
    "forgets the first slot after the snapshot, too": (entry) =>
      entry.slot <= entry.snapshotBelow && !isNeeded(entry),
    "forgets slot 0 without a snapshot": (entry) =>
      (entry.slot === 0 || entry.slot < entry.snapshotBelow) && !isNeeded(entry),
    "forgets what others need": ({ slot, snapshotBelow }) => slot < snapshotBelow,
    "forgets what one of the others has got": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.some((first) => first === null || slot < first),
    "does not look at the wards after a silent one": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow &&
      [...needs, null].slice(0, [...needs, null].indexOf(null)).every((first) => slot < first!),
    "is content if more than half of the others have got it": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow &&
      2 * needs.filter((first) => first === null || slot < first).length > needs.length,
    "forgets the first slot that another ward needs": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.every((first) => first === null || slot <= first),
    "takes a ward that needs slot 0 for a silent one": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.every((first) => !first || slot < first),
    "never forgets anything": () => false,
    "waits for silent wards": ({ slot, snapshotBelow, needs }) =>
      slot < snapshotBelow && needs.every((first) => first !== null && slot < first),
    "keeps the last slot of the snapshot": (entry) =>
      entry.slot < entry.snapshotBelow - 1 && !isNeeded(entry),
  }),
});

export const exercise = exerciseOfFunctions<CompactionModule>("compaction", {
  harm: "an acknowledged payment can get lost",
  answers: { mayForget: boolean() },
  cases: [
    // What may be lost.
    {
      name: "keeps what is not known to be chosen",
      costs: "half",
      points: 2,
      hint: 1,
      why: "It may be chosen with this very vote. The next leader must hear of it in the ward's promise.",
      run: onEntries(false, [
        (random) => entry(random, { slot: "not known to be chosen", others: "have it" }),
        (random) => entry(random, { slot: "not known to be chosen", others: "are silent" }),
        () => ({ slot: 0, chosenBelow: 0, snapshotBelow: 0, needs: [1, null, 1, 1] }),
      ]),
    },
    {
      name: "keeps what is chosen, but not in its snapshot",
      costs: "half",
      points: 2,
      hint: 2,
      why: "After a restart, the ward has only its disk: the snapshot, and the entries after it. Without this entry, it cannot compute its state.",
      run: onEntries(false, [
        (random) => entry(random, { slot: "chosen", others: "have it" }),
        (random) => entry(random, { slot: "first after the snapshot", others: "have it" }),
        (random) => entry(random, { slot: "first after the snapshot", others: "are silent" }),
        () => ({ slot: 0, chosenBelow: 7, snapshotBelow: 0, needs: [7, 7, null, 7] }),
      ]),
    },
    {
      name: "loses no payment when the leader is cut off",
      points: 1,
      isRun: true,
      costs: "half",
      why: "The contractors were told “paid”. The promises are all that a new leader learns about the old one's work.",
      run(module) {
        const { paid, left } = bmcUnheardPayments.run({
          rules: forgetful((entry) => module.mayForget(entry)),
        }).summary;
        const ward = left.findIndex((crore) => crore !== 500 - 50 * paid);
        if (ward === -1) return null;
        return `${paid} contractors were told “paid”, 50 each. So ${500 - 50 * paid} of 500 should be left in the fund, but ${committee[ward]}'s ledger says ${left[ward]}.`;
      },
    },
    // What costs too much.
    {
      name: "keeps what another ward still needs",
      points: 1,
      hint: 3,
      why: "Nothing would be lost: the other ward could get the snapshot. But that is the whole state instead of a few entries.",
      run: onEntries(false, [
        (random) => entry(random, { slot: "in the snapshot", others: "need it" }),
        (random) => entry(random, { slot: "in the snapshot", others: "need it first" }),
        neededFrom([0, 90, 90, 90]),
        // A ward after a silent one counts, too.
        neededFrom([null, 0]),
        neededFrom([90, null, null, 1, null]),
      ]),
    },
    {
      name: "forgets what is in the snapshot and needed by nobody",
      points: 1,
      hint: 2,
      why: "The snapshot says at least as much as the entry. A ward that keeps both fills its disk.",
      run: onEntries(true, [
        (random) => entry(random, { slot: "in the snapshot", others: "have it" }),
        (random) => entry(random, { slot: "last in the snapshot", others: "have it" }),
        () => ({ slot: 0, chosenBelow: 3, snapshotBelow: 1, needs: [1, 3, 2, 3] }),
        // There may be no other ward, and nothing that is chosen and not in the snapshot.
        () => ({ slot: 4, chosenBelow: 9, snapshotBelow: 6, needs: [] }),
        () => ({ slot: 4, chosenBelow: 6, snapshotBelow: 6, needs: [6, 6] }),
        () => ({ slot: 2 ** 31 - 1, chosenBelow: 2 ** 31 + 3, snapshotBelow: 2 ** 31 + 1, needs: [2 ** 31] }),
      ]),
    },
    {
      name: "does not wait for a silent ward",
      points: 1,
      hint: 3,
      why: "It may be silent for ever, and then the log grows for ever. If the ward comes back, it gets the snapshot.",
      run: onEntries(true, [
        (random) => entry(random, { slot: "in the snapshot", others: "are silent" }),
        neededFrom([null, null, 90, null]),
        neededFrom([null, null]),
      ]),
    },
  ],
  mutants,
});

interface Wanted {
  readonly slot:
    | "in the snapshot"
    | "last in the snapshot"
    | "first after the snapshot"
    | "chosen"
    | "not known to be chosen";
  readonly others: "have it" | "need it" | "need it first" | "are silent";
}

function entry(random: Random, wanted: Wanted): LogEntry {
  const snapshotBelow = random.integer(10, 60);
  const chosenBelow = snapshotBelow + random.integer(5, 20);
  const slot = {
    "in the snapshot": () => random.integer(2, snapshotBelow - 1),
    "last in the snapshot": () => snapshotBelow - 1,
    "first after the snapshot": () => snapshotBelow,
    chosen: () => random.integer(snapshotBelow + 1, chosenBelow - 1),
    "not known to be chosen": () => chosenBelow + random.integer(0, 5),
  }[wanted.slot]();
  const up = (): number => slot + random.integer(1, 9);
  const one = {
    "have it": up,
    "need it": () => random.integer(1, slot - 1),
    "need it first": () => slot,
    "are silent": () => null,
  }[wanted.others];
  // The ward that matters stands at any place, and often at the last one of many.
  const others = Array.from({ length: random.pick([3, 5, 7]) }, up);
  return {
    slot,
    chosenBelow,
    snapshotBelow,
    needs: random.pick([
      [...others, one()],
      [one(), ...others],
    ]),
  };
}

/** An entry in the snapshot, where the other wards need these slots. */
function neededFrom(needs: LogEntry["needs"]): (random: Random) => LogEntry {
  return (random) => ({ ...entry(random, { slot: "in the snapshot", others: "have it" }), needs });
}

function onEntries(
  mayBeForgotten: boolean,
  draws: readonly ((random: Random) => LogEntry)[],
): Run<CompactionModule> {
  return withRandomInputs(draws, 8 * draws.length, (module, one) =>
    module.mayForget(one) === mayBeForgotten
      ? null
      : `${entryText(one)} The ward may ${mayBeForgotten ? "forget this entry, but keeps it" : "not forget this entry, but does"}.`,
  );
}

function entryText({ slot, chosenBelow, snapshotBelow, needs }: LogEntry): string {
  const snapshot =
    snapshotBelow === 0 ? "There is no snapshot" : `The snapshot contains the slots below ${snapshotBelow}`;
  const others =
    needs.length === 0
      ? "There are no other wards"
      : `The other wards need, from slot: ${needs.map((first) => first ?? "silent").join(", ")}`;
  return `An entry in slot ${slot}. ${snapshot}, and all slots below ${chosenBelow} are known to be chosen. ${others}.`;
}
