import type { Group } from "../byzantine/group.ts";
import { flexible, nodes, type Ballot } from "../core/index.ts";
import { commandLens, commandSessions, messageLens } from "../core/parts.ts";
import type { Decision, Message, View } from "./messages.ts";
import { pbftMessages } from "./phrases.ts";
import { primaryOf } from "./replica.ts";
import type { Pbft } from "./vocabulary.ts";

/**
 * Maps a decision to a log event, for the properties of replicated logs. Sequence numbers count from 1, and slots from 0.
 */
export function logEventIn<S, C, R>(decision: Decision<S, C, R>) {
  switch (decision.kind) {
    case "executed": {
      const { sequence, digest, executed } = decision;
      return { kind: "applied" as const, slot: sequence - 1, executed, entry: { digest, executed } };
    }
    case "restored":
      return { kind: decision.kind, slot: decision.sequence };
    case "answered":
      return null;
  }
}

/** The session lens of PBFT, which extracts the commands of clients and their results. */
export const sessionsOf = <S, C, R>() => commandSessions<C, Decision<S, C, R>>();

/** Extracts the commands that clients submit and that nodes execute. */
export function askedAndExecuted<S, C, R>() {
  return {
    asked: sessionsOf<S, C, R>().asked,
    executed: (decision: Decision<S, C, R>) => (decision.kind === "executed" ? decision.executed : null),
  };
}

/** The monitoring lens of PBFT, which reports views as ballots and commits as votes. */
export function pbftMonitoring<S, C, R>(group: Group) {
  type ProtocolMessage = Message<S, C, R>;
  type Timer = Pbft<S, C, R>["timer"];
  const ballotOf = (view: View): Ballot => ({ round: view, node: primaryOf(view, group) });
  return {
    quorums: flexible(nodes(group.nodes), { phase1: group.quorum, phase2: group.quorum }),
    ...commandLens,
    ...messageLens(pbftMessages),
    // No replica campaigns for itself, so the new-view message is the closest equivalent.
    campaign: (message: ProtocolMessage) => (message.kind === "new-view" ? ballotOf(message.view) : null),
    leads: (message: ProtocolMessage) =>
      message.kind === "new-view" || message.kind === "pre-prepare" ? ballotOf(message.view) : null,
    // Only backups run the view-change timer while a view is active.
    isFollowersTimer: (timer: Timer) => timer === "view change",
    isRepeat: ({ kind }: ProtocolMessage, timer: Timer) =>
      (timer === "retry" && kind === "request") || (timer === "status" && kind === "view-change"),
    vote: (message: ProtocolMessage) => {
      switch (message.kind) {
        case "view-change":
          return { phase: 1 as const, ballot: ballotOf(message.view), slot: null };
        case "commit":
          return { phase: 2 as const, ballot: ballotOf(message.view), slot: message.sequence - 1 };
        default:
          return null;
      }
    },
    votesSilently: true,
    // A replica ignores messages from earlier views instead of rejecting them.
    refusal: () => null,
  };
}
