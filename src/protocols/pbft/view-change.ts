import { someCorrect } from "../byzantine/group.ts";
import {
  emptyArray,
  emptyQueue,
  enqueued,
  itemsFrom,
  unchanged,
  withItem,
  type Queue,
  type SparseArray,
} from "../core/index.ts";
import { accept, commitAndExecute } from "./agreement.ts";
import { withStable } from "./execution.ts";
import type { NewView, PrePrepare, Request, View, ViewChange } from "./messages.ts";
import { inOrder, isPrimary, primaryOf, multicast, withEntry, withReplica } from "./replica.ts";
import { isOfPrimary, latestStable } from "./verify.ts";
import type { Entry, NodeSettings, NodeState, Replica, StepResult } from "./vocabulary.ts";

/** Section 4.4: multicasts a view-change message, and stops accepting normal-case messages until the new view begins. */
export function startViewChange(state: NodeState, view: View, settings: NodeSettings): StepResult {
  const { stable, log } = state.replica;
  const message = settings.keys.sealed<ViewChange>({
    kind: "view-change",
    view,
    stable: stable.sequence,
    checkpoints: stable.proof,
    prepared: itemsFrom(log).flatMap(({ item: { prepared } }) => (prepared === null ? [] : [prepared])),
    replica: settings.self,
  });
  const left = { ...state, queue: emptyQueue, assigned: emptyArray };
  return inOrder(
    withViewChange(withReplica(left, { view, isActive: false }), message),
    (state) => ({ state, effects: multicast(settings, message) }),
    (state) => sendNewViewIfPrimary(state, settings),
  );
}

export function onViewChange(state: NodeState, message: ViewChange, settings: NodeSettings): StepResult {
  const { view, isActive, viewChanges } = state.replica;
  if (message.view < view || (message.view === view && isActive)) return unchanged(state);
  const before = viewChanges.find(({ replica }) => replica === message.replica);
  if (before !== undefined && before.view >= message.view) return unchanged(state);
  if (!settings.rules.isSoundViewChange(message, settings)) return unchanged(state);
  return inOrder(
    withViewChange(state, message),
    (state) => joinViewChange(state, settings),
    (state) => sendNewViewIfPrimary(state, settings),
  );
}

/**
 * Section 4.5.2: if f + 1 other replicas are changing to later views, at least one of them is correct, so this replica joins the
 * lowest of those views.
 */
function joinViewChange(state: NodeState, settings: NodeSettings): StepResult {
  const { view, viewChanges } = state.replica;
  const later = viewChanges.filter((other) => other.view > view && other.replica !== settings.self);
  if (later.length < someCorrect(settings.group)) return unchanged(state);
  return startViewChange(state, Math.min(...later.map((other) => other.view)), settings);
}

function withViewChange(state: NodeState, message: ViewChange): NodeState {
  const others = state.replica.viewChanges.filter(({ replica }) => replica !== message.replica);
  const viewChanges = [...others, message].sort((a, b) => a.replica - b.replica);
  return withReplica(state, { viewChanges });
}

/** The new primary sends the new-view message once it has a quorum of view-change messages, including its own. */
function sendNewViewIfPrimary(state: NodeState, settings: NodeSettings): StepResult {
  const { view, isActive, viewChanges } = state.replica;
  const { self, group, keys, rules } = settings;
  const wanted = viewChanges.filter((message) => message.view === view);
  if (isActive || !isPrimary(state.replica, settings) || wanted.length < group.quorum)
    return unchanged(state);
  const own = wanted.filter(({ replica }) => replica === self);
  const others = wanted.filter(({ replica }) => replica !== self).slice(0, group.quorum - own.length);
  const quorum = [...own, ...others].sort((a, b) => a.replica - b.replica);
  const prePrepares = rules
    .chosenBatches(quorum)
    .map((ordered) => keys.sealed<PrePrepare>({ kind: "pre-prepare", view, replica: self, ...ordered }));
  const message = keys.sealed<NewView>({
    kind: "new-view",
    view,
    viewChanges: quorum,
    prePrepares,
    replica: self,
  });
  return inOrder(
    state,
    (state) => ({ state, effects: multicast(settings, message) }),
    (state) => enterView(state, message, settings),
  );
}

export function onNewView(state: NodeState, message: NewView, settings: NodeSettings): StepResult {
  const { view, isActive } = state.replica;
  const { group, keys, rules } = settings;
  if (message.view < view || (message.view === view && isActive)) return unchanged(state);
  if (!isOfPrimary(message, group) || !keys.isGenuine(message)) return unchanged(state);
  if (message.viewChanges.length === 0 || !rules.isJustified(message, settings)) return unchanged(state);
  return enterView(state, message, settings);
}

/** Enters the new view, in which the batches that were carried over go through all three phases again. */
function enterView(state: NodeState, newView: NewView, settings: NodeSettings): StepResult {
  const { view, viewChanges, prePrepares } = newView;
  const { sequence: minS, proof } = latestStable(viewChanges);
  const raised = withStable(state, minS, proof);
  const maxS = prePrepares.at(-1)?.sequence ?? minS;
  const begun: NodeState = {
    ...withReplica(raised, {
      view,
      newView,
      isActive: true,
      viewChanges: raised.replica.viewChanges.filter((other) => other.view > view),
      lastOrdered: maxS,
      log: certificatesIn(raised.replica.log, maxS),
    }),
    assigned: emptyArray,
    queue: primaryOf(view, settings.group) === settings.self ? queueOf(state.pending) : emptyQueue,
  };
  const due = prePrepares.filter(({ sequence }) => sequence > begun.replica.stable.sequence);
  return inOrder(
    begun,
    ...due.map((prePrepare) => (state: NodeState) => reprocessPrePrepare(state, prePrepare, settings)),
    (state) => relayPending(state, settings),
  );
}

function reprocessPrePrepare(state: NodeState, prePrepare: PrePrepare, settings: NodeSettings): StepResult {
  if (!isPrimary(state.replica, settings)) return accept(state, prePrepare, settings);
  const { sequence } = prePrepare;
  return commitAndExecute(withEntry(state, sequence, { prePrepare }), sequence, settings);
}

/**
 * Clears the log for a new view, keeping only the entries with a prepared certificate, which later view changes need. Entries
 * above `maxS`, the last sequence number that the new view orders, are dropped, because none of them has been or can be executed.
 */
function certificatesIn(log: SparseArray<Entry>, maxS: number): SparseArray<Entry> {
  let kept: SparseArray<Entry> = emptyArray;
  for (const { index, item } of itemsFrom(log)) {
    if (item.prepared === null || index > maxS) continue;
    kept = withItem(kept, index, { ...item, prePrepare: null, prepares: [], commits: [] });
  }
  return kept;
}

function queueOf(pending: SparseArray<Request>): Queue<Request> {
  let queue: Queue<Request> = emptyQueue;
  for (const { item } of itemsFrom(pending)) queue = enqueued(queue, item);
  return queue;
}

/** Relays the pending requests to the new primary, which may not have seen them. */
function relayPending(state: NodeState, settings: NodeSettings): StepResult {
  const to = primaryOf(state.replica.view, settings.group);
  if (to === settings.self) return unchanged(state);
  return {
    state,
    effects: itemsFrom(state.pending).map(({ item }) => ({ kind: "send", to, message: item })),
  };
}

/** Section 4.5.2: a replica starts its timer for the new view only once a quorum has requested that view or a later one. */
export function isAwaited({ view, isActive, viewChanges }: Replica, { group }: NodeSettings): boolean {
  return !isActive && viewChanges.filter((message) => message.view >= view).length >= group.quorum;
}
