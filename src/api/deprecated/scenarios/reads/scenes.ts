import { majority, milliseconds, nodes, type NodeId } from "../../../../protocols/core/index.ts";
import { multiPaxos, type MultiPaxos, type Rules } from "../../../../protocols/multi-paxos/index.ts";
import { simulate, type Network, type Scheduled } from "../../../../engine/sim/index.ts";
import {
  tillRequest,
  freshAnswers,
  startingFrom,
  till,
  withoutMessages,
} from "../../../../course/scenarios/scene.ts";
import type { Scene } from "../../../../figures/scene/index.ts";
import {
  simulateCommittee,
  never,
  separate,
  submit,
  tenMilliseconds,
  withSlowLinks,
} from "../../../../course/scenarios/schedule.ts";
import { ScriptWriter } from "../../../../course/scenarios/script-writer.ts";
import { andheri, bandra, committee, kurla } from "../../../../course/scenarios/wards.ts";

type TillPaxos = MultiPaxos<number, string, string>;

const clock = milliseconds(1_000);

const protocolWith = (rules: Partial<Rules<number, string, string>> = {}) =>
  multiPaxos<number, string, string>({
    quorums: majority(nodes(3)),
    service: till,
    batch: { size: 1 },
    timing: { heartbeat: never, retry: never, patience: milliseconds(200), spread: milliseconds(15) },
    clockDrift: 0,
    rules,
  });

/** Message kinds that are irrelevant to these scenes. */
const omittedKinds = ["heartbeat", "alive", "forward", "missing"];

function bandraLeads(): ScriptWriter<TillPaxos> {
  const writer = new ScriptWriter<TillPaxos>(protocolWith(), 3, clock);
  for (const node of [kurla, andheri, bandra]) writer.fireTimer(node, "election");
  writer.fireTimer(bandra, "election");
  writer.exchange(bandra, [kurla, andheri]);
  return writer;
}

const submitRead = (ms: number, node: NodeId, client: number, by: "lease" | "quorum"): Scheduled<TillPaxos> =>
  submit(node, { kind: "read", client, sequence: 0, command: "how much is left?", by }, milliseconds(ms));

/**
 * The last heartbeat that the followers acknowledged was sent at 1,000 ms, and their grants last for 200
 * ms.
 */
export function leaseScene(): Scene<TillPaxos> {
  const run = simulate<TillPaxos>({
    protocol: startingFrom(withoutMessages(omittedKinds, protocolWith()), {
      ...bandraLeads().snapshot,
      clock,
      pendingTimers: { [kurla]: { election: milliseconds(201) }, [andheri]: { election: milliseconds(201) } },
    }),
    nodes: committee.slice(0, 3),
    seed: 2,
    network: tenMilliseconds,
    clockRates: [1, 1, 0.98],
    schedule: [
      separate("flood", [[bandra], [kurla, andheri]], milliseconds(20)),
      submitRead(150, bandra, 1, "lease"),
      submit(kurla, tillRequest(2, "pay 120"), milliseconds(230)),
      submitRead(260, bandra, 3, "lease"),
    ],
    properties: [freshAnswers],
    untilTime: milliseconds(300),
  });
  const waitForRenewal = "Wait until a majority renews my lease";
  const alwaysServes = protocolWith({ mayServe: () => true });
  return {
    run,
    title: "Bandra is partitioned, and clients keep reading the balance",
    goal: "You are Bandra, the leader. Serve as many reads as you can without returning a stale balance.",
    success:
      "You serve the first read and hold back the second, which would have missed a payment that Kurla had made in the meantime.",
    keyMoment: {
      step: "The network is partitioned",
      label: "you are cut off",
      text: "You could not know that you were cut off, but you did know that no other leader could be elected before your lease expired.",
    },
    you: "Bandra",
    ask: [
      {
        on: { kind: "read", client: 1 },
        question:
          "A client reads the balance, which is 500 crore in your replica. By your clock, your lease has 50 ms left. What do you do?",
        right: "Answer “500 crore”",
        rule: "while its lease is valid, a leader may serve reads from its own replica.",
        choices: { [waitForRenewal]: protocolWith({ mayServe: () => false }) },
        outcomes: {
          [waitForRenewal]:
            "Waiting is safe, but you are cut off, so the client never gets an answer that your lease allowed you to give.",
        },
      },
      {
        on: { kind: "read", client: 3 },
        question:
          "By your clock, your lease expired 60 ms ago. No messages have arrived, so you know of no other " +
          "leader. Another client reads the balance. What do you do?",
        right: waitForRenewal,
        rule: "without a valid lease, a leader must hear from a majority before it serves a read.",
        choices: { "Answer “500 crore”": alwaysServes },
      },
    ],
  };
}

/**
 * Kurla serves a quorum read by asking the others for their last slot. The link from Bandra to Kurla is slow.
 */
export function quorumReadScene(): Scene<TillPaxos> {
  const slow: Network = withSlowLinks(
    tenMilliseconds,
    milliseconds(60),
    (from, to) => from === bandra && to === kurla,
  );
  const run = simulateCommittee<TillPaxos>(3, {
    protocol: startingFrom(withoutMessages(omittedKinds, protocolWith()), {
      ...bandraLeads().snapshot,
      clock,
    }),
    network: slow,
    schedule: [
      submit(bandra, tillRequest(1, "pay 120"), milliseconds(1)),
      submitRead(30, kurla, 2, "quorum"),
    ],
    properties: [freshAnswers],
    untilTime: milliseconds(120),
  });
  return {
    run,
    title: "A client reads the balance at Kurla, a follower",
    goal: "You are Kurla, a follower. Answer a client's read without returning a stale balance.",
    success:
      "Slot 0 holds a payment that was already acknowledged. You apply it, and give the correct balance of 380 crore.",
    you: "Kurla",
    ask: [
      {
        on: { kind: "read-slot" },
        question:
          "Your log is empty, so your replica still shows 500 crore. Andheri replies that it has accepted a command in slot 0. " +
          "The two of you are a majority. What do you do?",
        right: "Wait until I have applied slot 0",
        rule: "a quorum read must wait until the replica has applied every slot that the quorum reported.",
        choices: {
          "Answer “500 crore”": protocolWith({ mayAnswer: () => true }),
        },
      },
    ],
  };
}
