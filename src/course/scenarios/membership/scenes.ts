import { majority, milliseconds, type Time } from "../../../protocols/core/index.ts";
import {
  logEventIn,
  multiPaxos,
  type MembershipRules,
  type MultiPaxos,
} from "../../../protocols/multi-paxos/index.ts";
import type { Run, Scheduled } from "../../../engine/sim/index.ts";
import { newMembers } from "../multi-paxos/ward-log.ts";
import { tillRequest, startingFrom, sameLog, till, withoutMessages, type Scene } from "../scene.ts";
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
    cutLinks("broken line", [bandra], others, milliseconds(14)),
    cutLinks("the way back", others, [bandra, dadar], milliseconds(22)),
  ];
  return {
    run: runScene(beforeTheChange(), schedule, milliseconds(125)),
    title: "Dadar takes Andheri's seat. From which slot on?",
    you: "Bandra",
    ask: [
      {
        on: { kind: "accepted", slot: 1 },
        question:
          "With Kurla's vote, it is decided in slot 1: Dadar takes Andheri's seat. Your window is 2, so you may propose in " +
          "slots 2 and 3. Who decides slot 2?",
        right: "Bandra, Kurla and Andheri, as before",
        rule: "new members count only after the window, because earlier slots may be under way.",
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
    cutLinks("broken line", [bandra], [kurla, andheri], milliseconds(14)),
    cutLinks("the way back", [kurla, andheri], [bandra], milliseconds(15)),
  ];
  return {
    run: runScene(writer, schedule, milliseconds(160)),
    title: "Kurla leads. Whom must it ask before it pays?",
    you: "Kurla",
    ask: [
      {
        on: { kind: "promise" },
        question:
          "Andheri promises: with your own promise, that is a majority of the old members, and you lead. A client wants you to " +
          "pay 80. The next free slot is 3, and Bandra, Kurla and Dadar decide it. What do you do?",
        right: "Wait for a promise of Dadar",
        rule: "you need promises from a majority of the members who decide the slot.",
        choices: { "Propose “pay 80” in slot 3": protocolWith({ isPrepared: () => true }) },
      },
    ],
  };
}
