import { majority, nodes, type Ballot, type NodeId } from "../core/index.ts";
import { commandLens, commandSessions, messageLens } from "../core/parts.ts";
import type { Decision, Message } from "./messages.ts";
import { zabMessages } from "./phrases.ts";
import type { Zab } from "./vocabulary.ts";

/** Maps a decision to a log event, for the properties of replicated logs. A position in the history is a slot. */
export function logEventIn<S, C, R>(decision: Decision<S, C, R>) {
  switch (decision.kind) {
    case "delivered": {
      const { place: slot, transaction, executed } = decision;
      return { kind: "applied" as const, slot, executed, entry: { transaction, executed } };
    }
    case "restored":
      return { kind: decision.kind, slot: decision.delivered };
    case "answered":
      return null;
  }
}

/** The session lens of Zab, which extracts the commands of clients and their results. */
export const sessionsOf = <S, C, R>() => commandSessions<C, Decision<S, C, R>>();

/**
 * The monitoring lens of Zab, which reports epochs as ballots. Messages do not name the leader of their epoch, so the
 * ballot's node is always 0. That is unambiguous because an epoch has at most one leader.
 */
export function zabMonitoring<S, C, R>(processes: number) {
  type ProtocolMessage = Message<S, C, R>;
  type Timer = Zab<S, C, R>["timer"];
  const ballotOf = (epoch: number, node: NodeId = 0): Ballot => ({ round: epoch, node });
  return {
    quorums: majority(nodes(processes)),
    ...commandLens,
    ...messageLens(zabMessages),
    campaign: (message: ProtocolMessage) => (message.kind === "newepoch" ? ballotOf(message.epoch) : null),
    // A process counts as the leader only once a quorum has synchronised with it.
    leads: (message: ProtocolMessage) =>
      message.kind === "commit-ld" || message.kind === "propose" || message.kind === "commit"
        ? ballotOf(message.epoch)
        : null,
    // An established leader does not run the election timer.
    isFollowersTimer: (timer: Timer) => timer === "election",
    isRepeat: ({ kind }: ProtocolMessage, timer: Timer) =>
      timer === "heartbeat" ? kind !== "ping" : timer === "retry" && kind === "request",
    vote: (message: ProtocolMessage) => {
      switch (message.kind) {
        case "ack-e":
          return { phase: 1 as const, ballot: ballotOf(message.epoch), slot: null };
        case "ack":
          return { phase: 2 as const, ballot: ballotOf(message.epoch), slot: message.zxid.counter };
        default:
          return null;
      }
    },
    votesSilently: true,
    refusal: () => null,
  };
}
