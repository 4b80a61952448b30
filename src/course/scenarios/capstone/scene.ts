import {
  emptyArray,
  formatBallot,
  lastLines,
  majority,
  milliseconds,
  nodes,
  type Phrasebook,
} from "../../../protocols/core/index.ts";
import {
  joinedLog,
  defaultJoints,
  type JoinedLog,
  type Joints,
} from "../../../protocols/joined-log/index.ts";
import type { Value } from "../../../protocols/multi-paxos/index.ts";
import { tillRequest, freshAnswers, startingFrom, till, withoutMessages } from "../scene.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import { simulateCommittee, cutLinks, never, submit, tenMilliseconds, withSlowLinks } from "../schedule.ts";
import { ScriptWriter } from "../script-writer.ts";
import { andheri, bandra, kurla } from "../wards.ts";

type TillLog = JoinedLog<number, string, string>;

const protocolWith = (joints: Partial<Joints<string>> = {}) =>
  withoutMessages<TillLog>(
    ["forward", "missing", "heartbeat"],
    joinedLog({
      quorums: majority(nodes(3)),
      service: till,
      timing: { heartbeat: never, retry: never, patience: never, spread: 1 },
      joints,
    }),
  );

/**
 * Bandra leads, and a no-op is chosen in slot 0. Its accept for slot 1 is delayed on the way to Andheri, and
 * Kurla takes over before it arrives.
 */
export function newSlotScene(): Scene<TillLog> {
  const writer = new ScriptWriter<TillLog>(protocolWith(), 3);
  writer.fireTimer(bandra, "campaign");
  writer.exchange(bandra, [bandra, kurla, andheri]);
  const run = simulateCommittee<TillLog>(3, {
    protocol: startingFrom(protocolWith(), {
      ...writer.snapshot,
      pendingTimers: { [kurla]: { campaign: milliseconds(10) } },
    }),
    network: withSlowLinks(
      tenMilliseconds,
      milliseconds(30),
      (from, to) => from === bandra && to === andheri,
    ),
    schedule: [
      cutLinks("link failure", [bandra], [kurla]),
      cutLinks("link failure, reverse direction", [kurla], [bandra]),
      submit(bandra, tillRequest(1, "pay 120"), milliseconds(1)),
      submit(kurla, tillRequest(2, "how much is left?"), milliseconds(55)),
    ],
    properties: [freshAnswers],
    untilTime: milliseconds(200),
  });
  return {
    run,
    title: "Bandra was the leader until a moment ago, and its last message arrives late",
    goal: "You are Andheri, an acceptor of a replicated log. Make sure that no client reads a balance that omits an acknowledged payment.",
    success:
      "Bandra cannot get its payment chosen and never acknowledges it, so the balance that Kurla reports is correct.",
    you: "Andheri",
    phrases,
    ask: [
      {
        on: { kind: "accept", slot: 1 },
        question:
          "You have promised ballot 1:1 to Kurla. Bandra, which led ballot 1:0, asks you to accept “pay 120” in slot 1. You have " +
          "never voted in this slot. What do you do?",
        right: "Refuse: the promise holds for all slots",
        rule: "a single promise covers every slot of the log.",
        choices: {
          "Accept: I have promised nothing in this slot": protocolWith({
            acceptorAt: (memory, slot) => ({
              ...defaultJoints<string>().acceptorAt(memory, slot),
              promised: null,
            }),
          }),
        },
      },
    ],
  };
}

const formatValue = (value: Value<string>): string =>
  value.kind === "commands" ? value.commands.map(({ command }) => `“${command}”`).join(", ") : "a no-op";

function describeMessage(message: TillLog["message"]): string {
  const ballot = "ballot" in message ? formatBallot(message.ballot) : "";
  switch (message.kind) {
    case "prepare":
      return `prepare for ballot ${ballot}, covering slots ${message.slot} and up`;
    case "promise":
      return `promise for ballot ${ballot}`;
    case "accept":
      return `request to accept ${formatValue(message.value)} in slot ${message.slot} at ballot ${ballot}`;
    case "accepted":
      return `vote in slot ${message.slot} at ballot ${ballot}`;
    case "nack":
      return `refusal of ballot ${ballot}`;
    default:
      return `message “${message.kind}”`;
  }
}

const phrases: Phrasebook<TillLog> = {
  label: (message) => (message.kind === "accept" ? `accept ${formatValue(message.value)}` : message.kind),
  letter: (message) => `the ${describeMessage(message)}`,
  act: (message) => `sends the ${describeMessage(message)}`,
  wish: ({ command }) => `“${command}”`,
  decision: ({ client, result }) => `tells client ${client}: “${result}”`,
  card: {
    disk: (disk) => ({
      promised: formatBallot(disk?.promised ?? null),
      ...lastLines(
        disk?.log ?? emptyArray,
        "slot",
        ({ ballot, value }) => `${formatValue(value)} at ${formatBallot(ballot)}`,
      ),
    }),
    memory: ({ leading }) =>
      leading === null ? {} : { role: `leads ballot ${formatBallot(leading.ballot)}` },
  },
};
