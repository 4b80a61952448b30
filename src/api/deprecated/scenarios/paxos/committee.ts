import {
  formatBallot,
  nodes,
  sameData,
  type Ballot,
  type NodeId,
  type QuorumSystem,
  type Time,
} from "../../../../protocols/core/index.ts";
import {
  acceptorRole,
  type AcceptorRole,
  type AcceptorState,
  type SingleDecree,
} from "../../../../protocols/single-decree/index.ts";
import type { Run, Trace } from "../../../../engine/sim/index.ts";
import { countMessages, sentIn, type MessageCounts } from "../../../../course/scenarios/scenario.ts";
import { committee } from "../../../../course/scenarios/wards.ts";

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
