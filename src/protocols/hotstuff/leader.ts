import { and, andThen, itemAt, itemsFrom, unchanged, withItem, type NodeId } from "../core/index.ts";
import { branchTo, type Block, type QC, type View, type ViewCertificate } from "./blocks.ts";
import { isGenuineNewView, isGenuineVote } from "./certificates.ts";
import type { NewView, Vote } from "./messages.ts";
import { collectorOf, hasPendingWork, leaderOf, relay, sendToOthers, viewOf } from "./pacemaker.ts";
import { pooled } from "./pool.ts";
import { update } from "./update.ts";
import { send, type Action, type NodeSettings, type NodeState, type StepResult } from "./vocabulary.ts";

/**
 * Handles a vote at its collector.
 *
 * A replica repeats its vote if it has not seen the QC. The collector may be the only node that has, for example when the
 * next leader is down. If that QC has left the collector idle, the others may be too few to change the view without it, so
 * it answers with the QC.
 */
export function onReceiveVote(
  state: NodeState,
  from: NodeId,
  vote: Vote,
  settings: NodeSettings,
): StepResult {
  if (collectorOf(vote.view, settings) !== settings.self) return unchanged(state);
  if (vote.view > state.genericQC.view) return countVote(state, from, vote, settings);
  const latest = itemAt(state.votes, from)?.view ?? 0;
  if (vote.view <= latest) return { state, effects: vote.view === latest ? [catchUp(from, state)] : [] };
  // A late vote is kept only to recognise its repetition. It can never count towards a QC, so it need not be verified.
  return unchanged({ ...state, votes: withItem(state.votes, from, vote) });
}

/** A quorum of votes for one block forms a QC, which is passed on to the next leader. */
function countVote(state: NodeState, from: NodeId, vote: Vote, settings: NodeSettings): StepResult {
  const { view, block, signature } = vote;
  const isNew = view > state.genericQC.view && view > (itemAt(state.votes, from)?.view ?? 0);
  if (signature.signer !== from || !isNew || !isGenuineVote(vote, settings)) return unchanged(state);
  const votes = withItem(state.votes, from, vote);
  const same = itemsFrom(votes).filter(({ item }) => item.view === view && item.block === block);
  const gathered = { ...state, votes };
  if (same.length < settings.group.quorum) return unchanged(gathered);
  const qc: QC = { view, block, signatures: same.map(({ item }) => item.signature) };
  const result = update(gathered, qc, settings);
  return and(result, relay(result.state, settings));
}

const catchUp = (to: NodeId, { genericQC, entry }: NodeState): Action =>
  send(to, { kind: "catch-up", justify: genericQC, entry });

/** Handles a new-view message, whose sender is ready for a view that this node leads, or has fallen behind. */
export function onNewView(
  state: NodeState,
  from: NodeId,
  message: NewView,
  settings: NodeSettings,
): StepResult {
  const { view, justify, vote, signature } = message;
  const isAuthentic = signature.signer === from && isGenuineNewView(message, settings);
  if (!isAuthentic || !settings.rules.isCertified(justify, settings)) return unchanged(state);
  const learned = andThen(update(state, justify, settings), (state) =>
    vote === undefined ? unchanged(state) : countVote(state, from, vote, settings),
  );
  return andThen(learned, (state) => {
    const isMine = leaderOf(view, settings) === settings.self && view >= viewOf(state);
    const newViews = isMine ? withItem(state.newViews, from, message) : state.newViews;
    const { genericQC, entry } = state;
    const isBehind = justify.view < genericQC.view || (entry !== null && view <= entry.view);
    return {
      state: { ...state, newViews },
      effects: isBehind ? [catchUp(from, state)] : [],
    };
  });
}

/**
 * Proposes a child of the block with the highest QC, if this node leads a view that has begun.
 *
 * A view begins with a QC from the previous view, or with new-view messages from a quorum.
 */
export function onPropose(state: NodeState, settings: NodeSettings): StepResult {
  const { genericQC: justify } = state;
  const opening = openingOf(state, settings);
  if (opening === null) return unchanged(state);
  const branch = branchTo(state.tree, justify);
  const { view, entry } = opening;
  // A block after a failed view would need three more to settle the chain, so it is not worth proposing only to publish a QC.
  const isNeeded = entry === null ? hasWork(state) : hasPendingWork(state);
  if (branch === null || !isNeeded) return unchanged(state);
  const block: Block = { view, commands: freshCommands(state, branch, settings), justify };
  const message = { kind: "generic" as const, block, entry };
  return {
    state: { ...state, proposed: view },
    // The leader sends to itself first, so that its own vote is persisted before the others receive the proposal.
    effects: [send(settings.self, message), ...sendToOthers(message, settings)],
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
