import { digestOf, cacheSeal, numbered, type Authentication, type Seal } from "../byzantine/signatures.ts";
import type { Answered, Execute, Executed, NodeId, Sessions } from "../core/index.ts";

/**
 * The messages of PBFT, with the names of the paper (Castro and Liskov, *Practical Byzantine Fault Tolerance*, OSDI
 * 1999). They are signed by their authors (`seal`), so any node can relay one as proof.
 */
export type Message<S = unknown, C = unknown, R = unknown> =
  | Request<C>
  | PrePrepare<C>
  | Prepare
  | Commit
  | Committed<C>
  | Checkpoint
  | ViewChange<C>
  | NewView<C>
  | Reply<R>
  | Status
  | StateTransfer<S, R>;

/** A view number, which determines the primary. */
export type View = number;

/** Sequence numbers count from 1. */
export type SequenceNumber = number;

/** A client's request to execute an operation, sent through its proxy (section 4.1). */
export interface Request<C = unknown> {
  readonly kind: "request";
  readonly operation: C;
  /** Increases with each request of the client. */
  readonly timestamp: number;
  readonly client: number;
  /** The node to which replicas send their replies. */
  readonly proxy: NodeId;
  readonly seal: Seal;
}

/** From the primary: "In this view, this batch of requests has this sequence number." (Section 4.2.) */
export interface PrePrepare<C = unknown> extends Ordering {
  readonly kind: "pre-prepare";
  /** The signature covers the batch only through its digest. An empty batch is the null request, which only a new view orders. */
  readonly batch: Batch<C>;
}

/** The requests that share one sequence number. */
export type Batch<C = unknown> = readonly Request<C>[];

/** From each backup to all: "I have accepted this pre-prepare, and no other for this sequence number." */
export interface Prepare extends Ordering {
  readonly kind: "prepare";
}

/** From each replica to all: "This batch has prepared at my replica." */
export interface Commit extends Ordering {
  readonly kind: "commit";
}

/**
 * A committed certificate: a pre-prepare and a quorum of matching commits, which prove in any view that the batch may be
 * executed. The papers have no such message, but without it a replica that missed the votes may have to wait for a view
 * change.
 */
export interface Committed<C = unknown> {
  readonly kind: "committed";
  readonly prePrepare: PrePrepare<C>;
  readonly commits: readonly Commit[];
}

/** A replica's signed statement that a batch has this sequence number in this view. */
interface Ordering {
  readonly view: View;
  readonly sequence: SequenceNumber;
  /** The digest of the batch. */
  readonly digest: string;
  readonly replica: NodeId;
  readonly seal: Seal;
}

/** "I have executed everything up to this sequence number, and this is the digest of my state." (Section 4.3.) */
export interface Checkpoint {
  readonly kind: "checkpoint";
  readonly sequence: SequenceNumber;
  /** The digest of the snapshot. */
  readonly digest: string;
  readonly replica: NodeId;
  readonly seal: Seal;
}

/** "Move to this view. These are the batches that have prepared at my replica." (Section 4.4.) */
export interface ViewChange<C = unknown> {
  readonly kind: "view-change";
  readonly view: View;
  /** The sequence number of the sender's last stable checkpoint, or 0 if there is none. */
  readonly stable: SequenceNumber;
  /** The paper's set C: the quorum of checkpoint messages that proves that checkpoint. */
  readonly checkpoints: readonly Checkpoint[];
  /** The paper's set P: the prepared certificates above that checkpoint, at most one per sequence number. */
  readonly prepared: readonly Prepared<C>[];
  readonly replica: NodeId;
  readonly seal: Seal;
}

/** A prepared certificate. Unlike the paper's, it includes the requests, so that no replica has to fetch them. */
export interface Prepared<C = unknown> {
  readonly prePrepare: PrePrepare<C>;
  readonly prepares: readonly Prepare[];
}

/** The new primary's message that starts a view and reorders the batches carried over from earlier ones. */
export interface NewView<C = unknown> {
  readonly kind: "new-view";
  readonly view: View;
  /** The paper's set V: a quorum of view-change messages. */
  readonly viewChanges: readonly ViewChange<C>[];
  /** The paper's set O: the pre-prepares that follow from V, which every replica can verify. */
  readonly prePrepares: readonly PrePrepare<C>[];
  readonly replica: NodeId;
  readonly seal: Seal;
}

/** One replica's result of a request. The client needs f + 1 matching replies. */
export interface Reply<R = unknown> {
  readonly kind: "reply";
  readonly view: View;
  readonly timestamp: number;
  readonly client: number;
  readonly replica: NodeId;
  readonly result: R;
  readonly seal: Seal;
}

/**
 * A stalled replica's summary of its state, to which the others respond by retransmitting what it is missing. (Castro and
 * Liskov, *Practical Byzantine Fault Tolerance and Proactive Recovery*, TOCS 2002, section 5.2.) It proves nothing, so it
 * is not signed.
 */
export interface Status {
  readonly kind: "status";
  readonly view: View;
  readonly isActive: boolean;
  readonly executed: SequenceNumber;
  readonly stable: SequenceNumber;
}

/** A stable checkpoint with its proof, for a replica that has fallen behind it. */
export interface StateTransfer<S = unknown, R = unknown> {
  readonly kind: "state";
  readonly snapshot: Snapshot<S, R>;
  readonly proof: readonly Checkpoint[];
}

/** The outputs of a node. */
export type Decision<S = unknown, C = unknown, R = unknown> =
  /** The node has executed the batch with this sequence number. Batches are executed in order. */
  | {
      readonly kind: "executed";
      readonly sequence: SequenceNumber;
      readonly digest: string;
      /** The requests that were executed, which excludes duplicates. */
      readonly executed: readonly Executed<C, R>[];
    }
  /** The node has restored the state after this sequence number, from its disk or by state transfer. */
  | { readonly kind: "restored"; readonly sequence: SequenceNumber; readonly state: S }
  /** Enough replicas have reported the same result to a client of this node. */
  | Answered<R>;

/** A client's request to its proxy. Its `sequence` is the paper's timestamp. */
export type ClientRequest<C = unknown> = Execute<C>;

/** The state machine after this sequence number, with each client's last result. */
export interface Snapshot<S = unknown, R = unknown> {
  readonly sequence: SequenceNumber;
  readonly state: S;
  readonly sessions: Sessions<R>;
}

/** The batch that a new view orders for one sequence number. */
export interface Ordered<C = unknown> {
  readonly sequence: SequenceNumber;
  readonly digest: string;
  readonly batch: Batch<C>;
}

/** Signs and verifies messages. */
export interface Keys {
  /** Signs a message with its author's key. A protocol signs only for its own node and that node's clients. */
  sealed<M extends Signed>(unsealed: Omit<M, "seal">): M;
  /** Whether the message has a valid signature from its author. */
  isGenuine(message: Signed): boolean;
}

/** A signed message, whose author is either a replica or a client. */
export type Signed = { readonly kind: string; readonly seal: Seal } & (
  | { readonly replica: number }
  | { readonly client: number }
);

export function keysOf(authentication: Authentication): Keys {
  return {
    sealed<M extends Signed>(unsealed: Omit<M, "seal">) {
      const content = cacheSeal(contentOf(unsealed));
      const message = { ...unsealed, seal: authentication.seal(authorOf(unsealed), content) } as M;
      contents.set(message, content);
      return message;
    },
    isGenuine(message) {
      return authentication.isGenuine(authorOf(message), contentOf(message), message.seal);
    },
  };
}

/** The name of a message's author. A reply names both a client and a replica, of which the replica is the author. */
function authorOf(message: object): string {
  // A replica must not be able to sign a request by adding its own number to it.
  const isRequest = "kind" in message && message.kind === "request";
  if ("replica" in message && !isRequest) return replicaName(message.replica as number);
  if ("client" in message) return clientName(message.client as number);
  throw new TypeError(
    `The message ${JSON.stringify(message)} has no author: a signed message needs a replica or client field.`,
  );
}

const replicaName = numbered("replica");
const clientName = numbered("client");

const contents = new WeakMap<object, object>();

/** The signed part of a message: everything but the signature and the batch, which is covered by its digest. */
function contentOf(message: object): object {
  if (!("seal" in message) && !("batch" in message)) return message;
  const known = contents.get(message);
  if (known !== undefined) return known;
  const { seal: _seal, batch: _batch, ...content } = message as { seal?: Seal; batch?: unknown };
  contents.set(message, cacheSeal(content));
  return content;
}

export function digestOfBatch<C>(batch: Batch<C>): string {
  return digestOf(batch);
}
