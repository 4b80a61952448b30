// Why a server may refuse or ignore a message, in its own words.
import { emptyArray, type Arrival, type Name, type NodeId, type Obstacle } from "../core/index.ts";
import { lastOf, termAt } from "./log.ts";
import type {
  AppendEntries,
  AppendEntriesReply,
  PreVote,
  RequestVote,
  RequestVoteReply,
} from "./messages.ts";
import { unknownProgress } from "./replication.ts";
import type { Raft, Role, ServerState, Settings } from "./vocabulary.ts";

type Obstacles = readonly (Obstacle<Raft> | false)[];

const follower: Role = { kind: "follower", leader: null };

export function obstaclesTo(arrival: Arrival<Raft>, settings: Settings, name: Name): Obstacles {
  const { state, message, from, self } = arrival;
  switch (message.kind) {
    case "request-vote": {
      const voteIsTaken = staleTerm(state, message) || earlierVote(state, message, self, name);
      return [
        settings.isSticky && liveLeader(state, name),
        ...eitherOrBoth(voteIsTaken, betterLog(state, message, settings)),
      ];
    }
    case "pre-vote":
      return eitherOrBoth(liveLeader(state, name), betterLog(state, message, settings));
    case "append-entries":
      return eitherOrBoth(staleTerm(state, message), mismatch(state, message));
    case "request-vote-reply":
      return [uncountedVote(state, message, from, name)];
    case "append-entries-reply":
      return [unneededReply(state, message, from, name)];
    case "install-snapshot":
    case "timeout-now":
      return [staleTerm(state, message)];
    default:
      return [];
  }
}

/** If two obstacles apply at once, removing either alone changes nothing, so the server names both. */
const both = (inState: Obstacle<Raft>, inMessage: Obstacle<Raft>): Obstacle<Raft> => ({
  ...inState,
  text: `${inState.text} ${inMessage.text}`,
  without: { ...inState.without, ...inMessage.without },
});

const eitherOrBoth = (inState: Obstacle<Raft> | false, inMessage: Obstacle<Raft> | false): Obstacles => [
  inState,
  inMessage,
  inState && inMessage && both(inState, inMessage),
];

/** @param role the role in which the server would have acted on the message during its term. */
const staleTerm = (
  state: ServerState,
  { term }: { readonly term: number },
  role: Role = follower,
): Obstacle<Raft> | false =>
  term < state.currentTerm && {
    text: `Term ${term} is below my term, ${state.currentTerm}.`,
    label: "term",
    without: { state: { ...state, currentTerm: term, votedFor: null, role } },
  };

function earlierVote(
  state: ServerState,
  { term, candidateId }: RequestVote,
  self: NodeId,
  name: Name,
): Obstacle<Raft> | false {
  const { currentTerm, votedFor } = state;
  if (term !== currentTerm || votedFor === null || votedFor === candidateId) return false;
  return {
    text: `I have voted for ${votedFor === self ? "myself" : name(votedFor)} in term ${term}.`,
    label: "vote",
    without: { state: { ...state, votedFor: null, ...(votedFor === self && { role: follower }) } },
  };
}

function liveLeader(state: ServerState, name: Name): Obstacle<Raft> | false {
  const { role } = state;
  const without = { state: { ...state, role: follower } };
  if (role.kind === "leader") return { text: "I am still the leader.", without };
  return (
    role.kind === "follower" &&
    role.leader !== null && { text: `I still hear from my leader, ${name(role.leader)}.`, without }
  );
}

function betterLog(
  { log }: ServerState,
  message: RequestVote | PreVote,
  { rules }: Settings,
): Obstacle<Raft> | false {
  const mine = lastOf(log);
  const theirs = { index: message.lastLogIndex, term: message.lastLogTerm };
  if (rules.isUpToDate(theirs, mine)) return false;
  // The rule in force may be a wrong one, so ask it whether the terms are what matters.
  const isTermDecisive = mine.term > theirs.term && !rules.isUpToDate({ ...theirs, index: mine.index }, mine);
  if (!isTermDecisive && mine.index <= theirs.index) return false;
  return {
    text:
      isTermDecisive && theirs.index > 0
        ? `My log ends in term ${mine.term}, and yours only in term ${theirs.term}.`
        : "My log is longer than yours.",
    label: "log",
    without: {
      message: { ...message, lastLogIndex: mine.index, ...(isTermDecisive && { lastLogTerm: mine.term }) },
    },
  };
}

function mismatch({ log }: ServerState, message: AppendEntries): Obstacle<Raft> | false {
  const { prevLogIndex, prevLogTerm } = message;
  const term = termAt(log, prevLogIndex);
  if (term === prevLogTerm) return false;
  const previous = term === null ? lastOf(log) : { index: prevLogIndex, term };
  return {
    text:
      term === null
        ? `I have no entry at index ${prevLogIndex}.`
        : `My entry at index ${prevLogIndex} is from term ${term}, not ${prevLogTerm}.`,
    label: "log",
    without: { message: { ...message, prevLogIndex: previous.index, prevLogTerm: previous.term } },
  };
}

function uncountedVote(
  state: ServerState,
  message: RequestVoteReply,
  from: NodeId,
  name: Name,
): Obstacle<Raft> {
  const candidate: Role = { kind: "candidate", votes: [] };
  const without = { state: { ...state, role: candidate } };
  const late =
    staleTerm(state, message, candidate) ||
    (state.role.kind !== "candidate" && {
      text: state.role.kind === "leader" ? "I am already the leader." : "I am no longer a candidate.",
      without,
    });
  if (message.voteGranted)
    return late || { text: `I have already counted ${name(from)}’s vote.`, label: "votes", without };
  const text = "A refusal does not count.";
  const granted = { message: { ...message, voteGranted: true } };
  return late ? both(late, { text, without: granted }) : { text, without: granted };
}

function unneededReply(
  state: ServerState,
  message: AppendEntriesReply,
  from: NodeId,
  name: Name,
): Obstacle<Raft> {
  const { term, outcome } = message;
  if (outcome.kind === "stale")
    return {
      text: `I have already reached term ${state.currentTerm}.`,
      label: "term",
      without: { state: { ...state, currentTerm: term - 1 } },
    };
  const nextIndex = outcome.kind === "matched" ? outcome.matchIndex : outcome.prevLogIndex + 1;
  const awaitingReply: Role = {
    kind: "leader",
    followers: [unknownProgress(from, nextIndex)],
    seen: emptyArray,
    heard: [],
    unheard: 0,
    confirming: [],
    successor: null,
  };
  return (
    staleTerm(state, message, awaitingReply) || {
      text:
        state.role.kind === "leader"
          ? `This tells me nothing new about ${name(from)}’s log.`
          : "I am no longer the leader.",
      without: { state: { ...state, role: awaitingReply } },
    }
  );
}
