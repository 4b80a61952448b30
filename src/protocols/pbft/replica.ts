import type { Group } from "../byzantine/group.ts";
import {
  andThen,
  itemAt,
  itemsFrom,
  unchanged,
  withItem,
  withoutItem,
  type NodeId,
  type SparseArray,
} from "../core/index.ts";
import type { Batch, Message, Request, SequenceNumber, Snapshot, View } from "./messages.ts";
import type { Action, Entry, NodeSettings, NodeState, Replica, StepResult } from "./vocabulary.ts";

/** Section 4: the primary of view v is replica v mod n. */
export const primaryOf = (view: View, { nodes }: Group): NodeId => view % nodes;

export const isPrimary = ({ view }: Replica, { self, group }: NodeSettings): boolean =>
  primaryOf(view, group) === self;

const emptyEntry: Entry<never> = {
  prePrepare: null,
  prepares: [],
  commits: [],
  prepared: null,
  committed: null,
};

export const entryAt = ({ log }: Replica, sequence: SequenceNumber): Entry =>
  itemAt(log, sequence) ?? emptyEntry;

export function withEntry(state: NodeState, sequence: SequenceNumber, change: Partial<Entry>): NodeState {
  const entry = { ...entryAt(state.replica, sequence), ...change };
  return withReplica(state, { log: withItem(state.replica.log, sequence, entry) });
}

export function withReplica(state: NodeState, change: Partial<Replica>): NodeState {
  return { ...state, replica: { ...state.replica, ...change } };
}

/** Multicasts a message to all other replicas. */
export function multicast({ self, group }: NodeSettings, message: Message): readonly Action[] {
  const sends: Action[] = [];
  for (let to = 0; to < group.nodes; to++) {
    if (to !== self) sends.push({ kind: "send", to, message });
  }
  return sends;
}

/** Runs handlers in sequence, each on the state that the previous one produced. */
export function inOrder(
  state: NodeState,
  ...parts: readonly ((state: NodeState) => StepResult)[]
): StepResult {
  let result: StepResult = unchanged(state);
  for (const part of parts) result = andThen(result, part);
  return result;
}

/** Whether this request, or a later one from its client, has been executed. */
export function isExecuted(
  { sessions }: Snapshot,
  { client, timestamp }: { readonly client: number; readonly timestamp: number },
): boolean {
  return (itemAt(sessions, client)?.sequence ?? -1) >= timestamp;
}

/** Removes the pending requests that have now been executed, checking the clients in a batch or all clients. */
export function withoutExecuted(
  pending: SparseArray<Request>,
  batch: Batch | "all",
  snapshot: Snapshot,
): SparseArray<Request> {
  const clients =
    batch === "all" ? itemsFrom(pending).map(({ index }) => index) : batch.map(({ client }) => client);
  let left = pending;
  for (const client of clients) {
    const request = itemAt(left, client);
    if (request !== null && isExecuted(snapshot, request)) left = withoutItem(left, client);
  }
  return left;
}
