import { majority, milliseconds, nodes, type NodeId } from "../../../protocols/core/index.ts";
import { multiPaxos, type MultiPaxos, type Rules } from "../../../protocols/multi-paxos/index.ts";
import { simulate, type Network, type Scheduled } from "../../../engine/sim/index.ts";
import { tillRequest, freshAnswers, startingFrom, till, withoutMessages, type Scene } from "../scene.ts";
import { simulateCommittee, never, separate, submit, tenMilliseconds, withSlowLinks } from "../schedule.ts";
import { ScriptWriter } from "../script-writer.ts";
import { andheri, bandra, committee, kurla } from "../wards.ts";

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
 * The last heartbeat that the followers acknowledged was sent at 1,000 ms, and their promises last for 200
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
  const alwaysServes = protocolWith({ mayServe: () => true });
  return {
    run,
    title: "Bandra hears nobody, and somebody asks how much is left.",
    you: "Bandra",
    ask: [
      {
        on: { kind: "read", client: 1 },
        question:
          "Your copy still has the 500 crore of the beginning. By your clock, your lease lasts for 50 ms more. What do you do?",
        right: "Answer “500 crore”",
        rule: "while its lease runs, a leader may answer alone.",
        choices: {},
      },
      {
        on: { kind: "read", client: 3 },
        question:
          "By your clock, your lease ended 60 ms ago. You still hear nobody, so nobody has told you of another " +
          "leader. Again somebody asks how much is left. What do you do?",
        right: "Wait until the others answer me",
        rule: "without a lease, a leader asks a majority before it answers.",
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
    title: "Somebody asks Kurla how much is left.",
    you: "Kurla",
    ask: [
      {
        on: { kind: "read-slot" },
        question:
          "Your log is empty, so your copy has the 500 crore of the beginning. Andheri answers that its log has slot 0. " +
          "You two are a majority. What do you do?",
        right: "Wait until I have slot 0, too",
        rule: "before you answer, you need every slot that a majority has told you of.",
        choices: {
          "Answer “500 crore”": protocolWith({ mayAnswer: () => true }),
        },
      },
    ],
  };
}
