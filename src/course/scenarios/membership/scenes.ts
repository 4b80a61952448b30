import { majority, milliseconds, type Time } from "../../../protocols/core/index.ts";
import {
  logEventIn,
  multiPaxos,
  type MembershipRules,
  type MultiPaxos,
} from "../../../protocols/multi-paxos/index.ts";
import type { Run, Scheduled } from "../../../engine/sim/index.ts";
import { newMembers } from "../multi-paxos/ward-log.ts";
import { tillRequest, startingFrom, sameLog, till, withoutMessages } from "../scene.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import { simulateCommittee, cutLinks, never, submit, tenMilliseconds } from "../schedule.ts";
import { ScriptWriter } from "../script-writer.ts";
import { andheri, bandra, dadar, kurla } from "../wards.ts";
import { seatMembers } from "./seat.ts";

type TillPaxos = MultiPaxos<number, string, string>;

const protocolWith = (rules: Partial<MembershipRules> = {}) =>
  withoutMessages(
    ["heartbeat", "alive", "forward", "missing", "chosen"],
    multiPaxos({
      quorums: majority(seatMembers.before),
      service: till,
      batch: { size: 1 },
      window: 2,
      isSticky: false,
      timing: { heartbeat: never, retry: never, patience: never, spread: 1 },
      rules,
    }),
  );

const change = newMembers(1, seatMembers.after);

/** Bandra leads, and slot 0 is chosen. */
function beforeTheChange(): ScriptWriter<TillPaxos> {
  const writer = new ScriptWriter<TillPaxos>(protocolWith(), 4);
  writer.fireTimer(bandra, "election");
  writer.fireTimer(bandra, "election");
  writer.exchange(bandra, [kurla, andheri]);
  writer.request(bandra, tillRequest(0, "pay 10"));
  writer.exchange(bandra, [kurla, andheri]);
  return writer;
}

function runScene(
  { snapshot }: ScriptWriter<TillPaxos>,
  schedule: readonly Scheduled<TillPaxos>[],
  untilTime: Time,
): Run<TillPaxos> {
  return simulateCommittee<TillPaxos>(4, {
    protocol: startingFrom(protocolWith(), {
      ...snapshot,
      pendingTimers: { [kurla]: { election: milliseconds(70) } },
    }),
    network: tenMilliseconds,
    schedule: [
      ...schedule,
      submit(bandra, tillRequest(1, "pay 120"), milliseconds(25)),
      submit(kurla, tillRequest(2, "pay 80"), milliseconds(60)),
    ],
    properties: [sameLog(logEventIn, { name: "Slot", first: 0 })],
    untilTime,
  });
}

/** A scene about the slot at which a new configuration takes effect. Kurla has not learned that the configuration was chosen. */
export function nextSlotScene(): Scene<TillPaxos> {
  const others = [kurla, andheri];
  const schedule = [
    submit(bandra, change, milliseconds(1)),
    cutLinks("broken link", [bandra], others, milliseconds(14)),
    cutLinks("reverse link", others, [bandra, dadar], milliseconds(22)),
  ];
  return {
    run: runScene(beforeTheChange(), schedule, milliseconds(125)),
    title: "Dadar replaces Andheri. When does the change take effect?",
    goal: "You are Bandra, the leader, and you are replacing Andheri with Dadar. Keep the replicas' logs in agreement.",
    success:
      "You are cut off from the old members and cannot get slot 2 chosen, so Kurla's “pay 80” is the only command there.",
    keyMoment: {
      step: "no longer reach Kurla and Andheri",
      label: "your messages stop arriving",
      text: "Kurla and Andheri had accepted the new configuration but never heard from you again, and they were still a majority of the old members.",
    },
    you: "Bandra",
    ask: [
      {
        on: { kind: "accepted", slot: 1 },
        question:
          "Kurla has accepted, so the change is chosen in slot 1: Dadar replaces Andheri. Your window is 2, so you may propose in " +
          "slots 2 and 3. Whose votes do you count in slot 2?",
        right: "Bandra, Kurla and Andheri, as before",
        rule: "a new configuration takes effect one window later, because the slots in between may already be in flight.",
        choices: {
          "Bandra, Kurla and Dadar, as decided": protocolWith({
            inForceFrom: (slot) => slot + 1,
          }),
        },
      },
    ],
  };
}

/** A scene about whether a new leader may propose in a slot without promises from that slot's members. */
export function newMembersScene(): Scene<TillPaxos> {
  const writer = beforeTheChange();
  writer.request(bandra, change);
  writer.exchange(bandra, [kurla, andheri, dadar]);
  const schedule = [
    cutLinks("broken link", [bandra], [kurla, andheri], milliseconds(14)),
    cutLinks("reverse link", [kurla, andheri], [bandra], milliseconds(15)),
  ];
  return {
    run: runScene(writer, schedule, milliseconds(160)),
    title: "Kurla takes over. Whose promises does it need?",
    goal: "You are Kurla. Take over from Bandra without overwriting any command that may already have been chosen.",
    success: "Dadar reports “pay 120” in slot 3, so you keep it there and put “pay 80” in the next slot.",
    you: "Kurla",
    ask: [
      {
        on: { kind: "promise" },
        question:
          "Andheri's promise and your own make a majority of the old members, so you are the leader. A client asks you to " +
          "pay 80. The next free slot is 3, whose members are Bandra, Kurla and Dadar. What do you do?",
        right: "Wait for Dadar's promise",
        rule: "before it proposes in a slot, a leader needs promises from a quorum of that slot's members.",
        choices: { "Propose “pay 80” in slot 3": protocolWith({ isPrepared: () => true }) },
      },
    ],
  };
}
