import { originOf, type Trace } from "../../engine/sim/index.ts";
import { majority, type QuorumSystem, type SheetLens } from "../../protocols/core/index.ts";
import { singleDecreeSheet } from "../../protocols/single-decree/index.ts";
import { formatList } from "../../text/index.ts";
import { kindOf } from "../words.ts";
import { isPaxosKind, requirePaxos, unreadable } from "./messages.ts";
import { findRenamedKind } from "./renamed.ts";
import { distinct } from "./sheet.ts";

interface LensOptions {
  readonly quorums?: QuorumSystem | undefined;
  readonly translate?: ((message: unknown) => unknown) | undefined;
  /** The events that will be drawn. Default: all. */
  readonly events?: Trace["events"];
}

/**
 * How to read a run: as its protocol declares, or else as a Paxos with the usual messages, whose acceptors are the nodes that
 * are sent a request.
 */
export function lensFor(
  trace: Trace,
  { quorums, translate, events = trace.events }: LensOptions = {},
): SheetLens<unknown> {
  const declared = originOf(trace)?.protocol.phrases?.picture?.sheet;
  if (declared !== undefined && quorums === undefined && translate === undefined)
    return declared as SheetLens<unknown>;
  const standard = translate ?? ((message: unknown) => message);
  const sent = trace.events.flatMap((event) =>
    event.kind === "send"
      ? { to: event.to, kind: kindOf(standard(event.message)), own: kindOf(event.message) }
      : [],
  );
  const asked = sent.flatMap(({ to, kind }) => (kind === "prepare" || kind === "accept" ? to : []));
  const none = translate === undefined ? "no node sends a message" : "translate returns no message";
  if (asked.length === 0) {
    const own = distinct(sent.map(({ own }) => `"${own}"`));
    const others = own.length === 0 ? "" : ` It has only ${formatList(own)}.`;
    throw unreadable(`${none} of the kind prepare or accept in this run.${others}`);
  }
  const paxos = singleDecreeSheet(quorums ?? majority(distinct(asked).toSorted((a, b) => a - b)));
  const read: SheetLens<unknown>["read"] = (original) => {
    const message = standard(original);
    return isPaxosKind(kindOf(message)) ? paxos.read(requirePaxos(message, original)) : [];
  };
  const renamed = findRenamedKind(events, read, new Set(sent.map(({ kind }) => kind)));
  if (renamed !== undefined)
    throw unreadable(
      `${none} of the kind ${renamed.kind} in this run, but "${kindOf(renamed.message)}" seems to take its place.`,
    );
  return { ...paxos, read };
}
