import { andThen, itemAt, itemsFrom, nodes, unchanged, withItem, type NodeId } from "../core/index.ts";
import { branchTo, type Block, type QC, type View, type ViewCertificate } from "./blocks.ts";
import { isGenuineNewView, isGenuineVote, signNewView } from "./certificates.ts";
import type { NewView, Vote } from "./messages.ts";
import { collectorOf, hasPendingWork, leaderOf, viewOf } from "./pacemaker.ts";
import { pooled } from "./pool.ts";
import { update } from "./update.ts";
import { send, type NodeSettings, type NodeState, type StepResult } from "./vocabulary.ts";

/** Counts a vote. A quorum of votes for one block forms a QC, which is passed on to the next leader. */
export function onReceiveVote(
  state: NodeState,
  from: NodeId,
  vote: Vote,
  settings: NodeSettings,
): StepResult {
  const { self, group } = settings;
  const { view, block, signature } = vote;
  const { signer } = signature;
  const isMine = collectorOf(view, settings) === self && signer === from;
  const isNew = view > state.genericQC.view && view > (itemAt(state.votes, signer)?.view ?? 0);
  if (!isMine || !isNew || !isGenuineVote(vote, settings)) return unchanged(state);
  const votes = withItem(state.votes, signer, vote);
  const same = itemsFrom(votes).filter(({ item }) => item.view === view && item.block === block);
  const gathered = { ...state, votes };
  if (same.length < group.quorum) return unchanged(gathered);
  const qc: QC = { view, block, signatures: same.map(({ item }) => item.signature) };
  return andThen(update(gathered, qc, settings), (state) => relay(state, qc, settings));
}

function relay(state: NodeState, qc: QC, settings: NodeSettings): StepResult {
  const { self } = settings;
  const next = leaderOf(qc.view + 1, settings);
  if (next === self) return unchanged(state);
  return { state, effects: [send(next, signNewView(self, qc.view + 1, qc, settings))] };
}

/** Handles a new-view message, whose sender is ready for a view that this node leads, or has fallen behind. */
export function onNewView(
  state: NodeState,
  from: NodeId,
  message: NewView,
  settings: NodeSettings,
): StepResult {
  const { view, justify, signature } = message;
  const isAuthentic = signature.signer === from && isGenuineNewView(message, settings);
  if (!isAuthentic || !settings.rules.isCertified(justify, settings)) return unchanged(state);
  return andThen(update(state, justify, settings), (state) => {
    const isMine = leaderOf(view, settings) === settings.self && view >= viewOf(state);
    const newViews = isMine ? withItem(state.newViews, from, message) : state.newViews;
    const { genericQC, entry } = state;
    const isBehind = justify.view < genericQC.view || (entry !== null && view <= entry.view);
    return {
      state: { ...state, newViews },
      effects: isBehind ? [send(from, { kind: "catch-up", justify: genericQC, entry })] : [],
    };
  });
}

/**
 * Proposes a child of the block with the highest QC, if this node leads a view that has begun.
 *
 * A view begins with a QC from the previous view, or with new-view messages from a quorum.
 */
export function onPropose(state: NodeState, settings: NodeSettings): StepResult {
  const { self, group } = settings;
  const { genericQC: justify } = state;
  const opening = openingOf(state, settings);
  if (opening === null) return unchanged(state);
  const branch = branchTo(state.tree, justify);
  if (branch === null || (opening.entry === null && !hasWork(state))) return unchanged(state);
  const { view, entry } = opening;
  const block: Block = { view, commands: freshCommands(state, branch, settings), justify };
  const message = { kind: "generic" as const, block, entry };
  return {
    state: { ...state, proposed: view },
    // The leader sends to itself first, so that its own vote is persisted before the others receive the proposal.
    effects: [self, ...nodes(group.nodes).filter((node) => node !== self)].map((node) => send(node, message)),
  };
}

interface Opening {
  readonly view: View;
  readonly entry: ViewCertificate | null;
}

function openingOf(state: NodeState, settings: NodeSettings): Opening | null {
  const { genericQC, vheight, proposed } = state;
  const isOpen = (view: View): boolean =>
    view >= viewOf(state) && view > vheight && view > proposed && leaderOf(view, settings) === settings.self;
  const next = genericQC.view + 1;
  if (isOpen(next)) return { view: next, entry: null };
  const ready = itemsFrom(state.newViews).map(({ item }) => item);
  for (const { view } of ready) {
    const same = ready.filter((other) => other.view === view);
    if (same.length < settings.group.quorum || !isOpen(view)) continue;
    return { view, entry: { view, signatures: same.map(({ signature }) => signature) } };
  }
  return null;
}

/**
 * Whether there are commands to order, or blocks that need another block to commit them. Otherwise the chain stays idle.
 */
function hasWork(state: NodeState): boolean {
  const unpublished = itemsFrom(state.log, state.published);
  return hasPendingWork(state) || unpublished.some(({ item }) => item.commands.length > 0);
}

function freshCommands(
  { pool }: NodeState,
  branch: readonly Block[],
  { batch }: NodeSettings,
): Block["commands"] {
  const inFlight = new Map(
    branch.flatMap(({ commands }) => commands.map(({ client, sequence }) => [client, sequence] as const)),
  );
  return pooled(pool)
    .filter(({ client, sequence }) => sequence > (inFlight.get(client) ?? -1))
    .slice(0, batch);
}
