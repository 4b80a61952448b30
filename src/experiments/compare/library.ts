/** The library's protocols as entrants. */
import { isByzantine, logSystem, type LogName } from "../../course/scenarios/index.ts";
import { kindOf } from "../../figures/index.ts";
import { markPure, nodes } from "../../protocols/core/index.ts";
import { fastPaxos, fastPaxosQuorums } from "../../protocols/fast-paxos/index.ts";
import { oneDecision, timesOf, valueOf, type Entrant } from "./entrant.ts";
import { leaderSheet } from "./leader-sheets.ts";
import type { Conditions } from "./options.ts";

/** The name of one of the library's consensus protocols. */
export type ProtocolName =
  | "Multi-Paxos"
  | "Fast Paxos"
  | "Raft"
  | "Zab"
  | "Viewstamped Replication"
  | "PBFT"
  | "HotStuff";

export const protocolNames: readonly ProtocolName[] = [
  "Multi-Paxos",
  "Fast Paxos",
  "Raft",
  "Zab",
  "Viewstamped Replication",
  "PBFT",
  "HotStuff",
];

/** Each command gets its number in the order of execution. */
const numbering = /* @__PURE__ */ markPure({
  name: "numbering",
  initial: 0,
  apply: (count: number) => ({ state: count + 1, result: count + 1 }),
});

/** A heartbeat and its acknowledgement. */
const heartbeats: Readonly<Record<LogName, readonly string[]>> = {
  "Multi-Paxos": ["heartbeat", "alive"],
  Raft: ["append-entries", "append-entries-reply"],
  Zab: ["ping", "ack"],
  "Viewstamped Replication": ["commit", "prepare-ok"],
  PBFT: ["status"],
  HotStuff: [],
};

export function libraryEntrant(name: ProtocolName, conditions: Conditions): Entrant {
  if (name === "Fast Paxos") return fastEntrant(conditions);
  if (isByzantine(name) && conditions.nodes < 4)
    throw new RangeError(`${name} needs at least 4 nodes to tolerate a fault; got ${conditions.nodes}.`);
  if (name === "Viewstamped Replication" && conditions.nodes % 2 === 0)
    throw new RangeError(`${name} needs an odd number of nodes; got ${conditions.nodes}.`);
  const { heartbeat, patience, retry } = timesOf(conditions);
  const timing = { heartbeat, patience, spread: patience, retry };
  return {
    ...logSystem(name, { replicas: conditions.nodes, timing, service: numbering }),
    isLog: true,
    asks: "leader",
    commandOf: valueOf,
    // Raft repeats unacknowledged entries in the message that otherwise is its heartbeat.
    isHeartbeat: (message) =>
      heartbeats[name].includes(kindOf(message)) &&
      !(message as { readonly entries?: readonly unknown[] }).entries?.length,
    logSheetFor: (trace) => leaderSheet(name, conditions.nodes, trace),
    notes: [],
  };
}

function fastEntrant(conditions: Conditions): Entrant {
  const { nodes: replicas, clients } = conditions;
  const { retry } = timesOf(conditions);
  const protocol = fastPaxos({
    quorums: fastPaxosQuorums(nodes(replicas)),
    learners: [0, ...nodes(replicas + clients).slice(replicas)],
    patience: { min: retry, max: retry },
  });
  return {
    ...oneDecision,
    protocol,
    replicas,
    hasProxy: true,
    asks: "all",
    coordinator: 0,
    requestFor: ({ command }) => ({ kind: "propose", value: command }),
    notes: [
      "Fast Paxos is favoured: it decides one value, in a round that was opened in advance, and a lone client has no rival.",
      ...(clients > 1 && conditions.fault === "leader crashes"
        ? ["Its only coordinator is not replaced."]
        : []),
    ],
  };
}
