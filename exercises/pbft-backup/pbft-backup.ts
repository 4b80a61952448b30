import { digestOf } from "paxoslab/protocols/byzantine";
import type { NodeId } from "paxoslab/core";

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
  readonly backups: readonly NodeId[];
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

/** Whether the backup supports a pre-prepare. */
export function mayAccept(backup: Backup, message: PrePrepare): boolean {
  if (!isInRange(backup, message.sequence)) return false;
  // TODO: This checks only the view and the digest.
  return message.view === backup.view && message.digest === digestOf(message.batch);
}

/** Whether the log holds a certificate for this ordering. */
export function isPrepared(log: Log, { sequence, digest }: Ordering, faults: number): boolean {
  // TODO: This counts messages, from any sender and of any view.
  const prepares = log.filter(
    (message) => message.kind === "prepare" && message.sequence === sequence && message.digest === digest,
  );
  return prepares.length >= 2 * faults;
}

/** Whether this replica may execute the request, which the paper calls "committed-local". */
export function isCommittedLocal(log: Log, ordering: Ordering, faults: number): boolean {
  // TODO: This executes a request as soon as it is prepared.
  return isPrepared(log, ordering, faults);
}

/** The certificate that a view-change reports for one sequence number, or null. */
function certificateFor(_log: Log, _sequence: number, _faults: number): Certificate | null {
  // TODO: This tells the next primary nothing.
  return null;
}

/** The value-selection rule for one sequence number, given all certificates that were reported for it. */
function digestFor(reported: readonly Certificate[]): string | null {
  // TODO: This adopts whichever certificate comes first.
  return reported[0]?.digest ?? null;
}

/** Whether the backup enters a new view. */
export function isJustified(newView: NewView, faults: number): boolean {
  if (!newView.viewChanges.every(isWellFormed)) return false;
  // TODO: This checks only the sender, but the new primary may be the liar.
  return newView.replica === primaryOf(newView.view, faults);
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
