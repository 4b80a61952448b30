import { andThen, dequeued, enqueued, itemAt, lengthOf, unchanged, withItem } from "../core/index.ts";
import { executeReady, reply } from "./execution.ts";
import {
  digestOfBatch,
  type Batch,
  type Commit,
  type Prepare,
  type PrePrepare,
  type Request,
  type SequenceNumber,
  type View,
} from "./messages.ts";
import {
  entryAt,
  inOrder,
  isExecuted,
  isPrimary,
  primaryOf,
  multicast,
  withEntry,
  withReplica,
} from "./replica.ts";
import { isValidPrePrepare } from "./verify.ts";
import type { NodeSettings, NodeState, Replica, StepResult } from "./vocabulary.ts";

/** Section 4.2: the primary orders a request, whereas a backup relays it and starts its view-change timer. */
export function onRequest(state: NodeState, request: Request, settings: NodeSettings): StepResult {
  const { replica, pending } = state;
  if (!settings.keys.isGenuine(request)) return unchanged(state);
  if (isExecuted(replica.current, request)) return { state, effects: reply(state, request, settings) };
  const before = itemAt(pending, request.client);
  if (before !== null && before.timestamp > request.timestamp) return unchanged(state);
  const isNew = before?.timestamp !== request.timestamp;
  const noted = isNew ? { ...state, pending: withItem(pending, request.client, request) } : state;
  if (!replica.isActive) return { state: noted, effects: [] };
  // A backup relays a request only the first time, because a proxy that retries sends the request to the primary as well.
  if (!isNew) return unchanged(state);
  if (isPrimary(replica, settings)) return order(inQueue(noted, request), settings);
  const to = primaryOf(replica.view, settings.group);
  return { state: noted, effects: [{ kind: "send", to, message: request }] };
}

const inQueue = (state: NodeState, request: Request): NodeState => ({
  ...state,
  queue: enqueued(state.queue, request),
});

/** Assigns sequence numbers to batches of queued requests, as far as the window allows. */
export function order(state: NodeState, settings: NodeSettings): StepResult {
  let result: StepResult = unchanged(state);
  while (mayOrder(result.state, settings)) {
    const { taken, rest } = dequeued(result.state.queue, settings.batchSize);
    const batch = taken.filter((request) => isWanted(result.state, request));
    result = { state: { ...result.state, queue: rest }, effects: result.effects };
    if (batch.length > 0) result = andThen(result, (state) => prePrepare(state, batch, settings));
  }
  return result;
}

function mayOrder({ replica, queue }: NodeState, settings: NodeSettings): boolean {
  if (!replica.isActive || !isPrimary(replica, settings) || lengthOf(queue) === 0) return false;
  const { current, stable } = replica;
  const next = nextNumber(replica);
  return next <= stable.sequence + settings.logSize && next - current.sequence <= settings.window;
}

function nextNumber({ lastOrdered, stable, current }: Replica): number {
  return Math.max(lastOrdered, stable.sequence, current.sequence) + 1;
}

function isWanted({ assigned, replica }: NodeState, request: Request): boolean {
  return (
    !isExecuted(replica.current, request) && (itemAt(assigned, request.client) ?? -1) < request.timestamp
  );
}

function prePrepare(state: NodeState, batch: Batch, settings: NodeSettings): StepResult {
  const { view } = state.replica;
  const sequence = nextNumber(state.replica);
  const message = settings.keys.sealed<PrePrepare>({
    kind: "pre-prepare",
    view,
    sequence,
    digest: digestOfBatch(batch),
    replica: settings.self,
    batch,
  });
  let { assigned } = state;
  for (const { client, timestamp } of batch) assigned = withItem(assigned, client, timestamp);
  return inOrder(
    withReplica(withEntry({ ...state, assigned }, sequence, { prePrepare: message }), {
      lastOrdered: sequence,
    }),
    (state) => ({ state, effects: multicast(settings, message) }),
    (state) => commitAndExecute(state, sequence, settings),
  );
}

/** Section 4.2: a backup validates a pre-prepare, and accepts it if it is valid. */
export function onPrePrepare(state: NodeState, message: PrePrepare, settings: NodeSettings): StepResult {
  const { replica } = state;
  const { sequence, digest, batch } = message;
  if (isPrimary(replica, settings) || !isInViewAndWindow(replica, message, settings))
    return noteIfLagging(state, message, settings);
  const entry = entryAt(replica, sequence);
  const isKnown = entry.prePrepare?.digest === digest;
  if (isKnown || batch.length === 0 || !settings.rules.mayAccept(entry, message)) return unchanged(state);
  if (!isValidPrePrepare(message, settings)) return unchanged(state);
  return accept(state, message, settings);
}

/** Logs a pre-prepare at a backup, and multicasts the matching prepare. */
export function accept(state: NodeState, prePrepare: PrePrepare, settings: NodeSettings): StepResult {
  const { view, sequence, digest } = prePrepare;
  const prepare = settings.keys.sealed<Prepare>({
    kind: "prepare",
    view,
    sequence,
    digest,
    replica: settings.self,
  });
  const { prepares } = entryAt(state.replica, sequence);
  return inOrder(
    withEntry(state, sequence, { prePrepare, prepares: settings.rules.counted(prepares, prepare) }),
    (state) => ({ state, effects: multicast(settings, prepare) }),
    (state) => commitAndExecute(state, sequence, settings),
  );
}

/** Logs a prepare or commit, even if the pre-prepare has not arrived yet. */
export function onVote(state: NodeState, message: Prepare | Commit, settings: NodeSettings): StepResult {
  const { replica } = state;
  const { view, sequence } = message;
  if (!isInViewAndWindow(replica, message, settings)) return noteIfLagging(state, message, settings);
  // The primary's pre-prepare stands in for its prepare.
  if (message.kind === "prepare" && message.replica === primaryOf(view, settings.group))
    return unchanged(state);
  const entry = entryAt(replica, sequence);
  const { counted } = settings.rules;
  // A duplicate vote is dropped before its signature is verified.
  if (message.kind === "prepare") {
    const prepares = counted(entry.prepares, message);
    if (prepares === entry.prepares || !settings.keys.isGenuine(message)) return unchanged(state);
    return commitAndExecute(withEntry(state, sequence, { prepares }), sequence, settings);
  }
  const commits = counted(entry.commits, message);
  if (commits === entry.commits || !settings.keys.isGenuine(message)) return unchanged(state);
  return commitAndExecute(withEntry(state, sequence, { commits }), sequence, settings);
}

/** Multicasts a commit if this sequence number has prepared, and executes whatever has committed. */
export function commitAndExecute(
  state: NodeState,
  sequence: SequenceNumber,
  settings: NodeSettings,
): StepResult {
  return inOrder(
    state,
    (state) => commit(state, sequence, settings),
    (state) => executeReady(state, settings),
  );
}

function commit(state: NodeState, sequence: SequenceNumber, settings: NodeSettings): StepResult {
  const { self, keys, rules, group } = settings;
  const { prePrepare, prepares, commits } = entryAt(state.replica, sequence);
  const hasCommitted = commits.some(({ replica }) => replica === self);
  if (prePrepare === null || hasCommitted) return unchanged(state);
  if (!rules.isPrepared({ prePrepare, prepares }, group)) return unchanged(state);
  const { view, digest } = prePrepare;
  const matching = prepares.filter((prepare) => prepare.digest === digest);
  const message = keys.sealed<Commit>({ kind: "commit", view, sequence, digest, replica: self });
  return {
    state: withEntry(state, sequence, {
      commits: rules.counted(commits, message),
      prepared: { prePrepare, prepares: matching.slice(0, group.quorum - 1) },
    }),
    effects: multicast(settings, message),
  };
}

interface ViewAndSequence {
  readonly view: View;
  readonly sequence: SequenceNumber;
}

/** Whether the message belongs to the active view, and its sequence number lies between the water marks. */
function isInViewAndWindow(
  { view, isActive, stable }: Replica,
  message: ViewAndSequence,
  { rules, logSize }: NodeSettings,
): boolean {
  return isActive && message.view === view && rules.isInWindow(message.sequence, stable.sequence, logSize);
}

/** Notes that this replica is lagging if the message is from a later view or above the high water mark. */
function noteIfLagging(
  state: NodeState,
  { view, sequence }: ViewAndSequence,
  { logSize }: NodeSettings,
): StepResult {
  const { replica, isCurious } = state;
  const isBeyond = view > replica.view || sequence > replica.stable.sequence + logSize;
  return isBeyond && !isCurious ? { state: { ...state, isCurious: true }, effects: [] } : unchanged(state);
}
