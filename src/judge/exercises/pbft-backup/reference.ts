import { object, string, nullable, type InferOutput } from "valibot";
import { digestOf } from "../../../protocols/byzantine/index.ts";
import type { NodeId, NodeSet } from "../../../protocols/core/index.ts";
import type { Json } from "../../core/plain-data.ts";
import { whole, nodeIds } from "../../core/shapes.ts";

export interface Ordering {
  readonly view: number;
  readonly sequence: number;
  readonly digest: string;
}

export interface PrePrepare extends Ordering {
  readonly kind: "pre-prepare";
  readonly batch: readonly Json[];
  readonly replica: NodeId;
}

export interface Vote extends Ordering {
  readonly kind: "prepare" | "commit";
  readonly replica: NodeId;
}

export type Log = readonly (PrePrepare | Vote)[];

export interface Backup {
  readonly faults: number;
  readonly view: number;
  readonly isActive: boolean;
  readonly low: number;
  readonly logSize: number;
  readonly log: Log;
}

export const certificateSchema = object({ view: whole, sequence: whole, digest: string(), backups: nodeIds });
export type Certificate = InferOutput<typeof certificateSchema>;

export interface ViewChange {
  readonly view: number;
  readonly replica: NodeId;
  readonly stable: number;
  readonly prepared: readonly Certificate[];
}

export const orderSchema = object({ sequence: whole, digest: nullable(string()) });
export type Order = InferOutput<typeof orderSchema>;

export interface NewView {
  readonly view: number;
  readonly replica: NodeId;
  readonly viewChanges: readonly ViewChange[];
  readonly orders: readonly Order[];
}

export interface PbftBackupModule {
  readonly mayAccept: (backup: Backup, message: PrePrepare) => boolean;
  readonly isPrepared: (log: Log, ordering: Ordering, faults: number) => boolean;
  readonly isCommittedLocal: (log: Log, ordering: Ordering, faults: number) => boolean;
  readonly certificates: (log: Log, stable: number, faults: number) => readonly Certificate[];
  readonly ordersOf: (viewChanges: readonly ViewChange[]) => readonly Order[];
  readonly isJustified: (newView: NewView, faults: number) => boolean;
}

export const primaryOf = (view: number, faults: number): NodeId => view % (3 * faults + 1);

function mayAccept(backup: Backup, message: PrePrepare): boolean {
  const { faults, view, isActive, low, logSize, log } = backup;
  const { sequence, digest } = message;
  return (
    isActive &&
    message.view === view &&
    message.replica === primaryOf(view, faults) &&
    low < sequence &&
    sequence <= low + logSize &&
    digestOf(message.batch) === digest &&
    !isContradicted(log, message)
  );
}

/** Whether the log has a pre-prepare with another digest for the same view and sequence number. */
export const isContradicted = (log: Log, { view, sequence, digest }: Ordering): boolean =>
  log.some(
    (other) =>
      other.kind === "pre-prepare" &&
      other.view === view &&
      other.sequence === sequence &&
      other.digest !== digest,
  );

export const votesFor = (log: Log, kind: Log[number]["kind"], ordering: Ordering): Log =>
  log.filter(
    (message) =>
      message.kind === kind &&
      message.view === ordering.view &&
      message.sequence === ordering.sequence &&
      message.digest === ordering.digest,
  );

/** The distinct senders, in ascending order. */
export const senders = (messages: Log): NodeSet =>
  [...new Set(messages.map(({ replica }) => replica))].sort((a, b) => a - b);

export const isOrdered = (log: Log, ordering: Ordering): boolean =>
  votesFor(log, "pre-prepare", ordering).length > 0;

/** The backups that have sent a matching prepare. */
export const backupsOf = (log: Log, ordering: Ordering, faults: number): NodeSet =>
  senders(votesFor(log, "prepare", ordering)).filter(
    (replica) => replica !== primaryOf(ordering.view, faults),
  );

const isPrepared = (log: Log, ordering: Ordering, faults: number): boolean =>
  isOrdered(log, ordering) && backupsOf(log, ordering, faults).length >= 2 * faults;

const isCommittedLocal = (log: Log, ordering: Ordering, faults: number): boolean =>
  isPrepared(log, ordering, faults) && senders(votesFor(log, "commit", ordering)).length >= 2 * faults + 1;

function certificates(log: Log, stable: number, faults: number): readonly Certificate[] {
  const latest = new Map<number, Certificate>();
  for (const message of log) {
    const { kind, view, sequence, digest } = message;
    if (kind !== "pre-prepare" || sequence <= stable || !isPrepared(log, message, faults)) continue;
    if ((latest.get(sequence)?.view ?? -1) >= view) continue;
    latest.set(sequence, { view, sequence, digest, backups: backupsOf(log, message, faults) });
  }
  return [...latest.values()].sort((a, b) => a.sequence - b.sequence);
}

function ordersOf(viewChanges: readonly ViewChange[]): readonly Order[] {
  const low = Math.max(0, ...viewChanges.map(({ stable }) => stable));
  const prepared = viewChanges
    .flatMap((viewChange) => viewChange.prepared)
    .toSorted((a, b) => b.view - a.view);
  const high = Math.max(low, ...prepared.map(({ sequence }) => sequence));
  return Array.from({ length: high - low }, (_, nth) => {
    const sequence = low + 1 + nth;
    const latest = prepared.find((certificate) => certificate.sequence === sequence);
    return { sequence, digest: latest?.digest ?? null };
  });
}

function isJustified(newView: NewView, faults: number): boolean {
  const { view, replica, viewChanges, orders } = newView;
  const voters = new Set(viewChanges.map((viewChange) => viewChange.replica));
  const due = ordersOf(viewChanges);
  return (
    replica === primaryOf(view, faults) &&
    voters.size >= 2 * faults + 1 &&
    voters.size === viewChanges.length &&
    viewChanges.every((viewChange) => viewChange.view === view && hasValidCertificates(viewChange, faults)) &&
    orders.length === due.length &&
    due.every(({ sequence, digest }, nth) => {
      const order = orders[nth];
      return order?.sequence === sequence && order.digest === digest;
    })
  );
}

function hasValidCertificates({ view, stable, prepared }: ViewChange, faults: number): boolean {
  const numbers = new Set(prepared.map(({ sequence }) => sequence));
  return (
    numbers.size === prepared.length &&
    prepared.every((certificate) => {
      const backups = new Set(certificate.backups);
      backups.delete(primaryOf(certificate.view, faults));
      return certificate.sequence > stable && certificate.view < view && backups.size >= 2 * faults;
    })
  );
}

export const reference: PbftBackupModule = {
  mayAccept,
  isPrepared,
  isCommittedLocal,
  certificates,
  ordersOf,
  isJustified,
};
