import type { Letter, Lies } from "../byzantine/behaviour.ts";
import { digestOf, signatures, type Authentication } from "../byzantine/signatures.ts";
import { emptyArray, type NodeId } from "../core/index.ts";
import {
  digestOfBatch,
  keysOf,
  type Batch,
  type Commit,
  type Message,
  type Prepare,
  type Prepared,
  type PrePrepare,
  type Request,
  type Signed,
  type ViewChange,
} from "./messages.ts";

/** The lies of PBFT. The faulty node signs each with its own key, whichever author the message names. */
export function pbftLies<S, C, R>(authentication: Authentication = signatures): Lies<Message<S, C, R>> {
  const keys = keysOf(authentication);
  /** The faulty node's signature is valid only if the message names that node as its author. */
  const sealedBy = <M extends Signed>(self: NodeId, message: M): M => {
    const { seal } = keys.sealed<Signed & { readonly replica: NodeId }>({ ...message, replica: self });
    return { ...message, seal };
  };

  const withOtherBatch = (order: PrePrepare<C>, known: readonly Message<S, C, R>[], self: NodeId) => {
    const batch = otherBatch(order, known);
    return sealedBy(self, { ...order, batch, digest: digestOfBatch(batch) });
  };

  /** Forges a certificate for another batch, in which every signature is the faulty node's own. */
  const forgeCertificate = (
    real: Prepared<C>,
    known: readonly Message<S, C, R>[],
    self: NodeId,
  ): Prepared<C> => {
    const prePrepare = withOtherBatch(real.prePrepare, known, self);
    const prepares = real.prepares.map((vote) => sealedBy(self, { ...vote, digest: prePrepare.digest }));
    return { prePrepare, prepares };
  };

  return {
    reach: 32,
    alternative(message, known, self) {
      switch (message.kind) {
        case "pre-prepare":
          return withOtherBatch(message, known, self);
        case "prepare":
        case "commit":
          return sealedBy(self, { ...message, digest: otherDigest(message, known) });
        case "committed":
          return { ...message, prePrepare: withOtherBatch(message.prePrepare, known, self) };
        case "checkpoint":
          return sealedBy(self, { ...message, digest: digestOfBatch([]) });
        case "reply":
          return sealedBy(self, { ...message, result: "a lie" as R });
        // Alternate by view between two lies: omitting the certificates, which still leaves a valid message, and forging
        // certificates for other batches.
        case "view-change": {
          const prepared = message.prepared.map((certificate) => forgeCertificate(certificate, known, self));
          return sealedBy(self, { ...message, prepared: (message.view + self) % 2 === 1 ? [] : prepared });
        }
        case "new-view": {
          const prePrepares = message.prePrepares.map((order) => withOtherBatch(order, known, self));
          return sealedBy(self, { ...message, prePrepares });
        }
        case "state":
          return { ...message, snapshot: { ...message.snapshot, sessions: emptyArray } };
        // Tamper with a request. The result has no valid signature, because only its client could provide one.
        case "request": {
          const operation = requestsIn(known).find(({ client }) => client !== message.client)?.operation;
          return sealedBy(self, { ...message, operation: operation ?? message.operation });
        }
        case "status":
          return { ...message, executed: 0, stable: 0 };
      }
    },
    inNameOf(message, victim, self) {
      return "replica" in message ? sealedBy(self, { ...message, replica: victim }) : null;
    },
    inRound(message, by, self) {
      if (!("view" in message)) return null;
      const later: Message<S, C, R> = { ...message, view: message.view + by };
      return "seal" in later ? sealedBy<Sealable<S, C, R>>(self, later) : later;
    },
  };
}

type Sealable<S, C, R> = Extract<Message<S, C, R>, Signed>;

/**
 * A batch that conflicts with this pre-prepare. The first choice is another batch already ordered at this sequence number, the
 * second is another known request, and the last resort is the null request.
 */
function otherBatch<S, C, R>(
  { view, sequence, digest }: PrePrepare<C>,
  known: readonly Message<S, C, R>[],
): Batch<C> {
  const twin = orderedIn(known).find(
    (other) => other.view === view && other.sequence === sequence && other.digest !== digest,
  );
  if (twin !== undefined) return twin.batch;
  const other = requestsIn(known).find((request) => digestOfBatch([request]) !== digest);
  return other === undefined ? [] : [other];
}

function otherDigest<S, C, R>(
  { view, sequence, digest }: Prepare | Commit,
  known: readonly Message<S, C, R>[],
): string {
  const twin = orderedIn(known).find(
    (other) => other.view === view && other.sequence === sequence && other.digest !== digest,
  );
  return twin?.digest ?? digestOfBatch([]);
}

function orderedIn<S, C, R>(known: readonly Message<S, C, R>[]): readonly PrePrepare<C>[] {
  return known.flatMap((message) => {
    if (message.kind === "new-view") return message.prePrepares;
    return message.kind === "pre-prepare" ? [message] : [];
  });
}

function requestsIn<S, C, R>(known: readonly Message<S, C, R>[]): readonly Request<C>[] {
  return known.flatMap((message) => {
    if (message.kind === "pre-prepare") return message.batch;
    return message.kind === "request" ? [message] : [];
  });
}

const signingKeys = keysOf(signatures);

/** A correctly signed request from a client whose proxy is the faulty node 0. */
const signedRequest = (value: string, client: number): Request<string> =>
  signingKeys.sealed<Request<string>>({ kind: "request", operation: value, timestamp: 0, client, proxy: 0 });

/** The operations and sequence numbers in view 0 about which faulty nodes may sign messages. */
interface Subjects {
  readonly plans: readonly string[];
  readonly sequences: readonly number[];
}

/** A pre-prepare for each operation at each sequence number. */
export function prePreparesFor({ plans, sequences }: Subjects): readonly PrePrepare<string>[] {
  return sequences.flatMap((sequence) =>
    plans.map((value, client) => {
      const batch = [signedRequest(value, client)];
      const digest = digestOf(batch);
      return signingKeys.sealed<PrePrepare<string>>({
        kind: "pre-prepare",
        view: 0,
        sequence,
        digest,
        replica: 0,
        batch,
      });
    }),
  );
}

/**
 * Every message that a faulty node can send to a replica in view 0: commits, and pre-prepares if it is the primary or
 * prepares if it is a backup.
 */
export function messagesOf(
  liar: NodeId,
  to: NodeId,
  subjects: Subjects,
): readonly Letter<PrePrepare<string> | Prepare | Commit>[] {
  const prePrepares = prePreparesFor(subjects);
  const votes = prePrepares.flatMap(({ view, sequence, digest }) => {
    const vote = { view, sequence, digest, replica: liar };
    const commit = signingKeys.sealed<Commit>({ kind: "commit", ...vote });
    return liar === 0 ? [commit] : [signingKeys.sealed<Prepare>({ kind: "prepare", ...vote }), commit];
  });
  return [...(liar === 0 ? prePrepares : []), ...votes].map((message) => ({ to, message }));
}

/**
 * The receiver's own prepares, which any replica may replay to it. They may arrive before the receiver has sent them,
 * which is harmless as long as it counts its own vote only once.
 */
export function echoesTo(to: NodeId, subjects: Subjects): readonly Letter<Prepare>[] {
  return prePreparesFor(subjects).map(({ view, sequence, digest }) => ({
    to,
    message: signingKeys.sealed<Prepare>({ kind: "prepare", view, sequence, digest, replica: to }),
  }));
}

/** A view-change message for view 1 that claims that nothing has prepared. */
export function emptyViewChange(liar: NodeId, to: NodeId): Letter<ViewChange<string>> {
  const message = signingKeys.sealed<ViewChange<string>>({
    kind: "view-change",
    view: 1,
    stable: 0,
    checkpoints: [],
    prepared: [],
    replica: liar,
  });
  return { to, message };
}
