import { digestOf } from "paxoslab/protocols/byzantine";
import type { NodeId, NodeSet } from "paxoslab/core";

/** The primary of a view. There are 3f + 1 replicas, from 0 to 3f, where f is the number of faults. */
const primaryOf = (view: number, faults: number): NodeId => view % (3 * faults + 1);

/** The assignment of a sequence number to a digest in one view. */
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
  /** False during a view change, until the backup has entered the new view. */
  readonly isActive: boolean;
  /** The low water mark h: its last stable checkpoint. The high water mark H is `low + logSize`. */
  readonly low: number;
  readonly logSize: number;
  readonly log: Log;
}

/** Section 4.2: whether the backup accepts a pre-prepare. */
export function mayAccept({ view }: Backup, message: PrePrepare): boolean {
  // TODO: the view and the digest are not all that a backup checks.
  return message.view === view && message.digest === digestOf(message.batch);
}

/** prepared(m, v, n, i). The ordering contains m, v and n. */
export function isPrepared(log: Log, { sequence, digest }: Ordering, faults: number): boolean {
  // TODO: this counts messages from any sender and of any view.
  const prepares = log.filter(
    (message) => message.kind === "prepare" && message.sequence === sequence && message.digest === digest,
  );
  return prepares.length >= 2 * faults;
}

/** committed-local(m, v, n, i). */
export function isCommittedLocal(log: Log, ordering: Ordering, faults: number): boolean {
  // TODO: a prepared request also needs a quorum of commits.
  return isPrepared(log, ordering, faults);
}

/** A prepared certificate: the pre-prepare, and at least 2f different backups whose prepares match it. */
export interface Certificate extends Ordering {
  readonly backups: NodeSet;
}

/**
 * Section 4.4, P: what a view change reports from this log. One certificate for each sequence number after the last stable
 * checkpoint at which a request has prepared, in ascending order. If it prepared in several views, take the latest.
 */
export function certificates(_log: Log, _stable: number, _faults: number): readonly Certificate[] {
  // TODO: which requests does the next view have to hear of?
  return [];
}

export interface ViewChange {
  readonly view: number;
  readonly replica: NodeId;
  /** Its last stable checkpoint. The proof that it is stable has been checked. */
  readonly stable: number;
  readonly prepared: readonly Certificate[];
}

/** What a new view orders at a sequence number. Null stands for the null request, which does nothing. */
export interface Order {
  readonly sequence: number;
  readonly digest: string | null;
}

/** Section 4.4, O: what a new view with these view changes must order, by ascending sequence number, without gaps. */
export function ordersOf(viewChanges: readonly ViewChange[]): readonly Order[] {
  // TODO: this uses only the first view change, and leaves gaps.
  return (viewChanges[0]?.prepared ?? []).map(({ sequence, digest }) => ({ sequence, digest }));
}

export interface NewView {
  readonly view: number;
  readonly replica: NodeId;
  readonly viewChanges: readonly ViewChange[];
  readonly orders: readonly Order[];
}

/** Whether the orders of a new view follow from its view changes, and the view changes contain valid proofs. */
export function isJustified(newView: NewView, faults: number): boolean {
  // TODO: this checks only the sender, but the new primary may be faulty too.
  return newView.replica === primaryOf(newView.view, faults);
}
