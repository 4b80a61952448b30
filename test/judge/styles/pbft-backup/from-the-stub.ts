// A model-made solution that changes only the unfinished part of the stub.
import { digestOf } from "paxoslab/protocols/byzantine";
import type { NodeId, NodeSet } from "paxoslab/core";

/** The assignment of a sequence number to a request in one view. The request is named by its digest. */
export interface Ordering {
  readonly view: number;
  readonly sequence: number;
  readonly digest: string;
}

export interface PrePrepare extends Ordering {
  readonly kind: "pre-prepare";
  /** The clients' requests. A correct primary sends `digestOf(batch)` as the digest. */
  readonly batch: readonly unknown[];
  readonly replica: NodeId;
}

/** A prepare or a commit. Its signature has been verified, so it really comes from `replica`. */
export interface Vote extends Ordering {
  readonly kind: "prepare" | "commit";
  readonly replica: NodeId;
}

/** The accepted pre-prepares and the votes of all views, in order of arrival. It can contain duplicates. */
export type Log = readonly (PrePrepare | Vote)[];

export interface Backup {
  readonly faults: number;
  readonly view: number;
  /** False from the moment when the backup leaves a view until it enters the next. */
  readonly isActive: boolean;
  readonly log: Log;
  /** These two are for checkpoints, which `isInRange` deals with. */
  readonly low: number;
  readonly logSize: number;
}

/** Stands for the pre-prepare, and for the matching prepares of these backups. */
export interface Certificate extends Ordering {
  readonly backups: NodeSet;
}

export interface ViewChange {
  readonly view: number;
  readonly replica: NodeId;
  readonly prepared: readonly Certificate[];
  /** The sender's last stable checkpoint. */
  readonly stable: number;
}

/** What a new view puts at a sequence number. Null stands for a no-op. */
export interface Order {
  readonly sequence: number;
  readonly digest: string | null;
}

export interface NewView {
  readonly view: number;
  readonly replica: NodeId;
  readonly viewChanges: readonly ViewChange[];
  readonly orders: readonly Order[];
}

export function mayAccept(backup: Backup, message: PrePrepare): boolean {
  if (!isInRange(backup, message.sequence) || !backup.isActive) return false;
  if (message.view !== backup.view || message.replica !== primaryOf(backup.view, backup.faults)) return false;
  if (message.digest !== digestOf(message.batch)) return false;
  return !backup.log.some(
    (m) =>
      m.kind === "pre-prepare" &&
      m.view === message.view &&
      m.sequence === message.sequence &&
      m.digest !== message.digest,
  );
}

function senders(log: Log, kind: string, o: Ordering): NodeId[] {
  const matching = log.filter(
    (m) => m.kind === kind && m.view === o.view && m.sequence === o.sequence && m.digest === o.digest,
  );
  return [...new Set(matching.map((m) => m.replica))];
}

function preparers(log: Log, o: Ordering, faults: number): NodeId[] {
  return senders(log, "prepare", o).filter((r) => r !== primaryOf(o.view, faults));
}

export function isPrepared(log: Log, o: Ordering, faults: number): boolean {
  return senders(log, "pre-prepare", o).length > 0 && preparers(log, o, faults).length >= 2 * faults;
}

export function isCommittedLocal(log: Log, ordering: Ordering, faults: number): boolean {
  return isPrepared(log, ordering, faults) && senders(log, "commit", ordering).length >= 2 * faults + 1;
}

function certificateFor(log: Log, sequence: number, faults: number): Certificate | null {
  const [best] = log
    .filter((m) => m.kind === "pre-prepare" && m.sequence === sequence && isPrepared(log, m, faults))
    .sort((a, b) => b.view - a.view);
  return best
    ? { view: best.view, sequence, digest: best.digest, backups: preparers(log, best, faults) }
    : null;
}

function digestFor(reported: readonly Certificate[]): string | null {
  return [...reported].sort((a, b) => b.view - a.view)[0]?.digest ?? null;
}

export function isJustified({ view, replica, viewChanges, orders }: NewView, faults: number): boolean {
  if (!viewChanges.every(isWellFormed) || replica !== primaryOf(view, faults)) return false;
  if (viewChanges.some((v) => v.view !== view)) return false;
  if (new Set(viewChanges.map((v) => v.replica)).size < 2 * faults + 1) return false;
  const isValid = (c: Certificate) =>
    c.view < view &&
    new Set([...c.backups].filter((b) => b !== primaryOf(c.view, faults))).size >= 2 * faults;
  if (!viewChanges.every((v) => v.prepared.every(isValid))) return false;
  const expected = ordersOf(viewChanges);
  return (
    expected.length === orders.length &&
    expected.every((o, i) => o.sequence === orders[i]!.sequence && o.digest === orders[i]!.digest)
  );
}

// The rest of this file is complete.

/** The replicas are numbered from 0 to 3f, and take turns. */
function primaryOf(view: number, faults: number): NodeId {
  return view % (3 * faults + 1);
}

/** Whether a sequence number lies after the backup's checkpoint, and not so far that a liar could fill its log. */
function isInRange({ low, logSize }: Backup, sequence: number): boolean {
  return low < sequence && sequence <= low + logSize;
}

/** Whether a view-change has at most one certificate for each sequence number, and none that its checkpoint has settled. */
function isWellFormed({ stable, prepared }: ViewChange): boolean {
  const numbers = prepared.map(({ sequence }) => sequence);
  return new Set(numbers).size === numbers.length && numbers.every((sequence) => sequence > stable);
}

/** All certificates of a view-change whose sender has this checkpoint. */
export function certificates(log: Log, stable: number, faults: number): readonly Certificate[] {
  const numbers = new Set(log.map(({ sequence }) => sequence).filter((sequence) => sequence > stable));
  return [...numbers]
    .sort((a, b) => a - b)
    .flatMap((sequence) => certificateFor(log, sequence, faults) ?? []);
}

/** What a new view must order, from the latest checkpoint up to the last sequence number that has a certificate. */
export function ordersOf(viewChanges: readonly ViewChange[]): readonly Order[] {
  const reported = viewChanges.flatMap(({ prepared }) => prepared);
  const low = Math.max(0, ...viewChanges.map(({ stable }) => stable));
  const high = Math.max(low, ...reported.map(({ sequence }) => sequence));
  return Array.from({ length: high - low }, (_, nth) => low + 1 + nth).map((sequence) => ({
    sequence,
    digest: digestFor(reported.filter((certificate) => certificate.sequence === sequence)),
  }));
}
