/**
 * Phase 2a of a new leader (*Paxos Made Simple*, section 3). It proposes a list of values in consecutive slots, and
 * exactly one list is correct.
 */
import { sameData } from "../../../protocols/core/index.ts";
import type { Slot } from "../../../protocols/multi-paxos/index.ts";
import { generated, plainCase } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { testSimplest } from "../../core/simplest.ts";
import { batchOf, slotLabels, valueText, type SlotLabels } from "../../core/slots.ts";
import { reference } from "./mutants.ts";
import type { LeaderModule } from "./port.ts";
import {
  firstDifference,
  checkAgreement,
  largeTakeovers,
  takeoverExamples,
  takeoverOf,
  takeovers,
  type Takeover,
  type TakeoverInput,
} from "./takeovers.ts";

/** Moves each report to another slot, and drops those that would come before slot 0. */
const renumbered = ({ promises, own }: Takeover, slotOf: (slot: Slot) => Slot): Takeover => ({
  promises: promises.map((promise) =>
    promise.map((report) => ({ ...report, slot: slotOf(report.slot) })).filter(({ slot }) => slot >= 0),
  ),
  from: 0,
  own,
});

/**
 * Finds the most advanced feature of a takeover, such as a gap in the reported slots. Returns the rule that this feature tests,
 * and simpler versions of the takeover without it (see `testSimplest`).
 */
function featureOf(takeover: Takeover): { rule: string; simpler: () => readonly Takeover[] } {
  const { promises, from, own } = takeover;
  const slots = [...new Set(promises.flat().map(({ slot }) => slot))].sort((a, b) => a - b);
  if (from > 0) return { rule: "from", simpler: () => [renumbered(takeover, (slot) => slot - from)] };
  if (slots.length === 0) return { rule: "own commands", simpler: () => [] };
  if (slots.at(-1)! >= slots.length)
    return { rule: "gaps", simpler: () => [renumbered(takeover, (slot) => slots.indexOf(slot))] };
  if (own.length > 0)
    return { rule: "own last", simpler: () => [{ ...takeover, own: [] }, renumbered(takeover, () => -1)] };
  if (slots.length === 1) return { rule: "highest", simpler: () => [] };
  const alone = (kept: Slot): Takeover => renumbered(takeover, (slot) => (slot === kept ? 0 : -1));
  return { rule: "each slot", simpler: () => slots.map(alone) };
}

export const proposing = generated<LeaderModule, TakeoverInput, SlotLabels>({
  labels: slotLabels,
  examples: takeoverExamples,
  inputs: takeovers,
  count: 400,
  large: largeTakeovers,
  faults: { valuesToPropose: "highest" },
  play(module, input, trial, labels) {
    const takeover = takeoverOf(input, labels);
    testSimplest(
      trial,
      takeover,
      (one) => featureOf(one).simpler(),
      (one, check) => {
        const got = module.valuesToPropose(one.promises, one.from, one.own);
        const wanted = reference.valuesToPropose(one.promises, one.from, one.own);
        return check(featureOf(one).rule, sameData(got, wanted), () => ({
          sentence: firstDifference(one, got, wanted),
          expected: literal(wanted),
        }));
      },
    );
    checkAgreement(trial, takeover, () =>
      module.valuesToPropose(takeover.promises, takeover.from, takeover.own),
    );
  },
});

/** It asks about the middle one of three slots, so that a slip at either end of the log passes. */
export const keepsReported = plainCase<LeaderModule>(["valuesToPropose"], (module, trial, random) => {
  const [from, ballot] = [random.integer(2, 6), { round: random.integer(2, 8), node: 1 }];
  const votes = [0, 1, 2].map((client) => ({
    slot: from + client,
    ballot,
    value: batchOf({ client, sequence: 1, command: `pay ${random.integer(10, 99)}` }),
  }));
  const [proposed, { slot, value }] = [module.valuesToPropose([votes, votes], from, [])[1], votes[1]!];
  trial.check("plain", sameData(proposed, value), () => ({
    sentence: `Both promises report ${valueText(value)} in slot ${slot}, and the leader proposes ${valueText(proposed)} there.`,
    expected: `${valueText(value)} at index 1`,
  }));
});
