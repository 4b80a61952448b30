import { itemsFrom, type ClientCommand, type QuorumSystem } from "../core/index.ts";
import { messageLens } from "../core/parts.ts";
import type { Decision, Message, Request } from "./messages.ts";
import { multiPaxosMessages } from "./phrases.ts";
import { commandsIn, type Reconfigure } from "./values.ts";
import type { PersistentState, MultiPaxos } from "./vocabulary.ts";

/** Maps a decision to a log event, for the properties of replicated logs. */
export function logEventIn<S, C, R>(decision: Decision<S, C, R>) {
  switch (decision.kind) {
    case "applied": {
      const { kind, slot, value, executed } = decision;
      return { kind, slot, executed, entry: { value, executed } };
    }
    case "restored":
      return { kind: decision.kind, slot: decision.slot };
    case "reconfigured":
    case "answered":
    case "read":
      return null;
  }
}

/** The session lens of Multi-Paxos, which extracts the commands of clients and their results. */
export function sessionsOf<S, C, R>() {
  return {
    asked(request: Request<C>) {
      if (request.kind === "reconfigure") return null;
      const { client, sequence, command: operation } = request;
      return { client, sequence, operation };
    },
    answered: (decision: Decision<S, C, R>) =>
      decision.kind === "answered" || decision.kind === "read" ? decision : null,
  };
}

/** The monitoring lens of Multi-Paxos, for metrics and alarms. */
export function multiPaxosMonitoring<S, C, R>(quorums: QuorumSystem) {
  type ProtocolMessage = Message<S, C, R>;
  type Timer = MultiPaxos<S, C, R>["timer"];
  return {
    quorums,
    asked: (request: Pick<ClientCommand, "client" | "sequence"> | Reconfigure) =>
      "client" in request ? { session: request.client, sequence: request.sequence } : null,
    // Every decision that names a client is a reply.
    settled: (decision: Decision<S, C, R>) =>
      "client" in decision ? { session: decision.client, sequence: decision.sequence } : null,
    ...messageLens(multiPaxosMessages),
    campaign: (message: ProtocolMessage) => (message.kind === "prepare" ? message.ballot : null),
    leads: (message: ProtocolMessage) =>
      message.kind === "heartbeat" || message.kind === "accept" ? message.ballot : null,
    // Only non-leaders run the election timer: a leader cancels it, and sets it again when it steps down.
    isFollowersTimer: (timer: Timer) => timer === "election",
    isRepeat: ({ kind }: ProtocolMessage, timer: Timer) =>
      timer === "heartbeat"
        ? kind === "accept" || kind === "prepare"
        : timer === "retry" && kind === "forward",
    vote,
    votesSilently: true,
    refusal: (message: ProtocolMessage) => (message.kind === "nack" ? message : null),
  };
}

/** The phase, ballot and slot that a message acknowledges, or null if it is not a vote. */
function vote(message: Message) {
  if (message.kind === "promise") return { phase: 1 as const, ballot: message.ballot, slot: null };
  return message.kind === "accepted"
    ? { phase: 2 as const, ballot: message.ballot, slot: message.slot }
    : null;
}

/** Converts a node's persisted log for the figures. */
export function logOnDisk<S, C, R>({
  log,
  logStart: start,
}: Pick<PersistentState<S, C, R>, "log" | "logStart">) {
  const entries = itemsFrom(log, start).map(({ index: slot, item: { ballot, value } }) => {
    const other = value.kind === "reconfigure" ? { other: `members ${value.number}` } : {};
    return { slot, ballot, commands: commandsIn(value).map(({ command }) => command), ...other };
  });
  return { start, entries };
}
