import { originOf, type Trace } from "../../engine/sim/index.ts";
import { majority, type QuorumSystem, type SheetLens } from "../../protocols/core/index.ts";
import { singleDecreeSheet, type Message } from "../../protocols/single-decree/index.ts";
import { isRecord } from "../../text/index.ts";
import { formatValue, isBallot, kindOf } from "../words.ts";

const kinds = ["prepare", "promise", "accept", "accepted"];

/**
 * How to read a run: as its protocol declares, or else as a Paxos with the usual messages, whose acceptors are the nodes that
 * are sent a request.
 */
export function lensFor(trace: Trace, quorums: QuorumSystem | undefined): SheetLens<unknown> {
  const declared = originOf(trace)?.protocol.phrases?.picture?.sheet;
  if (declared !== undefined && quorums === undefined) return declared as SheetLens<unknown>;
  const asked = trace.events.flatMap((event) =>
    event.kind === "send" && ["prepare", "accept"].includes(kindOf(event.message)) ? event.to : [],
  );
  if (asked.length === 0)
    throw new RangeError("voteSheet: no node sends a message of the kind prepare or accept in this run.");
  const lens = singleDecreeSheet(quorums ?? majority([...new Set(asked)].sort((a, b) => a - b)));
  return {
    ...lens,
    read: (message) => (kinds.includes(kindOf(message)) ? lens.read(requirePaxos(message)) : []),
  };
}

/** A message with the same name but other fields would give a sheet that looks right and is not. */
function requirePaxos(message: unknown): Message<unknown> {
  const hasBallot = (data: unknown): data is Readonly<Record<string, unknown>> =>
    isRecord(data) && (typeof data["ballot"] === "number" || isBallot(data["ballot"]));
  const isProposal = (data: unknown): boolean => hasBallot(data) && "value" in data;
  const kind = kindOf(message);
  const fits =
    hasBallot(message) &&
    !("slot" in message) &&
    (kind === "prepare" ||
      (kind === "promise"
        ? message["accepted"] === null || isProposal(message["accepted"])
        : isProposal(message)));
  if (fits) return message as unknown as Message<unknown>;
  throw new RangeError(
    `voteSheet: cannot read the message ${formatValue(message, 120)}. It draws a single decision, whose messages are ` +
      "prepare { ballot }, promise { ballot, accepted: { ballot, value } or null }, accept { ballot, value } and accepted { ballot, value }.",
  );
}
