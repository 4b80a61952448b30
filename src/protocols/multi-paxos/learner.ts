import {
  and,
  andThen,
  answerClients,
  fromIndex,
  itemAt,
  unchanged,
  withItem,
  type Ballot,
  type NodeId,
} from "../core/index.ts";
import { announce, withTenures } from "./members.ts";
import type { CatchUp, Missing } from "./messages.ts";
import { commandsIn, type Replica, type Slot, type SlotProposal } from "./values.ts";
import type { NodeSettings, NodeState, StepResult } from "./vocabulary.ts";

/** The maximum number of slots in one catch-up message. */
const maxCatchUpSlots = 64;

/** Applies the value chosen in this slot, and replies to the clients that are waiting for it. */
export function apply(state: NodeState, slot: Slot, settings: NodeSettings): StepResult {
  const { rules, service } = settings;
  const { value } = itemAt(state.log, slot)!;
  const before = slot === state.replica.next ? state.replica : { ...state.replica, next: slot };
  const execution = rules.execute(before, value, service);
  const { executed } = execution;
  const replica = withTenures(execution.replica, value, settings);
  const answered = answerClients({ ...state, replica }, replica.sessions, commandsIn(value));
  return {
    state: withSnapshot(answered.state, settings),
    effects: [
      { kind: "decide", decision: { kind: "applied", slot, value, executed } },
      ...announce(before, replica),
      ...answered.effects,
    ],
  };
}

/** Applies as many slots as it can, given that the leader reports all slots below `chosenBelow` as chosen. */
export function learn(
  state: NodeState,
  ballot: Ballot,
  chosenBelow: Slot,
  settings: NodeSettings,
): StepResult {
  let result: StepResult = unchanged(state);
  for (;;) {
    const slot = settings.rules.appliesNext(result.state, ballot, chosenBelow);
    if (slot === null) return result;
    result = andThen(result, (state) => apply(state, slot, settings));
  }
}

/** Applies proposals that another node knows to be chosen. They may be listed in any order. */
export function learnChosen(
  state: NodeState,
  chosen: readonly SlotProposal[],
  settings: NodeSettings,
): StepResult {
  let result: StepResult = unchanged(state);
  for (const { slot, ballot, value } of chosen.toSorted((a, b) => a.slot - b.slot)) {
    if (slot !== result.state.replica.next) continue;
    result = andThen(result, (state) =>
      apply({ ...state, log: withItem(state.log, slot, { ballot, value }) }, slot, settings),
    );
  }
  return result;
}

/** Sends a lagging node some of the slots that it is missing, or a snapshot if they have been compacted. */
export function onMissing(state: NodeState, from: NodeId, message: Missing): StepResult {
  const { next } = state.replica;
  if (message.from >= next) return unchanged(state);
  const replica = snapshotIfCompacted(state, message.from);
  if (replica !== null) {
    return { state, effects: [{ kind: "send", to: from, message: { kind: "snapshot", replica } }] };
  }
  const length = Math.min(next - message.from, maxCatchUpSlots);
  const chosen = Array.from({ length }, (_, index): SlotProposal => {
    const slot = message.from + index;
    return { slot, ...itemAt(state.log, slot)! };
  });
  return {
    state,
    effects: [{ kind: "send", to: from, message: { kind: "catch-up", chosen, chosenBelow: next } }],
  };
}

/** Applies the missed slots and asks for the rest. A leader ignores the message, since it learned all it needs in phase 1. */
export function onCatchUp(
  state: NodeState,
  from: NodeId,
  message: CatchUp,
  settings: NodeSettings,
): StepResult {
  if (state.role.kind === "leading") return unchanged(state);
  const result = learnChosen(state, message.chosen, settings);
  const { next } = result.state.replica;
  // A duplicate or delayed response brings no progress, and asking again would multiply the messages.
  if (next === state.replica.next || next >= message.chosenBelow) return result;
  return and(result, [{ kind: "send", to: from, message: { kind: "missing", from: next } }]);
}

/**
 * Takes a snapshot when one is due, and compacts the log up to the previous snapshot. Retaining the slots in between
 * means that a node that is only slightly behind does not need the whole state.
 */
function withSnapshot(state: NodeState, { snapshotEvery }: NodeSettings): NodeState {
  if (state.replica.next % snapshotEvery !== 0) return state;
  const logStart = state.snapshot.next;
  return { ...state, snapshot: state.replica, logStart, log: fromIndex(state.log, logStart) };
}

/** The snapshot to send if the log no longer reaches back to slot `from`, and otherwise null. */
export function snapshotIfCompacted({ logStart, replica }: NodeState, from: Slot): Replica | null {
  return from < logStart ? replica : null;
}

/** Installs another node's snapshot if it is ahead of this replica, and discards the part of the log that it covers. */
export function installSnapshot(state: NodeState, replica: Replica): StepResult {
  const slot = replica.next;
  if (slot <= state.replica.next) return unchanged(state);
  const log = fromIndex(state.log, slot);
  const restored = { ...state, replica, snapshot: replica, log, logStart: slot };
  const answered = answerClients(restored, replica.sessions, null);
  return {
    state: answered.state,
    effects: [
      { kind: "decide", decision: { kind: "restored", slot, state: replica.service } },
      ...answered.effects,
    ],
  };
}
