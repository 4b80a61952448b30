import {
  formatBallot,
  majority,
  nodes,
  withNode,
  type Ballot,
  type NodeSet,
  type ProtocolTypes,
  type QuorumSystem,
  type Time,
} from "../../../protocols/core/index.ts";
import {
  propose,
  singleDecree,
  singleDecreeSafety,
  voteIn,
  type Configuration,
  type Message,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import type { Run, Scheduled, Setup, Trace } from "../../../engine/sim/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import { sentIn } from "../scenario.ts";
import { committee } from "../wards.ts";

export interface CommitteeOptions
  extends
    Omit<Configuration<string>, "quorums">,
    Pick<Setup<SingleDecree<string>>, "network" | "properties" | "untilTime"> {
  /** The number of nodes, at most five. Default: five. */
  readonly wards?: number;
  readonly seed?: number;
}

/** Runs single-decree Paxos on the committee's nodes, stopping at a safety violation. */
export function committeeRun(
  schedule: readonly Scheduled<SingleDecree<string>>[],
  options: CommitteeOptions = {},
): Run<SingleDecree<string>> {
  const { wards = committee.length, seed = 1, network, properties, untilTime, ...configuration } = options;
  const quorums = majority(nodes(wards));
  return simulate<SingleDecree<string>>({
    protocol: singleDecree<string>({ ...configuration, quorums }),
    nodes: committee.slice(0, wards),
    seed,
    schedule,
    properties: properties ?? singleDecreeSafety<string>(quorums),
    ...(network === undefined ? {} : { network }),
    ...(untilTime === undefined ? {} : { untilTime }),
  });
}

export { propose };

/** The moment at which a value became chosen. No node can observe this moment; it is computed from the trace. */
export interface Choice {
  readonly value: string;
  readonly ballot: Ballot;
  readonly at: Time;
  /** Its label in a figure. */
  readonly words: string;
}

/** The values chosen in a run, each with the moment it was first chosen. More than one violates agreement. */
export function chosenIn<V extends ProtocolTypes & { readonly message: Message<string> }>(
  trace: Trace<V>,
  quorums: QuorumSystem = majority(nodes(trace.names.length)),
): readonly Choice[] {
  const voters = new Map<string, NodeSet>();
  const choices = new Map<string, Choice>();
  for (const event of sentIn(trace)) {
    const vote = voteIn(event.message);
    if (vote === null) continue;
    const { ballot, value } = vote;
    const ballotVoters = withNode(voters.get(formatBallot(ballot)) ?? [], event.node);
    voters.set(formatBallot(ballot), ballotVoters);
    if (choices.has(value) || !quorums.isPhase2Quorum(ballotVoters)) continue;
    choices.set(value, { value, ballot, at: event.at, words: `chosen: ${value}` });
  }
  return [...choices.values()];
}
