import type { Answered, ClientCommand, Execute, Executed } from "../core/index.ts";
import type { Block, Digest, QC, SealedRequest, Signature, View, ViewCertificate } from "./blocks.ts";

/** The messages of Chained HotStuff (Yin et al., section 5), and those with which a node catches up or serves clients. */
export type Message<C = unknown, R = unknown> =
  | Generic<C>
  | Vote
  | NewView
  | CatchUp
  | Missing
  | Blocks<C>
  | Forward<C>
  | Reply<R>;

/**
 * A leader's proposal. The votes for it serve as the prepare phase of its block, and as later phases of that block's ancestors.
 */
export interface Generic<C = unknown> {
  readonly kind: "generic";
  readonly block: Block<C>;
  /** The timeout certificate that began the view, if the previous view produced no QC. */
  readonly entry: ViewCertificate | null;
}

/** The paper's voteMsg with its partial signature, which is sent to the node that collects the view's votes. */
export interface Vote {
  readonly kind: "vote";
  readonly view: View;
  readonly block: Digest;
  readonly signature: Signature;
}

/** "I am ready for view `view`, and this is my highest QC." It is sent only to the leader of that view. */
export interface NewView {
  readonly kind: "new-view";
  readonly view: View;
  /** The paper's prepareQC, which the chained protocol calls genericQC. */
  readonly justify: QC;
  /**
   * The sender's vote in the view that has timed out, if votes go to the next leader. A quorum of these lets a later leader
   * form the QC, so that a faulty leader does not make its predecessor's view fail too.
   */
  readonly vote?: Vote;
  readonly signature: Signature;
}

/** Answers the new-view message or the repeated vote of a lagging node with the certificates that prove a later view. */
export interface CatchUp {
  readonly kind: "catch-up";
  readonly justify: QC;
  readonly entry: ViewCertificate | null;
}

/** Asks for the blocks from height `from` onwards. */
export interface Missing {
  readonly kind: "missing";
  readonly from: Height;
}

/**
 * A chain of blocks. The receiver can verify the whole chain, because `certificate` is the QC of the last block and each block
 * contains its parent's digest.
 */
export interface Blocks<C = unknown> {
  readonly kind: "blocks";
  readonly blocks: readonly Block<C>[];
  readonly certificate: QC;
}

/** Client requests that a proxy sends to every replica, to be proposed by whichever leads next. */
export interface Forward<C = unknown> {
  readonly kind: "forward";
  readonly commands: readonly SealedRequest<C>[];
}

/** A replica's result for an executed command, which it sends to the client's proxy. */
export interface Reply<R = unknown> {
  readonly kind: "reply";
  readonly client: number;
  readonly sequence: number;
  readonly result: R;
  readonly signature: Signature;
}

/** The number of blocks between a block and the genesis block, which is its slot in the log. */
export type Height = number;

/** The outputs of a node. */
export type Decision<C = unknown, R = unknown> =
  /** The node has executed a committed block, after all its ancestors. */
  | {
      readonly kind: "applied";
      readonly slot: Height;
      readonly view: View;
      readonly commands: readonly ClientCommand<C>[];
      /** The commands that were executed, which excludes duplicates. */
      readonly executed: readonly Executed<C, R>[];
    }
  /** Enough replicas have reported the same result to a client of this node. */
  | Answered<R>;

/** A client's request to execute a command. */
export type Request<C = unknown> = Execute<C>;
