/** The reasons that a Multi-Paxos node gives on the stage for refusing or ignoring a message. */
import {
  emptyArray,
  emptyQueue,
  formatBallot,
  isAbove,
  itemAt,
  sameBallot,
  withItem,
  type Arrival,
  type Ballot,
  type Obstacle,
} from "../core/index.ts";
import type { Accepted, Chosen, Nack, Promise } from "./messages.ts";
import { noOp, type Slot } from "./values.ts";
import type { MultiPaxos, NodeState } from "./vocabulary.ts";

type Obstacles = readonly (Obstacle<MultiPaxos> | false)[];

export function obstacles({ state, message }: Arrival<MultiPaxos>): Obstacles {
  switch (message.kind) {
    case "prepare":
    case "accept":
    case "heartbeat":
      return acceptorObstacles(state, message.ballot);
    case "promise":
    case "accepted":
    case "nack":
      return [replyObstacle(state, message)];
    case "chosen":
      return [learnerObstacle(state, message)];
    default:
      return [];
  }
}

function acceptorObstacles(state: NodeState, ballot: Ballot): Obstacles {
  const { promised, role } = state;
  const leaderless: NodeState = { ...state, role: { kind: "following", leader: null, isPatient: false } };
  return [
    promised !== null &&
      isAbove(promised, ballot) && {
        text: `${formatBallot(ballot)} is below my promise, ${formatBallot(promised)}.`,
        label: "promised",
        without: { state: { ...state, promised: ballot } },
      },
    {
      text: role.kind === "leading" ? "I am still leading." : "My election timeout has not expired yet.",
      without: { state: leaderless },
    },
  ];
}

function replyObstacle(state: NodeState, reply: Promise | Accepted | Nack): Obstacle<MultiPaxos> {
  const { role, replica } = state;
  const { ballot } = reply;
  const without = {
    state: reply.kind === "accepted" ? awaitingVotes(state, reply) : awaitingPromises(state, ballot),
  };
  if (role.kind === "following" || !sameBallot(role.ballot, ballot))
    return { text: `I am no longer working on ballot ${formatBallot(ballot)}.`, without };
  if (reply.kind === "accepted")
    return reply.slot < replica.next
      ? { text: `I already know that slot ${reply.slot} is chosen.`, label: "applied", without }
      : { text: "I have already counted that vote.", without };
  return role.kind === "leading"
    ? { text: `I already have enough promises for ${formatBallot(ballot)}.`, without }
    : { text: "I have already counted that promise.", label: "promises", without };
}

function learnerObstacle(state: NodeState, { ballot, chosenBelow }: Chosen): Obstacle<MultiPaxos> {
  const slot = Math.min(state.replica.next, chosenBelow - 1);
  const entry = itemAt(state.log, slot);
  const log = withItem(state.log, slot, { ballot, value: entry?.value ?? noOp });
  const without = { state: { ...beforeApplying(state, slot), log } };
  if (slot < state.replica.next)
    return { text: `I have already applied slot ${slot}.`, label: "applied", without };
  const text =
    entry === null
      ? `I have no entry in slot ${slot}.`
      : `My entry in slot ${slot} is from ballot ${formatBallot(entry.ballot)}, not ${formatBallot(ballot)}.`;
  return { text, label: "log", without };
}

const beforeApplying = (state: NodeState, slot: Slot): NodeState => ({
  ...state,
  replica: { ...state.replica, next: slot },
});

const awaitingPromises = (state: NodeState, ballot: Ballot): NodeState => ({
  ...state,
  role: { kind: "campaigning", ballot, promises: [], reported: emptyArray },
});

/** The node as the leader of the ballot, before it has counted any vote in the slot. */
const awaitingVotes = (state: NodeState, { ballot, slot }: Accepted): NodeState => ({
  ...beforeApplying(state, slot),
  role: {
    kind: "leading",
    ballot,
    promises: [],
    prepared: 0,
    reported: emptyArray,
    inFlight: [{ value: noOp, acceptors: [] }],
    sentBefore: slot,
    queue: emptyQueue,
    held: "no",
    seen: emptyArray,
    reconfigurations: emptyArray,
    heard: [],
    unheard: 0,
    responsive: [],
    lease: null,
  },
});
