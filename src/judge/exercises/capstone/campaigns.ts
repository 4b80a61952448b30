/** `proposals`: what a candidate proposes once a quorum has promised its ballot. */
import * as fc from "fast-check";
import { sameData } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { slotLabels, valuePosition, valueText, type SlotLabels } from "../../core/slots.ts";
import { reference as leader } from "../leader/mutants.ts";
import {
  firstDifference,
  checkAgreement,
  highestIn,
  largeTakeovers,
  lastReported,
  takeoverExamples,
  takeoverOf,
  takeovers,
  type TakeoverInput,
} from "../leader/takeovers.ts";
import type { CapstoneCalls } from "./port.ts";

/** A takeover, and the position of the value that the proposer picks if no promise reports the first slot. */
type Input = readonly [takeover: TakeoverInput, free: number];

const leaderSource = `const correctLeader: Parameters<typeof proposals>[3] = (promises, from, own) => {
  const reports = promises.flat().sort((a, b) => core.compareBallots(b.ballot, a.ballot));
  const length = Math.max(from, ...reports.map(({ slot }) => slot + 1)) - from;
  const adopted = Array.from({ length }, (_, i) => reports.find(({ slot }) => slot === from + i)?.value ?? { kind: "no-op" as const });
  return [...adopted, ...own.map((command) => ({ kind: "commands" as const, commands: [command] }))];
};`;

/**
 * Adapts an example of the leader exercise by moving its reports up one slot, because here the proposer picks the first slot's
 * value.
 */
const fromSecondSlot = (one: TakeoverInput): Input => [{ ...one, slots: [[], ...one.slots] }, 4];

export const campaigns = generated<CapstoneCalls, Input, SlotLabels>({
  labels: slotLabels,
  examples: takeoverExamples.map(fromSecondSlot),
  inputs: fc.tuple(takeovers, valuePosition),
  count: 250,
  large: largeTakeovers.map(fromSecondSlot),
  faults: { proposals: "proposals" },
  play(module, [input, free], trial, labels) {
    const takeover = takeoverOf({ ...input, early: 0 }, labels);
    const { promises, from, own } = takeover;
    const first = highestIn(takeover, from)?.value ?? labels.values[free]!;
    const ids = input.order === "ascending" ? [0, 1, 2, 3, 4, 5, 6, 9, 10] : [10, 2, 0, 9, 1, 3, 4, 5, 6];
    const campaign = {
      slot: from,
      promises: promises.map((accepted, nth) => ({ node: ids[nth]!, accepted })),
    };
    const propose = () => module.proposals(campaign, first, own);
    const wanted = [first, ...leader.valuesToPropose(promises, from + 1, own)];
    trial.define(leaderSource);
    trial.probe(() => {
      const got = propose();
      trial.check("proposals", sameData(got, wanted), () => ({
        sentence: sameData(got[0], first)
          ? firstDifference(takeover, got, wanted, Math.max(from, lastReported(takeover)))
          : `The proposer has picked ${valueText(first)} for slot ${from}, but the list begins with ${valueText(got[0])}.`,
        expected: literal(wanted),
      }));
    });
    checkAgreement(trial, takeover, propose);
  },
});
