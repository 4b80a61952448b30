import { itemsFrom, type Ballot, type QuorumSystem } from "../core/index.ts";
import { commandLens, messageLens } from "../core/parts.ts";
import type { Content } from "./log.ts";
import type { Decision, Message, Request } from "./messages.ts";
import { raftMessages } from "./phrases.ts";
import type { PersistentState, Raft } from "./vocabulary.ts";

/** Maps a decision to a log event, for the properties of replicated logs. */
export function logEventIn<S, C, R>(decision: Decision<S, C, R>) {
  switch (decision.kind) {
    case "applied": {
      const { kind, index, term, content, executed } = decision;
      return { kind, slot: index - 1, executed, entry: { term, content, executed } };
    }
    case "restored":
      // Slots count from 0 and indices from 1, so a snapshot up to and including index i covers exactly the slots below i.
      return { kind: decision.kind, slot: decision.index };
    case "reconfigured":
    case "answered":
    case "read":
      return null;
  }
}

/** The session lens of Raft, which extracts the commands of clients and their results. */
export function sessionsOf<S, C, R>() {
  return {
    asked(request: Request<C>) {
      if (request.kind !== "execute" && request.kind !== "read") return null;
      const { client, sequence, command: operation } = request;
      return { client, sequence, operation };
    },
    answered: (decision: Decision<S, C, R>) =>
      decision.kind === "answered" || decision.kind === "read" ? decision : null,
  };
}

/**
 * The monitoring lens of Raft, for metrics and alarms. It reports terms as ballots, elections as phase 1 and
 * replication as phase 2, with slots counted from 0.
 */
export function raftMonitoring<S, C, R>(quorums: QuorumSystem) {
  type ProtocolMessage = Message<S, C, R>;
  type Timer = Raft<S, C, R>["timer"];
  return {
    quorums,
    asked: (request: Request<C>) =>
      request.kind === "execute" ? { session: request.client, sequence: request.sequence } : null,
    settled: commandLens.settled,
    ...messageLens(raftMessages),
    campaign: (message: ProtocolMessage) =>
      message.kind === "request-vote" ? { round: message.term, node: message.candidateId } : null,
    leads: (message: ProtocolMessage): Ballot | null =>
      message.kind === "append-entries" || message.kind === "install-snapshot"
        ? { round: message.term, node: message.leaderId }
        : null,
    // Only non-leaders run the election timer: a leader cancels it, and sets it again when it steps down.
    isFollowersTimer: (timer: Timer) => timer === "election",
    isRepeat: (message: ProtocolMessage, timer: Timer) =>
      timer === "heartbeat"
        ? message.kind === "install-snapshot" ||
          (message.kind === "append-entries" && message.entries.length > 0)
        : timer === "retry" && message.kind === "forward",
    vote,
    votesSilently: true,
    // A refused vote does not say why: the cause may be the candidate's log rather than a higher term.
    refusal: () => null,
  };
}

/** The phase, ballot and slot that a message acknowledges, or null if it is not a vote. */
function vote(message: Message) {
  if (message.kind === "request-vote-reply") {
    const { term: round, candidateId: node } = message;
    return message.voteGranted ? { phase: 1 as const, ballot: { round, node }, slot: null } : null;
  }
  if (message.kind !== "append-entries-reply" || message.outcome.kind !== "matched") return null;
  const { term: round, leaderId: node, outcome } = message;
  const slot = outcome.matchIndex - 1;
  return slot < 0 ? null : { phase: 2 as const, ballot: { round, node }, slot };
}

/** Converts a server's persisted log for the figures, in which slots count from 0 and a term is a ballot without a node. */
export function logOnDisk<S, C, R>({ log }: Pick<PersistentState<S, C, R>, "log">) {
  const entries = itemsFrom(log.entries).map(({ index, item: { term, content } }) => ({
    slot: index - 1,
    ballot: { round: term, node: 0 },
    ...contentIn(content),
  }));
  return { start: log.base.index, entries };
}

function contentIn<C>(content: Content<C>): { readonly commands: readonly C[]; readonly other?: string } {
  switch (content.kind) {
    case "no-op":
      return { commands: [] };
    case "command":
      return { commands: [content.command] };
    case "configuration":
      return { commands: [], other: `members ${content.members.join(", ")}` };
  }
}
