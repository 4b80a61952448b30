import { digestOf } from "../byzantine/signatures.ts";
import { and, nodes, unchanged, type Duration, type NodeId } from "../core/index.ts";
import {
  branchTo,
  genesisQC,
  type Block,
  type QC,
  type Tree,
  type View,
  type ViewCertificate,
} from "./blocks.ts";
import { signNewView, signVote } from "./certificates.ts";
import type { Message, Vote } from "./messages.ts";
import { isEmpty, pooled } from "./pool.ts";
import { send, type Action, type NodeSettings, type NodeState, type StepResult } from "./vocabulary.ts";

/**
 * The node's current view. The pacemaker (section 6) keeps correct nodes in the same view, under a correct leader, for
 * long enough to make progress. Safety never depends on it.
 *
 * A node enters a view only with a certificate: either a QC from the previous view or a timeout certificate. A node that
 * is ahead can therefore prove it, and no node advances on its own.
 */
export function viewOf({ genericQC, entry }: NodeState): View {
  return Math.max(genericQC.view + 1, entry?.view ?? 0);
}

export function enterView(state: NodeState, entry: ViewCertificate): NodeState {
  return entry.view > viewOf(state) ? { ...state, entry } : state;
}

/** Leadership rotates round robin. */
export function leaderOf(view: View, { group, tenure }: NodeSettings): NodeId {
  return Math.floor(view / tenure) % group.nodes;
}

/** The node that collects the votes of this view. */
export function collectorOf(view: View, settings: NodeSettings): NodeId {
  return leaderOf(settings.votesTo === "leader" ? view : view + 1, settings);
}

/**
 * Sends everybody a QC that this node has formed, if a later block has passed it over. A QC normally travels in the next leader's
 * block. But with four nodes, the QC that completes a three-chain can go to the faulty leader in every rotation, and if that leader
 * suppresses it, only its collector would ever commit.
 */
export function publishSkippedQC(
  { genericQC }: NodeState,
  block: Block,
  settings: NodeSettings,
): readonly Action[] {
  const isSkipped = block.justify.view < genericQC.view && genericQC.view < block.view;
  if (!isSkipped || collectorOf(genericQC.view, settings) !== settings.self) return [];
  return sendToOthers({ kind: "catch-up", justify: genericQC, entry: null }, settings);
}

export function sendToOthers(message: Message, { self, group }: NodeSettings): readonly Action[] {
  return nodes(group.nodes).flatMap((node) => (node === self ? [] : [send(node, message)]));
}

/** Passes the QC that began the node's view on to that view's leader, if this node has collected it. */
export function relay(state: NodeState, settings: NodeSettings): readonly Action[] {
  const { self } = settings;
  const view = viewOf(state);
  const { genericQC } = state;
  const leader = leaderOf(view, settings);
  const isMine = genericQC.view === view - 1 && collectorOf(genericQC.view, settings) === self;
  return isMine && leader !== self ? [send(leader, signNewView(self, view, genericQC, settings))] : [];
}

/**
 * On a view timeout, sends a new-view message to the leader of a later view. Each further timeout addresses the next
 * leader, cycling through all of them, so that every leader eventually hears from every node that is ready.
 */
export function onNextSyncView(state: NodeState, settings: NodeSettings): StepResult {
  if (!hasPendingWork(state)) return unchanged(state);
  const { timeouts, backoff } = state.pacemaker;
  const late: NodeState = { ...state, pacemaker: { timeouts: timeouts + 1, backoff: backoff + 1 } };
  return and(onResend(late, settings), [viewTimer(late, settings)]);
}

/**
 * Sends the node's messages of the current view again. The paper assumes reliable links (section 3). Without
 * retransmission, one lost message can fail a view, and a commit needs three successful views in a row.
 *
 * A node resends only between a timeout and its next commit, so a run without timeouts has no extra messages.
 */
export function onResend(state: NodeState, settings: NodeSettings): StepResult {
  if (!hasPendingWork(state) || state.pacemaker.backoff === 0) return unchanged(state);
  const { self } = settings;
  const view = viewOf(state);
  const proposal = state.votedFor?.block.view === view ? state.votedFor : null;
  const vote = proposal && signVote(self, view, digestOf(proposal.block), settings);
  return {
    state,
    effects: [
      ...(proposal !== null && leaderOf(view, settings) === self ? sendToOthers(proposal, settings) : []),
      ...(vote === null ? relay(state, settings) : [send(collectorOf(view, settings), vote)]),
      ...(state.pacemaker.timeouts > 0 ? askForNextView(state, vote, settings) : []),
      resendTimer(settings),
    ],
  };
}

function askForNextView(state: NodeState, vote: Vote | null, settings: NodeSettings): readonly Action[] {
  const view = nextView(state, settings);
  const leader = leaderOf(view, settings);
  const newView = signNewView(settings.self, view, state.genericQC, settings);
  const commands = pooled(state.pool);
  const isLacking = branchTo(state.tree, state.genericQC) === null;
  return [
    send(leader, vote !== null && settings.votesTo === "next leader" ? { ...newView, vote } : newView),
    ...(commands.length > 0 ? [send(leader, { kind: "forward", commands })] : []),
    ...(isLacking ? [send(leader, { kind: "missing", from: state.replica.next })] : []),
  ];
}

/**
 * The view that the node asks for after a timeout. The first timeout asks for the very next view, even if that view has the same
 * leader as the one that is failing. If views were skipped, a faulty leader that withholds its QC could make the nodes skip the
 * same correct leader every time.
 */
function nextView(state: NodeState, { group, tenure }: NodeSettings): View {
  return viewOf(state) + 1 + ((state.pacemaker.timeouts - 1) % (group.nodes * tenure));
}

/** Whether the node has commands or blocks that are waiting to commit. If not, its view timer is stopped. */
export function hasPendingWork({ pool, tree, genericQC }: NodeState): boolean {
  return !isEmpty(pool) || !isSettled(tree, genericQC);
}

/**
 * Whether the chain may stay idle. It may if the highest QC completes a three-chain (three certified blocks in consecutive views)
 * with no command after its first block, because that QC proves to any node that all commands are committed. It is not enough
 * that this node has seen such a proof in a lower QC, since the others might still be waiting for one.
 */
function isSettled(tree: Tree, genericQC: QC): boolean {
  const branch = branchTo(tree, genericQC);
  if (branch === null) return false;
  const { view } = tree.root;
  const length = view === genesisQC.view ? 0 : 2;
  return (
    branch.length === length &&
    branch.every((block, index) => block.commands.length === 0 && block.view === view + 1 + index)
  );
}

/** Restarts or cancels the view timer at the end of a step, so that each new view gets its full timeout. */
export function updateViewTimer(before: NodeState, result: StepResult, settings: NodeSettings): StepResult {
  const { state, effects } = result;
  if (state === before) return result;
  const isNewView = viewOf(state) > viewOf(before);
  const [hadWork, hasWork] = [hasPendingWork(before), hasPendingWork(state)];
  const hasCommitted = state.replica.next > before.replica.next;
  if (!isNewView && !hasCommitted && hadWork === hasWork) return result;
  const backoff = hasCommitted ? 0 : state.pacemaker.backoff;
  const paced = { ...state, pacemaker: { timeouts: 0, backoff } };
  if (hasWork) {
    const resend = backoff > 0 ? [resendTimer(settings)] : [];
    return { state: paced, effects: [...effects, viewTimer(paced, settings), ...resend] };
  }
  const cancel: Action = { kind: "cancel-timer", timer: "view" };
  return { state: paced, effects: hadWork ? [...effects, cancel] : effects };
}

/**
 * The timeout doubles after every f + 1 timeouts without a commit. Fewer are no sign that it is too short, because f
 * leaders may be faulty.
 */
function viewTimer({ pacemaker }: NodeState, { timing, group }: NodeSettings): Action {
  const doublings = Math.min(Math.floor(pacemaker.backoff / (group.faults + 1)), timing.doublings);
  return setTimer("view", timing.timeout * 2 ** doublings);
}

/** The interval does not grow with the timeout, so a longer view also has more attempts to get its messages through. */
const resendTimer = ({ timing }: NodeSettings): Action => setTimer("resend", Math.ceil(timing.timeout / 4));

function setTimer(timer: "view" | "resend", span: Duration): Action {
  return { kind: "set-timer", timer, after: { min: span, max: span } };
}
