import { majority, nodes, type Ballot } from "../core/index.ts";
import { commandLens, commandSessions, messageLens } from "../core/parts.ts";
import type { Decision, Message, ViewNumber } from "./messages.ts";
import { replicationMessages } from "./phrases.ts";
import type { ViewstampedReplication } from "./vocabulary.ts";

/** Maps a decision to a log event, for the properties of replicated logs. Op-numbers count from 1, and slots from 0. */
export function logEventIn<S, C, R>(decision: Decision<S, C, R>) {
  switch (decision.kind) {
    case "executed": {
      const { opNumber, operation, executed } = decision;
      return { kind: "applied" as const, slot: opNumber - 1, executed, entry: { operation, executed } };
    }
    case "restored":
      return { kind: "restored" as const, slot: decision.opNumber };
    case "answered":
      return null;
  }
}

/** The session lens of Viewstamped Replication, which extracts the commands of clients and their results. */
export const sessionsOf = <S, C, R>() => commandSessions<C, Decision<S, C, R>>();

/** The monitoring lens of Viewstamped Replication, which reports views as ballots. */
export function replicationMonitoring<S, C, R>(replicas: number) {
  type ProtocolMessage = Message<S, C, R>;
  type Timer = ViewstampedReplication<S, C, R>["timer"];
  const ballotOf = (view: ViewNumber): Ballot => ({ round: view, node: view % replicas });
  return {
    quorums: majority(nodes(replicas)),
    ...commandLens,
    ...messageLens(replicationMessages),
    campaign: (message: ProtocolMessage) =>
      message.kind === "start-view-change" ? ballotOf(message.view) : null,
    leads: (message: ProtocolMessage) => {
      switch (message.kind) {
        case "start-view":
        case "prepare":
        case "commit":
          return ballotOf(message.view);
        default:
          return null;
      }
    },
    // The primary does not run the view-change timer: a new primary cancels it.
    isFollowersTimer: (timer: Timer) => timer === "view-change",
    isRepeat: ({ kind }: ProtocolMessage, timer: Timer) =>
      timer === "heartbeat" ? kind !== "commit" : timer === "retry" && kind === "request",
    vote: (message: ProtocolMessage) => {
      switch (message.kind) {
        case "do-view-change":
          return { phase: 1 as const, ballot: ballotOf(message.view), slot: null };
        case "prepare-ok":
          return { phase: 2 as const, ballot: ballotOf(message.view), slot: message.opNumber - 1 };
        default:
          return null;
      }
    },
    votesSilently: true,
    // A replica ignores messages from earlier views instead of rejecting them.
    refusal: () => null,
  };
}
