/** Phase 1 for all slots at once: what a candidate asks about, and what an acceptor reports. */
import * as fc from "fast-check";
import { itemAt, itemsFrom, sameData } from "../../../protocols/core/index.ts";
import type { Proposal, Slot, SlotProposal } from "../../../protocols/multi-paxos/index.ts";
import { generated } from "../../core/generated.ts";
import { campaigning, leading } from "../../core/node-roles.ts";
import {
  acceptedText,
  ballotAbove,
  batchOf,
  proposalOf,
  rivalries,
  slotLabels,
  sparseOf,
  valueText,
  voteFields,
  type SlotLabels,
  type Vote,
} from "../../core/slots.ts";
import type { Trial } from "../../core/trial.ts";
import { freshNode } from "./model.ts";
import type { LeaderModule, TextLogNode } from "./port.ts";
import { range } from "../../core/labels.ts";

interface Input {
  readonly family: number;
  readonly logStart: Slot;
  readonly applied: readonly (Vote | null)[];
  /** How many of the applied slots the snapshot covers, although they are still in the log. */
  readonly covered: number;
  /** The slots after the applied ones. */
  readonly later: readonly (Vote | null)[];
  /** The first slot that a candidate asks about, counted from `logStart`. */
  readonly asked: number;
  /** Whether the node's promise is above its family of ballots, or is the highest ballot in its log. */
  readonly hasNewPromise: boolean;
  readonly role: "following" | "campaigning" | "leading";
}

const vote = fc.record(voteFields);

const inputs: fc.Arbitrary<Input> = fc.record({
  family: fc.nat(3),
  logStart: fc.constantFrom(0, 0, 8, 14, 254),
  applied: fc.array(fc.option(vote, { freq: 8 }), { maxLength: 3, size: "max" }),
  covered: fc.nat(3),
  later: fc.array(fc.option(vote, { freq: 3 }), { maxLength: 4, size: "max" }),
  asked: fc.constantFrom(0, 0, 1, 2, 3, 5, 8, -1, -8),
  hasNewPromise: fc.boolean(),
  role: fc.constantFrom("following", "campaigning", "leading"),
});

const empty: Input = {
  family: 0,
  logStart: 0,
  applied: [],
  covered: 0,
  later: [],
  asked: 0,
  hasNewPromise: true,
  role: "following",
};

const large: readonly Input[] = [
  { ...empty, later: range(70).map((slot) => ({ ballot: slot % 5, value: slot % 7 })) },
  { ...empty, later: [...range(300).map(() => null), { ballot: 0, value: 0 }] },
  // The log crosses the limit of 16 bits.
  { ...empty, logStart: 65_535, applied: [{ ballot: 0, value: 0 }], later: [{ ballot: 1, value: 1 }] },
];

function nodeOf(input: Input, labels: SlotLabels): TextLogNode {
  const { family, logStart, applied, later } = input;
  const votes = [...applied, ...later];
  const next = logStart + applied.length;
  const highest = labels.ballots[family]![Math.max(...votes.map((one) => one?.ballot ?? -1))] ?? null;
  const ballot = input.hasNewPromise || highest === null ? ballotAbove(labels, family) : highest;
  // What others have reported to this node is not something that it has accepted.
  const reported = sparseOf([proposalOf(labels, family, { ballot: 0, value: 1 })], next + 1);
  const inFlight = later.map((one) => ({ value: labels.values[one?.value ?? 4]!, acceptors: [] }));
  const roles = {
    following: freshNode.role,
    campaigning: campaigning(ballot.node, { ballot, reported }),
    leading: leading(ballot.node, { ballot, reported, inFlight, sentBefore: next + later.length }),
  };
  return {
    ...freshNode,
    promised: input.role === "following" && !input.hasNewPromise ? highest : ballot,
    role: roles[input.role],
    log: sparseOf(
      votes.map((one) => one && proposalOf(labels, family, one)),
      logStart,
    ),
    logStart,
    replica: { ...freshNode.replica, next },
    snapshot: { ...freshNode.snapshot, next: Math.min(next, logStart + input.covered) },
  };
}

function logText({ log, replica }: TextLogNode): string {
  const slots = itemsFrom(log).map(({ index }) => index);
  const listed = slots.length > 8 ? `${slots[0]} to ${slots.at(-1)}` : slots.join(", ");
  const accepted = slots.length === 0 ? "is empty" : `has ${slots.length === 1 ? "slot" : "slots"} ${listed}`;
  return `The node's log ${accepted}, and its first unapplied slot is ${replica.next}.`;
}

/**
 * Checks agreement in a run where `chosen` is already chosen in its slot, and a new leader then passes these promises to the
 * solution's `valuesToPropose`.
 */
function takeOver(
  module: LeaderModule,
  trial: Trial,
  chosen: SlotProposal<string>,
  promises: () => readonly (readonly SlotProposal<string>[])[],
  cause: string,
): void {
  trial.probe(() => {
    trial.note(
      () => `A majority accepts ${acceptedText(chosen)} in slot ${chosen.slot}, and a new leader is elected.`,
    );
    const [proposed] = module.valuesToPropose(promises(), chosen.slot, [
      { client: 8, sequence: 0, command: "new" },
    ]);
    trial.invariant("agreement", proposed === undefined || sameData(proposed, chosen.value), () => ({
      sentence: `In slot ${chosen.slot}, ${acceptedText(chosen)} is chosen. ${cause} The new leader proposes ${valueText(proposed)} there, its quorum accepts, and a second value is chosen.`,
      expected: `${valueText(chosen.value)} at index 0`,
    }));
  });
}

function checkAsking(module: LeaderModule, trial: Trial, state: TextLogNode): void {
  const { next } = state.replica;
  const asked = trial.probe(() => {
    const got = module.firstSlotToPrepare(state);
    trial.check("asks", got === next, () => ({
      sentence: `${logText(state)} It should ask from slot ${next}, but asks from slot ${got}.`,
      expected: String(next),
      ...(got < next && {
        why: "An applied slot is chosen, and this node knows its value. Asking about it again is safe, but makes every promise longer.",
      }),
    }));
    return got;
  });
  if (asked <= next) return;
  // The other acceptors have chosen a value at a ballot that this node has missed.
  const value = batchOf({ client: 7, sequence: 0, command: "missed" });
  const ballot = { round: (state.promised?.round ?? 0) + 1, node: 1 };
  const other = { ...freshNode, promised: ballot, log: sparseOf([{ ballot, value }], next) };
  const promises = () => {
    const from = module.firstSlotToPrepare(state);
    return [module.reports(state, next), module.reports(other, from)];
  };
  const cause = `The candidate has missed this, and asks only from slot ${asked}.`;
  takeOver(module, trial, { slot: next, ballot, value }, promises, cause);
}

function checkReports(module: LeaderModule, trial: Trial, state: TextLogNode, from: Slot): void {
  const due = (slot: Slot): Proposal<string> | null => (slot < from ? null : itemAt(state.log, slot));
  const got = trial.probe(() => module.reports(state, from));
  const wrong = got.find(({ slot, ballot, value }) => !sameData({ ballot, value }, due(slot)));
  const missing = itemsFrom(state.log, from).find(({ index }) => !got.some(({ slot }) => slot === index));
  const slot = missing?.index ?? wrong?.slot;
  if (slot === undefined) return trial.covers("reports");
  const reported = missing === undefined ? wrong : null;
  trial.probe(() => {
    module.reports(state, from);
    trial.check("reports", false, () => ({
      sentence: `${logText(state)} It is asked from slot ${from}. For slot ${slot} it should report ${acceptedText(due(slot))}, but it reports ${acceptedText(reported)}.`,
      expected: `the slot, ballot and value of each log entry from slot ${from} on, in any order`,
      ...(slot < from && {
        why: "The candidate already knows the earlier slots, so reporting them only makes the promise longer.",
      }),
    }));
  });
  if (slot < from) return;
  for (const { rival, chosen } of rivalries(due(slot), reported ? [reported.ballot] : [])) {
    // An applied entry is itself the chosen one.
    if (chosen === rival && slot < state.replica.next) continue;
    const promises = () => [module.reports(state, from), [{ slot, ...rival }]];
    const cause = `Your acceptor has accepted ${acceptedText(due(slot))} there, but reports ${acceptedText(reported)}.`;
    takeOver(module, trial, { slot, ...chosen }, promises, cause);
  }
}

const suiteOf = (check: (module: LeaderModule, trial: Trial, state: TextLogNode, from: Slot) => void) =>
  generated<LeaderModule, Input, SlotLabels>({
    labels: slotLabels,
    examples: [empty],
    inputs,
    count: 220,
    large,
    faults: { firstSlotToPrepare: "asks", reports: "reports", valuesToPropose: "agreement" },
    play(module, input, trial, labels) {
      trial.covers("agreement");
      check(module, trial, nodeOf(input, labels), Math.max(0, input.logStart + input.asked));
    },
  });

export const asking = suiteOf(checkAsking);

export const reporting = suiteOf(checkReports);
