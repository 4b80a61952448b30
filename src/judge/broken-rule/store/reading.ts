/** Reads a store's messages as those of Multi-Paxos. They need the four kinds of lesson 05, a `ballot`, and in phase 2 a `slot`. */
import type { LogAct, SheetBallot } from "../../../protocols/core/index.ts";
import { isRecord } from "../../../text/index.ts";
import { kindOf } from "../../../figures/index.ts";
import { oneLine } from "../../core/sentences.ts";
import { fieldOf, isSheetBallot, label, partsOf, type Part } from "../data.ts";
import { paxosKinds } from "../reading.ts";

/** Names the clients' operations in a proposal, however they are wrapped. Each write of a run has its own value. */
function commandIn(proposal: unknown): string {
  const operations = partsOf(proposal).flatMap(({ data }) => {
    const [kind, key] = [fieldOf(data, "kind"), fieldOf(data, "key")];
    if (typeof key !== "string") return [];
    if (kind === "get") return `get ${oneLine(key, 40)}`;
    return kind === "put" || kind === "append" ? `${kind} ${label(fieldOf(data, "value"))}` : [];
  });
  return operations.join(", ") || "no-op";
}

const isSlot = (data: unknown): data is number => Number.isSafeInteger(data) && (data as number) >= 0;

/** A reported vote has its slot in a field, before it in an entry of a `Map`, or as its key in an object. */
function slotOf({ data, key, parent }: Part): unknown {
  const own = fieldOf(data, "slot");
  if (own !== undefined) return own;
  if (Array.isArray(parent?.data)) return key === "1" ? parent.data[0] : undefined;
  return /^\d+$/.test(key) ? Number(key) : undefined;
}

/** The votes that a promise reports. Null for one whose slot cannot be told. */
export const reportsIn = (promise: unknown) =>
  partsOf(promise)
    .slice(1)
    .flatMap((part) => {
      const [ballot, slot] = [fieldOf(part.data, "ballot"), slotOf(part)];
      if (!isSheetBallot(ballot)) return [];
      return [isSlot(slot) ? { slot, ballot, value: commandIn(part.data) } : null];
    });

/** Undefined for a message of another kind, and null for one that cannot be read. */
export function logActOf(message: unknown): LogAct | null | undefined {
  const kind = kindOf(message);
  if (!paxosKinds.includes(kind) || !isRecord(message)) return undefined;
  const { slot, first } = message;
  const ballot = message["ballot"] as SheetBallot;
  // A flag such as `ok` could reverse the meaning of a message.
  if (!isSheetBallot(ballot) || Object.values(message).some((field) => typeof field === "boolean"))
    return null;
  if (kind === "prepare") return { kind: "ask", ballot, first: isSlot(first) ? first : 0 };
  if (kind === "promise") return { kind, ballot, votes: reportsIn(message).filter((vote) => vote !== null) };
  if (!isSlot(slot)) return null;
  return kind === "accept"
    ? { kind: "propose", ballot, slot, value: commandIn(message) }
    : { kind: "vote", ballot, slot };
}
