/** Signed messages for four replicas. Unless changed, they order the request "a" at sequence number 1 of view 0. */
import { digestOf, signatures, type Seal } from "../../../src/protocols/byzantine/index.ts";
import { emptyArray } from "../../../src/protocols/core/index.ts";
import * as pbft from "../../../src/protocols/pbft/messages.ts";
import { clientCommand } from "../letters.ts";

const keys = pbft.keysOf(signatures);

export const forged = <M extends { readonly seal: Seal }>(message: M): M => ({ ...message, seal: 0 });

export const request = (operation: string, timestamp = 0) =>
  keys.sealed<pbft.Request<string>>({
    kind: "request",
    operation,
    timestamp,
    client: clientCommand(operation).client,
    proxy: 3,
  });

export function prePrepare(change: Partial<pbft.PrePrepare<string>> = {}) {
  const { view = 0, sequence = 1, replica = view, batch = [request("a")], digest = digestOf(batch) } = change;
  return keys.sealed<pbft.PrePrepare<string>>({
    kind: "pre-prepare",
    view,
    sequence,
    digest,
    replica,
    batch,
  });
}

/** Conflicts with `prePrepare()`. */
export const rival = prePrepare({ batch: [request("b")] });

export const prepare = (replica: number, { view, sequence, digest } = prePrepare()) =>
  keys.sealed<pbft.Prepare>({ kind: "prepare", view, sequence, digest, replica });

export const commit = (replica: number, { view, sequence, digest } = prePrepare()) =>
  keys.sealed<pbft.Commit>({ kind: "commit", view, sequence, digest, replica });

export const prepared = (order = prePrepare()) => ({
  prePrepare: order,
  prepares: [prepare(2, order), prepare(3, order)],
});

export const committed = (order = prePrepare(), commits = [0, 1, 3].map((from) => commit(from, order))) =>
  ({ kind: "committed", prePrepare: order, commits }) as const;

export const snapshot = { sequence: 2, state: "ab", sessions: emptyArray };

export const checkpoint = (replica: number, sequence = 2, digest = digestOf(snapshot)) =>
  keys.sealed<pbft.Checkpoint>({ kind: "checkpoint", sequence, digest, replica });

export const proof = [checkpoint(0), checkpoint(1), checkpoint(3)];

export function viewChange(replica: number, change: Partial<pbft.ViewChange<string>> = {}) {
  const empty = { view: 1, stable: 0, checkpoints: [], prepared: [] };
  return keys.sealed<pbft.ViewChange<string>>({ kind: "view-change", replica, ...empty, ...change });
}

/** Opens view 1, in which "a" is ordered again because replica 0 has prepared it. */
export function newView(change: Partial<pbft.NewView<string>> = {}) {
  const viewChanges = [viewChange(0, { prepared: [prepared()] }), viewChange(1), viewChange(3)];
  const content = { view: 1, replica: 1, viewChanges, prePrepares: [prePrepare({ view: 1 })] };
  return keys.sealed<pbft.NewView<string>>({ kind: "new-view", ...content, ...change });
}

export const reply = (replica: number, result: string, timestamp = 0) =>
  keys.sealed<pbft.Reply<string>>({ kind: "reply", view: 0, timestamp, client: 0, replica, result });
