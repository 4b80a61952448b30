import type { Ballot, NodeId } from "../../protocols/core/index.ts";
import {
  acceptorRole,
  proposerRole,
  randomisedBackoff,
  type AcceptorState,
  type Message,
} from "../../protocols/single-decree/index.ts";
import { five, quorums, type Choices } from "./kind.ts";

/** All ballots belong to this node, which is not an acceptor, so a paper shows only their rounds. */
const proposerId = 5;
const acceptor = acceptorRole<string>();
const proposer = proposerRole<string>();
const context = { self: proposerId, quorums, retry: randomisedBackoff() };

export const ballotOf = (round: number): Ballot => ({ round, node: proposerId });

export interface Vote {
  readonly acceptor: NodeId;
  readonly ballot: number;
  readonly value: string;
}

export interface PaxosRun {
  readonly votes: readonly Vote[];
  readonly disks: readonly AcceptorState<string>[];
}

/** Runs phase 1 with the acceptors in `heard`, in that order. Returns the value that is proposed, and the disks afterwards. */
export function runPhase1(
  before: readonly AcceptorState<string>[],
  round: number,
  ownValue: string,
  heard: readonly NodeId[],
): { readonly value: string; readonly disks: AcceptorState<string>[] } {
  const disks = [...before];
  let { state } = proposer.onPropose(
    { ...proposer.initial, highest: ballotOf(round - 1) },
    ownValue,
    context,
  );
  for (const node of heard) {
    const reply = acceptor.onPrepare(disks[node]!, proposerId, { kind: "prepare", ballot: ballotOf(round) });
    disks[node] = reply.state;
    for (const effect of reply.effects)
      if (effect.kind === "send" && effect.message.kind === "promise")
        ({ state } = proposer.onPromise(state, node, effect.message, context));
  }
  if (state.phase.kind !== "accepting") throw new Error(`Ballot ${round} did not complete phase 1.`);
  return { value: state.phase.value, disks };
}

/** A run of the course's acceptors and proposers, in which an *accept* may be lost, or arrive during a later ballot. */
export function runPaxos(choices: Choices, ballots: number, maxAccepts: number): PaxosRun {
  const ownValues = choices.shuffle(["A", "B", "C", "D", "E", "F"]).slice(0, ballots);
  const votes: Vote[] = [];
  let disks = five.map(() => acceptor.initial);
  let late: Vote[] = [];
  let ballot = 0;
  for (const ownValue of ownValues) {
    choices.nextRound();
    ballot += choices.integer(1, 2);
    const phase1 = runPhase1(disks, ballot, ownValue, choices.shuffle(five).slice(0, 3));
    ({ disks } = phase1);
    const asked = choices.shuffle(five).slice(0, choices.integer(1, maxAccepts));
    const sent = asked.map((node) => ({ acceptor: node, ballot, value: phase1.value }));
    const arriving = choices.shuffle([...late, ...sent]);
    late = arriving.splice(choices.integer(1, arriving.length));
    for (const vote of arriving) {
      const accept: Message<string> = { kind: "accept", ballot: ballotOf(vote.ballot), value: vote.value };
      const { state, effects } = acceptor.onAccept(disks[vote.acceptor]!, proposerId, accept, [proposerId]);
      disks[vote.acceptor] = state;
      if (effects.some((effect) => effect.kind === "send" && effect.message.kind === "accepted"))
        votes.push(vote);
    }
  }
  return { votes, disks };
}
