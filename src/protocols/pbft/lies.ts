/** The messages that faulty replicas may send in the models of PBFT. */
import type { Envelope } from "../byzantine/behaviour.ts";
import { digestOf, signatures } from "../byzantine/signatures.ts";
import type { NodeId } from "../core/index.ts";
import {
  keysOf,
  type Commit,
  type Prepare,
  type PrePrepare,
  type Request,
  type ViewChange,
} from "./messages.ts";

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
): readonly Envelope<PrePrepare<string> | Prepare | Commit>[] {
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
export function echoesTo(to: NodeId, subjects: Subjects): readonly Envelope<Prepare>[] {
  return prePreparesFor(subjects).map(({ view, sequence, digest }) => ({
    to,
    message: signingKeys.sealed<Prepare>({ kind: "prepare", view, sequence, digest, replica: to }),
  }));
}

/** A view-change message for view 1 that claims that nothing has prepared. */
export function emptyViewChange(liar: NodeId, to: NodeId): Envelope<ViewChange<string>> {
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
