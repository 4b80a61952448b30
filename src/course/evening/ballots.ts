/** Reconstructs from a game's steps what happened in each ballot, and which answers broke a rule. */
import { isAbove, sameBallot, type NodeId } from "../../protocols/core/index.ts";
import type { AcceptedProposal, Message } from "../../protocols/single-decree/index.ts";
import type { StepTaken } from "../../engine/sim/index.ts";
import { isRequest, type Paxos } from "./answers.ts";
import type { GameCluster, Tally } from "./cluster.ts";

/** An acceptor's reply to a prepare or accept request. */
export interface Response {
  readonly node: NodeId;
  /** The position of the reply in the game's steps. */
  readonly index: number;
  readonly request: Message<string>;
  readonly reply: Message<string>;
  /** Whether the acceptor's disk held a promise for a higher ballot. */
  readonly hadHigherPromise: boolean;
  /** Why a promise reports no vote although the acceptor had cast one; null in all other cases. */
  readonly missingVote: "hidden" | "lost" | null;
}

/** How a proposer picked its value at the end of phase 1. */
export interface Selection {
  readonly wanted: string;
  /** The promises that it had received by then. */
  readonly quorum: readonly Response[];
  readonly highestVote: AcceptedProposal<string> | null;
}

/** A ballot in which a value was proposed. */
export interface BallotHistory {
  readonly tally: Tally;
  readonly toPrepare: readonly Response[];
  readonly toAccept: readonly Response[];
  /** Null if the proposer skipped phase 1, as it does in the game without rules. */
  readonly selection: Selection | null;
  /** Whether a higher ballot had begun before any acceptor replied to the accept request. */
  readonly isLate: boolean;
}

export function ballotHistories({ steps, tallies }: GameCluster): readonly BallotHistory[] {
  const responses = responsesIn(steps);
  return Array.from(tallies.values(), (tally) => {
    const own = responses.filter(({ request }) => sameBallot(request.ballot, tally.ballot));
    const toPrepare = lastOfEachNode(own.filter(({ request }) => request.kind === "prepare"));
    const toAccept = lastOfEachNode(own.filter(({ request }) => isAcceptFor(tally, request)));
    const firstHigher = responses.find(({ request }) => isAbove(request.ballot, tally.ballot));
    const isLate = (firstHigher?.index ?? Infinity) < (toAccept[0]?.index ?? Infinity);
    return { tally, toPrepare, toAccept, selection: selectionOf(tally, steps, toPrepare), isLate };
  });
}

/** An acceptor answers a request twice only if the proposer has lost its disk and reuses a ballot. */
const lastOfEachNode = (responses: readonly Response[]): readonly Response[] => [
  ...new Map(responses.map((response) => [response.node, response])).values(),
];

const isAcceptFor = ({ ballot, plan }: Tally, message: Message<string> | undefined): boolean =>
  message?.kind === "accept" && sameBallot(message.ballot, ballot) && message.value === plan;

const firstSent = ({ transition }: StepTaken<Paxos>): Message<string> | undefined =>
  transition.effects.find((effect) => effect.kind === "send")?.message;

export function responsesIn(steps: readonly StepTaken<Paxos>[]): readonly Response[] {
  const voters = new Set<NodeId>();
  return steps.flatMap((step, index): Response[] => {
    const { node, input, before } = step;
    const reply = firstSent(step);
    if (input.kind !== "message" || !isRequest(input.message) || reply === undefined) return [];
    if (reply.kind === "accepted") voters.add(node);
    const { promised, accepted } = before.acceptor;
    const isVoteMissing = reply.kind === "promise" && reply.accepted === null && voters.has(node);
    const whyMissing = accepted === null ? "lost" : "hidden";
    const hadHigherPromise = promised !== null && isAbove(promised, input.message.ballot);
    const missingVote = isVoteMissing ? whyMissing : null;
    return [{ node, index, request: input.message, reply, hadHigherPromise, missingVote }];
  });
}

function selectionOf(
  tally: Tally,
  steps: readonly StepTaken<Paxos>[],
  toPrepare: readonly Response[],
): Selection | null {
  const { input, before } = steps.find((step) => isAcceptFor(tally, firstSent(step)))!;
  const { phase, task } = before.proposer;
  if (input.kind !== "message" || input.message.kind !== "promise" || phase.kind !== "preparing") return null;
  const [earlier, last] = [phase.highestAccepted, input.message.accepted];
  const senders = new Set([...phase.promises, input.from]);
  return {
    wanted: task!.value,
    quorum: toPrepare.filter(({ node, reply }) => senders.has(node) && reply.kind === "promise"),
    highestVote: last !== null && isAbove(last.ballot, earlier?.ballot ?? null) ? last : earlier,
  };
}
