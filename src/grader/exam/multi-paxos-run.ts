import { itemAt, nodes, type NodeId } from "../../protocols/core/index.ts";
import { commandsIn, multiPaxos, type MultiPaxos, type Value } from "../../protocols/multi-paxos/index.ts";
import { ManualCluster } from "../../course/scenarios/index.ts";
import { idleService } from "./idle-service.ts";
import { five, quorums } from "./kind.ts";

type Types = MultiPaxos<null, string, null>;

export interface Report {
  readonly ballot: number;
  readonly value: string;
}
/** A node's votes, by slot. */
export type Log = readonly (Report | null)[];

export interface Term {
  /** The leader, followed by the two nodes that promise. */
  readonly members: readonly NodeId[];
  readonly round: number;
  /** What clients ask for after phase 1. */
  readonly commands: readonly string[];
  /** Which *accepts* arrive, by node and slot. */
  readonly isReached: readonly (readonly boolean[])[];
}

interface Phase1 {
  /** The members' logs when they promise. */
  readonly logs: readonly Log[];
  /** What the leader goes on to send in each slot. */
  readonly proposed: readonly string[];
}

const protocol = multiPaxos({
  quorums,
  service: idleService,
  batch: { size: 1 },
  window: 8,
  isSticky: false,
});
export const slots = nodes(6);
export const noOp = "no-op";
const labelOf = (value: Value<string>): string => commandsIn(value)[0]?.command ?? noOp;

/** Has the course's Multi-Paxos play the terms, and returns the phase 1 of the last. */
export function runMultiPaxos(terms: readonly Term[]): Phase1 {
  const cluster = new ManualCluster(protocol, five.length);
  let client = 0;
  const phases = terms.map((term) => {
    const phase1 = takeOver(cluster, term);
    for (const command of term.commands)
      cluster.step(term.members[0]!, {
        kind: "request",
        request: { kind: "execute", client: client++, sequence: 1, command },
      });
    const arriving = cluster.inFlight.filter(
      ({ to, message }) => message.kind === "accept" && term.isReached[to]?.[message.slot],
    );
    for (const accept of arriving) cluster.deliver(accept);
    return phase1;
  });
  return phases.at(-1)!;
}

/** Lets the leader complete phase 1. Its *accepts* stay in flight. */
function takeOver(cluster: ManualCluster<Types>, { members, round }: Term): Phase1 {
  const leader = members[0]!;
  const roundOf = (): number => {
    const { role } = cluster.states[leader]!;
    return "ballot" in role ? role.ballot.round : 0;
  };
  while (roundOf() < round) {
    cluster.inFlight = [];
    cluster.step(leader, { kind: "timer", timer: "election" });
  }
  const logs = members.map((node) =>
    slots.map((slot) => {
      const vote = itemAt(cluster.states[node]!.log, slot);
      return vote === null ? null : { ballot: vote.ballot.round, value: labelOf(vote.value) };
    }),
  );
  for (const voter of members.slice(1)) cluster.exchange(leader, voter, 2);
  const proposed: string[] = [];
  for (const { message } of cluster.inFlight)
    if (message.kind === "accept") proposed[message.slot] = labelOf(message.value);
  return { logs, proposed };
}
