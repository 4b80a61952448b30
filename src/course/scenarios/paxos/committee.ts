import {
  formatBallot,
  majority,
  nodes,
  sameData,
  withNode,
  type Ballot,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
  type Time,
} from "../../../protocols/core/index.ts";
import {
  acceptorRole,
  propose,
  singleDecree,
  singleDecreeSafety,
  voteIn,
  type AcceptorRole,
  type AcceptorState,
  type Configuration,
  type SingleDecree,
} from "../../../protocols/single-decree/index.ts";
import { simulate, type Run, type Scheduled, type Setup, type Trace } from "../../../engine/sim/index.ts";
import { countMessages, sentIn, type MessageCounts } from "../scenario.ts";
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

/** What a proposer finds when it takes over from another. */
export interface Succession {
  /** The number of acceptors that accepted one of the first proposer's ballots. */
  readonly earlierVotes: number;
  /**
   * The value reported in each of the first three promises, or null if that acceptor had accepted nothing.
   */
  readonly reports: readonly (string | null)[];
  /** The value that the successor proposes in phase 2, or null if it learned the decision first. */
  readonly proposes: string | null;
}

/** Extracts from a five-node trace how `successor` took over from `first`. */
export function successionIn(
  trace: Trace<SingleDecree<string>>,
  first: NodeId = 0,
  successor: NodeId = 1,
): Succession {
  const voters = new Set<NodeId>();
  const reports: (string | null)[] = [];
  let proposes: string | null = null;
  for (const event of trace.events) {
    if (event.kind === "deliver" && event.node === successor && event.message.kind === "promise") {
      reports.push(event.message.accepted?.value ?? null);
    }
    if (event.kind !== "send") continue;
    const { node, message } = event;
    if (message.kind === "accepted" && message.ballot.node === first) voters.add(node);
    if (message.kind === "accept" && node === successor) proposes = message.value;
  }
  return { earlierVotes: voters.size, reports: reports.slice(0, 3), proposes };
}

/**
 * A message from the ballot's proposer to the acceptor `ward`: *accept* if it has a value, otherwise
 * *prepare*.
 */
export interface Letter {
  readonly ward: NodeId;
  readonly ballot: Ballot;
  readonly value?: string;
}

export interface DeliveredLetters {
  /** A table row for each message. */
  readonly answers: readonly Readonly<Record<string, string>>[];
  /** The final state of each acceptor. */
  readonly acceptors: readonly AcceptorState<string>[];
}

/** Delivers the messages in order to three acceptors, and tabulates their replies. */
export function deliverLetters(
  messages: readonly Letter[],
  acceptor: AcceptorRole<string> = acceptorRole<string>(),
): DeliveredLetters {
  const wards = nodes(3);
  const acceptors = wards.map(() => acceptor.initial);
  const answers = messages.map(({ ward, ballot, value }) => {
    const before = acceptors[ward]!;
    const { state } =
      value === undefined
        ? acceptor.onPrepare(before, ballot.node, { kind: "prepare", ballot })
        : acceptor.onAccept(before, ballot.node, { kind: "accept", ballot, value }, wards);
    acceptors[ward] = state;
    return {
      ward: committee[ward]!,
      "is asked to": value === undefined ? "promise" : `accept ${value}`,
      ballot: formatBallot(ballot),
      answer: state === before ? "no" : "yes",
      "has promised": formatBallot(state.promised),
      "has accepted": accepted(state),
    };
  });
  return { answers, acceptors };
}

const accepted = ({ accepted: vote }: AcceptorState<string>): string =>
  vote === null ? "nothing" : `${vote.value} at ${formatBallot(vote.ballot)}`;

/** The moment at which a value became chosen. No node can observe this moment; it is computed from the trace. */
export interface Choice {
  readonly value: string;
  readonly ballot: Ballot;
  readonly at: Time;
  /** Its label in a figure. */
  readonly words: string;
}

/** The values chosen in a run, each with the moment it was first chosen. More than one violates agreement. */
export function chosenIn(
  trace: Trace<SingleDecree<string>>,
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

/** Times are in microseconds of virtual time. */
export interface MeetingSummary {
  /** The value that was decided, or null if none was. */
  readonly decided: string | null;
  /** The ballot at which the value was first learned. */
  readonly ballot: Ballot | null;
  /** When the first node learned the decision. */
  readonly firstLearnedAt: Time | null;
  /** When the last of the nodes that learned the decision did so. */
  readonly lastLearnedAt: Time | null;
  /** How many nodes know the decision at the end. */
  readonly informed: number;
  readonly nodes: number;
  readonly quorum: string;
  /** How many ballots were started. */
  readonly ballots: number;
  readonly messages: MessageCounts;
  /** Whether all decisions are the same. */
  readonly agreed: boolean;
}

export function summariseMeeting(run: Run<SingleDecree<string>>, quorums: QuorumSystem): MeetingSummary {
  const [first] = run.decisions;
  const prepares = sentIn(run.trace).filter(({ message }) => message.kind === "prepare");
  const informed = new Set(run.decisions.map(({ node }) => node));
  return {
    decided: first?.decision.value ?? null,
    ballot: first?.decision.ballot ?? null,
    firstLearnedAt: first?.at ?? null,
    lastLearnedAt: run.decisions.at(-1)?.at ?? null,
    informed: informed.size,
    nodes: run.trace.names.length,
    quorum: quorums.name,
    ballots: new Set(prepares.map(({ message }) => formatBallot(message.ballot))).size,
    messages: countMessages(run.trace),
    agreed: run.decisions.every(({ decision }) => sameData(decision.value, first?.decision.value)),
  };
}
