import { and, retryTimer, unchanged, type NodeId } from "../core/index.ts";
import { advance, appendEntry } from "./leader.ts";
import { commitIndexOf, lastIndex } from "./log.ts";
import { membersOf } from "./members.ts";
import type { Reconfigure } from "./messages.ts";
import { replicate, unknownProgress } from "./replication.ts";
import { isIdle, type Leader, type NodeSettings, type ServerState, type StepResult } from "./vocabulary.ts";

/**
 * Handles a membership change. Servers are added or removed one at a time (thesis, section 4.1), rather than by joint
 * consensus (section 6 of the paper), so that the majorities before and after a change always intersect.
 */
export function onReconfigure(state: ServerState, request: Reconfigure, settings: NodeSettings): StepResult {
  const result = submitReconfiguration({ ...state, wanted: request }, settings);
  return isIdle(state) && result.state.wanted !== null
    ? and(result, [retryTimer(settings.timing.retry)])
    : result;
}

/** Submits the requested change to the leader, unless it has already been committed. */
export function submitReconfiguration(state: ServerState, settings: NodeSettings): StepResult {
  const { wanted, role, replica } = state;
  if (wanted === null) return unchanged(state);
  if (applyChange(replica.members, wanted) === null) return unchanged({ ...state, wanted: null });
  if (role.kind === "leader") return changeMembers(state, wanted, settings);
  if (role.kind !== "follower" || role.leader === null) return unchanged(state);
  return { state, effects: [{ kind: "send", to: role.leader, message: wanted }] };
}

/**
 * At the leader, appends the new configuration, which takes effect at once. If a change is not allowed yet, the request is
 * ignored and the sender will retry.
 */
export function changeMembers(state: ServerState, request: Reconfigure, settings: NodeSettings): StepResult {
  const { role, pending } = state;
  const members = applyChange(membersOf(state), request);
  if (role.kind !== "leader" || members === null || !settings.rules.mayReconfigure(state))
    return unchanged(state);
  const { change, server } = request;
  if (settings.learnsFirst && change === "add" && !hasCaughtUp(state, role, server, settings))
    return withLearner(state, role, server, settings);
  const logged = appendEntry(state, { kind: "configuration", members });
  const index = lastIndex(logged.log);
  const next: ServerState = {
    ...logged,
    pending: [...pending, { index, members }],
    role: { ...role, followers: followersAmong(members, role, index, settings.self) },
  };
  return advance(next, settings);
}

/** Starts replicating to a learner, which is not yet a member. The request is retried until the learner has caught up. */
function withLearner(state: ServerState, role: Leader, server: NodeId, settings: NodeSettings): StepResult {
  if (role.followers.some(({ node }) => node === server)) return unchanged(state);
  const learner = unknownProgress(server, lastIndex(state.log));
  return replicate({ ...state, role: { ...role, followers: [...role.followers, learner] } }, settings);
}

/** Whether a single AppendEntries would bring the server up to commitIndex. */
function hasCaughtUp(
  state: ServerState,
  { followers }: Leader,
  server: NodeId,
  { batchSize }: NodeSettings,
): boolean {
  const progress = followers.find(({ node }) => node === server);
  return progress?.mode === "replicating" && progress.matchIndex + batchSize >= commitIndexOf(state);
}

function followersAmong(
  members: readonly NodeId[],
  { followers }: Leader,
  nextIndex: number,
  self: NodeId,
): Leader["followers"] {
  return members
    .filter((node) => node !== self)
    .map((node) => followers.find((known) => known.node === node) ?? unknownProgress(node, nextIndex));
}

/** The members after the change, or null if it has no effect or would remove the last member. */
function applyChange(members: readonly NodeId[], { change, server }: Reconfigure): readonly NodeId[] | null {
  const isMember = members.includes(server);
  switch (change) {
    case "add":
      return isMember ? null : [...members, server].toSorted((a, b) => a - b);
    case "remove":
      return isMember && members.length > 1 ? members.filter((node) => node !== server) : null;
  }
}
