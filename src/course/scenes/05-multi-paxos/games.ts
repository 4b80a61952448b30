import { originOf } from "../../../engine/sim/index.ts";
import { show } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { itemAt, milliseconds, type Property } from "../../../protocols/core/index.ts";
import { noOp } from "../../../protocols/multi-paxos/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import type { WardLog, WardRules } from "../../scenarios/index.ts";
import { electionTime, healedAt, ledger, paydayRun } from "./payday.ts";

/** No node has learned slot 4, so replacing its value would contradict nothing that a replica has applied. */
const keepsSlot4: Property<WardLog, boolean> = {
  name: "a chosen value is never replaced",
  initial: false,
  observe: (isLost, _node, event) =>
    isLost ||
    (event.kind === "decide" &&
      event.decision.kind === "applied" &&
      event.decision.slot === 4 &&
      event.decision.value.kind !== "commands"),
  violation: (isLost) => (isLost ? "Slot 4 has lost its chosen value." : null),
};

/** Starts the game in which you take over as leader. */
export function takeoverGame(): void {
  const payday = paydayRun();
  const origin = originOf(payday.trace)!;
  const electedAt = electionTime(payday);
  const election = simulate<WardLog>({
    ...origin.setup!,
    properties: [...origin.properties, keepsSlot4],
    untilTime: electedAt + milliseconds(45),
  });
  const [dropIt, waitForIt] = [
    "A no-op: one vote is not a majority",
    "Nothing until Bandra says what it knows",
  ];
  show(
    player(election, {
      title: "One vote in slot 4",
      you: "Dadar",
      from: electedAt,
      picture: "sheet",
      slots: { from: 4, to: 4 },
      goal: "You are Dadar, the new leader. Get slot 4 applied, without losing a payment that may have been chosen.",
      success: "The payment of 150 is chosen again, and you apply it.",
      keyMoment: {
        step: "Kurla receives the prepare",
        label: "Kurla reports “pay 150”",
        text: "Bandra and Andheri had voted for this payment too, but Kurla's report was your only sign of it.",
      },
      ask: [
        {
          on: { kind: "promise" },
          nth: 2,
          question:
            "Of your three acceptors, only Kurla has voted in slot 4. What do you propose there? (A no-op is a command that does nothing.)",
          right: "Pay 150: it may be chosen already",
          rule: "in each slot, a new leader proposes the value of the highest-numbered report.",
          choices: {
            [dropIt]: ledger({
              adopts: (reported, slot) => (slot === 4 ? noOp : (itemAt(reported, slot)?.value ?? noOp)),
            }),
            [waitForIt]: ledger({
              adopts: (reported, slot) => (slot === 4 ? null : (itemAt(reported, slot)?.value ?? noOp)),
            }),
          },
          outcomes: {
            [dropIt]:
              "Bandra, Kurla and Andheri had all accepted “pay 150”, so you have replaced a chosen value.",
            [waitForIt]:
              "That is safe, but Bandra may never answer, and no later payment can be applied until it does.",
          },
        },
      ],
    }),
  );
}

/** The bug of a follower that applies whatever it holds in a chosen slot. */
export const trustsOwnEntries: WardRules = {
  appliesNext: ({ log, replica: { next } }, _ballot, commitIndex) =>
    next < commitIndex && itemAt(log, next) !== null ? next : null,
};

/** Starts the game in which you are the old leader and have to catch up. */
export function catchUpGame(): void {
  const origin = originOf(paydayRun().trace)!;
  const healing = simulate<WardLog>({
    ...origin.setup!,
    properties: origin.properties,
    untilTime: healedAt + milliseconds(40),
  });
  show(
    player(healing, {
      title: "A heartbeat from the new leader",
      you: "Bandra",
      nodes: ["Bandra", "Dadar"],
      from: healedAt,
      picture: "sheet",
      slots: { to: 4 },
      goal: "You are Bandra, the old leader. Catch up, and end with the same ledger as everybody else.",
      success: "Dadar sends you slots 3 to 6, and you apply a no-op where you had “pay 60”.",
      keyMoment: {
        step: "Bandra receives the heartbeat",
        label: "Bandra hears from Dadar",
        text: "Dadar's quorum had never heard of “pay 60”, and had chosen a no-op in slot 3.",
      },
      ask: [
        {
          on: { kind: "heartbeat" },
          question:
            "Dadar says, “I lead ballot 2:3, and every slot below 7 is chosen.” You have applied slots 0 to 2, " +
            "and hold “pay 60” in slot 3, accepted at 1:0. What do you do?",
          right: "Ask Dadar what is in slot 3",
          rule: "a follower applies its own entry only if it accepted that entry at the announcing leader's ballot.",
          choices: { "Apply “pay 60”, since slot 3 is chosen": ledger(trustsOwnEntries) },
          outcomes: {
            "Apply “pay 60”, since slot 3 is chosen":
              "You pay 60 in a slot in which every other replica has applied a no-op.",
          },
        },
      ],
    }),
  );
}
