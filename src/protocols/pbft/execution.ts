import { digestOf } from "../byzantine/signatures.ts";
import { andThen, executeOnce, fromIndex, itemAt, unchanged } from "../core/index.ts";
import type {
  Batch,
  Checkpoint,
  Committed,
  Reply,
  Request,
  SequenceNumber,
  Snapshot,
  StateTransfer,
} from "./messages.ts";
import { entryAt, multicast, withEntry, withoutExecuted, withReplica } from "./replica.ts";
import { provesCommitted } from "./verify.ts";
import type { Action, Entry, NodeSettings, NodeState, StepResult } from "./vocabulary.ts";

/** Section 4.2: executes the committed batches in the order of their sequence numbers. */
export function executeReady(state: NodeState, settings: NodeSettings): StepResult {
  let result: StepResult = unchanged(state);
  for (;;) {
    const { replica } = result.state;
    const committed = proofOf(entryAt(replica, replica.current.sequence + 1), settings);
    if (committed === null) return result;
    const { sequence, batch, digest } = committed.prePrepare;
    result = andThen(result, (state) =>
      execute(withEntry(state, sequence, { committed }), batch, digest, settings),
    );
    result = andThen(result, (state) => takeCheckpoint(state, settings));
  }
}

/** The committed certificate for this entry, or null if it has not committed yet. */
function proofOf(entry: Entry, { rules, group }: NodeSettings): Committed | null {
  const { committed, prePrepare, prepares, commits } = entry;
  if (committed !== null) return committed;
  if (prePrepare === null || !rules.mayExecute({ prePrepare, prepares, commits }, group)) return null;
  const matching = commits.filter(({ digest }) => digest === prePrepare.digest);
  return { kind: "committed", prePrepare, commits: matching.slice(0, group.quorum) };
}

/** Accepts a committed certificate from another replica, in place of votes that this one has missed. */
export function onCommitted(state: NodeState, message: Committed, settings: NodeSettings): StepResult {
  const { current, stable } = state.replica;
  const { sequence } = message.prePrepare;
  const isNew =
    sequence > current.sequence &&
    settings.rules.isInWindow(sequence, stable.sequence, settings.logSize) &&
    entryAt(state.replica, sequence).committed === null;
  if (!isNew || !provesCommitted(message, settings)) return unchanged(state);
  return executeReady(withEntry(state, sequence, { committed: message }), settings);
}

function execute(state: NodeState, batch: Batch, digest: string, settings: NodeSettings): StepResult {
  const { current } = state.replica;
  const commands = batch.map(({ client, timestamp, operation }) => {
    return { client, sequence: timestamp, command: operation };
  });
  const { service, sessions, executed } = executeOnce(
    { service: current.state, sessions: current.sessions },
    commands,
    settings.service,
  );
  const sequence = current.sequence + 1;
  const next: Snapshot = { sequence, state: service, sessions };
  const after = withReplica(state, { current: next });
  return {
    state: {
      ...after,
      pending: withoutExecuted(state.pending, batch, next),
      attempts: executed.length > 0 ? 0 : state.attempts,
    },
    effects: [
      { kind: "decide", decision: { kind: "executed", sequence, digest, executed } },
      ...batch.flatMap((request) => reply(after, request, settings)),
    ],
  };
}

/** Builds the reply to a client's last executed request, which is also resent if the client retries. */
export function reply(
  { replica: { view, current } }: NodeState,
  { client, timestamp, proxy }: Request,
  { self, keys }: NodeSettings,
): readonly Action[] {
  const session = itemAt(current.sessions, client);
  if (session?.sequence !== timestamp) return [];
  const { result } = session;
  const message = keys.sealed<Reply>({ kind: "reply", view, timestamp, client, replica: self, result });
  return [{ kind: "send", to: proxy, message }];
}

/** Section 4.3: takes a checkpoint every K sequence numbers. */
function takeCheckpoint(state: NodeState, settings: NodeSettings): StepResult {
  const { current, snapshots } = state.replica;
  if (current.sequence % settings.checkpointEvery !== 0) return unchanged(state);
  const checkpoint = checkpointOf(current, settings);
  const noted = noteCheckpoint(
    withReplica(state, { snapshots: [...snapshots, current] }),
    checkpoint,
    settings,
  );
  return { state: noted.state, effects: [...multicast(settings, checkpoint), ...noted.effects] };
}

export function checkpointOf(snapshot: Snapshot, { self, keys }: NodeSettings): Checkpoint {
  const { sequence } = snapshot;
  return keys.sealed<Checkpoint>({
    kind: "checkpoint",
    sequence,
    digest: digestOf(snapshot),
    replica: self,
  });
}

export function onCheckpoint(state: NodeState, message: Checkpoint, settings: NodeSettings): StepResult {
  const { stable } = state.replica;
  const { sequence } = message;
  if (sequence > stable.sequence + settings.logSize && !state.isCurious) {
    return { state: { ...state, isCurious: true }, effects: [] };
  }
  if (!settings.rules.isInWindow(sequence, stable.sequence, settings.logSize)) return unchanged(state);
  return settings.keys.isGenuine(message) ? noteCheckpoint(state, message, settings) : unchanged(state);
}

/** Section 4.3: a checkpoint becomes stable with a quorum of matching messages, and the log below it is discarded. */
function noteCheckpoint(state: NodeState, message: Checkpoint, { group }: NodeSettings): StepResult {
  const { checkpoints } = state.replica;
  const { sequence, digest, replica } = message;
  if (checkpoints.some((other) => other.sequence === sequence && other.replica === replica)) {
    return unchanged(state);
  }
  const all = [...checkpoints, message].sort((a, b) => a.sequence - b.sequence || a.replica - b.replica);
  const proof = all.filter((other) => other.sequence === sequence && other.digest === digest);
  const noted = withReplica(state, { checkpoints: all });
  return { state: proof.length < group.quorum ? noted : withStable(noted, sequence, proof), effects: [] };
}

/** Raises the low water mark. A replica that has not executed that far then needs a state transfer. */
export function withStable(
  state: NodeState,
  sequence: SequenceNumber,
  proof: readonly Checkpoint[],
): NodeState {
  const { stable, log, snapshots, checkpoints } = state.replica;
  if (sequence <= stable.sequence) return state;
  return withReplica(state, {
    stable: { sequence, proof },
    log: fromIndex(log, sequence + 1),
    snapshots: snapshots.filter((snapshot) => snapshot.sequence >= sequence),
    checkpoints: checkpoints.filter((checkpoint) => checkpoint.sequence > sequence),
  });
}

/** Installs a transferred state, if a quorum of checkpoint messages proves it. */
export function onStateTransfer(
  state: NodeState,
  message: StateTransfer,
  settings: NodeSettings,
): StepResult {
  const { snapshot, proof } = message;
  const { sequence } = snapshot;
  if (sequence <= state.replica.current.sequence || !settings.rules.isSoundState(message, settings))
    return unchanged(state);
  const raised = withStable(state, sequence, proof);
  const { snapshots } = raised.replica;
  const after = withReplica(raised, {
    current: snapshot,
    snapshots: sequence < raised.replica.stable.sequence ? snapshots : [snapshot],
  });
  return {
    state: { ...after, pending: withoutExecuted(after.pending, "all", snapshot), attempts: 0 },
    effects: [{ kind: "decide", decision: { kind: "restored", sequence, state: snapshot.state } }],
  };
}
