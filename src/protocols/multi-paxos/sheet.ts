import type { LogAct, LogSheetLens, QuorumSystem } from "../core/index.ts";
import type { Decision, Message } from "./messages.ts";
import type { Value } from "./values.ts";

/** Reads a run with fixed members as one vote sheet for each slot. */
export const multiPaxosSheet = <S, C, R>(
  quorums: QuorumSystem,
  format: (value: Value<C>) => string,
): LogSheetLens<Message<S, C, R>, Decision<S, C, R>> => ({
  voters: quorums.acceptors,
  isChosenBy: (voters) => quorums.isPhase2Quorum(voters),
  isOwnReplySilent: true,
  changesMembers: (message) => message.kind === "accept" && message.value.kind === "reconfigure",
  read: (message) => actsIn(message, format),
  applied: (decision) =>
    decision.kind === "applied" ? { slot: decision.slot, value: format(decision.value) } : undefined,
});

function actsIn<S, C, R>(message: Message<S, C, R>, format: (value: Value<C>) => string): readonly LogAct[] {
  if (!("ballot" in message)) return [];
  const { kind, ballot } = message;
  switch (kind) {
    case "prepare":
      return [{ kind: "ask", ballot, first: message.from }];
    case "promise": {
      const votes = message.accepted.map((vote) => ({ ...vote, value: format(vote.value) }));
      // The entries below `chosenBelow` are results, which need not be the sender's own votes.
      return [{ kind, ballot, votes, first: message.chosenBelow }];
    }
    case "accept":
      return [
        { kind: "propose", ballot, slot: message.slot, value: format(message.value) },
        { kind: "announce", ballot, commitIndex: message.chosenBelow },
      ];
    case "accepted":
      return [{ kind: "vote", ballot, slot: message.slot }];
    case "chosen":
    case "heartbeat":
      return [{ kind: "announce", ballot, commitIndex: message.chosenBelow }];
    default:
      return [];
  }
}
