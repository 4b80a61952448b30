import { itemAt, majoritySize, type NodeId, type NodeSet } from "../core/index.ts";
import type { Entry, Log } from "./log.ts";
import type { Configured, ServerState } from "./vocabulary.ts";

/** The members according to the latest configuration in the log, whether or not it is committed (thesis, section 4.1). */
export function membersOf({ pending, replica }: ServerState): readonly NodeId[] {
  return pending.at(-1)?.members ?? replica.members;
}

/** The members according to the most up-to-date of these servers, or null if all are down. */
export function latestMembers(states: readonly (ServerState | null)[]): readonly NodeId[] | null {
  const indexOf = (state: ServerState | null): number =>
    state === null ? -1 : (state.pending.at(-1)?.index ?? state.replica.lastApplied);
  const latest = states.reduce((one, other) => (indexOf(other) > indexOf(one) ? other : one), null);
  return latest === null ? null : membersOf(latest);
}

export function othersOf(state: ServerState, self: NodeId): readonly NodeId[] {
  return membersOf(state).filter((node) => node !== self);
}

export function isMajority(nodes: NodeSet, members: readonly NodeId[]): boolean {
  return nodes.filter((node) => members.includes(node)).length >= majoritySize(members.length);
}

/**
 * Whether the server may campaign. Members may, and so may a server that an uncommitted configuration removes, because its help
 * may be needed to commit that configuration (thesis, section 4.2.2).
 */
export function mayLead({ pending, replica }: ServerState, self: NodeId): boolean {
  return [replica, ...pending].some(({ members }) => members.includes(self));
}

/** Updates the list of uncommitted configurations after the entries `from` to `to` have been written. */
export function pendingIn(
  { entries }: Log,
  before: readonly Configured[],
  { from, to }: { readonly from: number; readonly to: number },
): readonly Configured[] {
  // A configuration stops applying when a new leader truncates its entry or overwrites it.
  const known = before.filter(({ index }) => itemAt(entries, index)?.content.kind === "configuration");
  const fresh: Configured[] = [];
  for (let index = from; index <= to; index++) fresh.push(...configuredAt(index, itemAt(entries, index)));
  if (fresh.length === 0 && known.length === before.length) return before;
  return [...known.filter(({ index }) => index < from), ...fresh, ...known.filter(({ index }) => index > to)];
}

function configuredAt(index: number, entry: Entry | null): readonly Configured[] {
  const content = entry?.content;
  return content?.kind === "configuration" ? [{ index, members: content.members }] : [];
}
