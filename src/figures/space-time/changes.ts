import { formatDuration, sameData, type NodeId, type ProtocolTypes } from "../../protocols/core/index.ts";
import type { Trace, Changed } from "../../engine/sim/index.ts";
import type { Words } from "../words.ts";
import { capitalise, formatList } from "../../text/index.ts";

type ChangedMessage = Extract<Changed<ProtocolTypes>, { message: unknown }>;

/** Describes the reader's edits to a run, one sentence each. Only the last edit of each message counts. */
export function describeChanges(
  changed: readonly Changed<ProtocolTypes>[],
  names: readonly string[],
  words: Words,
): readonly string[] {
  const isSame = (change: Changed<ProtocolTypes>, other: ChangedMessage): boolean =>
    "message" in change &&
    change.from === other.from &&
    change.to === other.to &&
    change.nth === other.nth &&
    sameData(change.message, other.message);
  return changed.flatMap((change, index) => {
    if ("node" in change) {
      return `${names[change.node]} ${change.kind === "crash" ? "crashes" : "restarts"} at ${formatDuration(change.at)}.`;
    }
    const isSuperseded = changed.slice(index + 1).some((later) => isSame(later, change));
    if (isSuperseded || change.kind === "as it was") return [];
    return `“${words.message(change.message)}” from ${names[change.from]} to ${names[change.to]} is ${change.kind}.`;
  });
}

/**
 * Says which nodes decide which value after the edits, compared with the original run. Returns null if no node decides
 * (the trace then has its own explanation) or if a node decides several values, as in a replicated log.
 */
export function describeResult(before: Trace, after: Trace, words: Words): string | null {
  const [earlier, now] = [decisionsIn(before, words), decisionsIn(after, words)];
  if (now === null || earlier === null || now.size === 0) return null;
  const values = [...new Set(now.values())];
  const { names } = after;
  const verb = words.decided ?? "decide";
  const who = (value: string): string => {
    const nodes = names.filter((_, node) => now.get(node) === value);
    if (nodes.length === names.length) return `all ${spellNumber(nodes.length)}`;
    return nodes.length > 4 ? `${nodes.length} of ${names.length}` : formatList(nodes);
  };
  const clauses = values.map((value, index) => {
    const isOne = [...now.values()].filter((decided) => decided === value).length === 1;
    const isAsBefore = values.length === 1 && [...earlier.values()].includes(value);
    const still = isAsBefore && now.size === earlier.size ? "still " : "";
    const only = isAsBefore && now.size < earlier.size && index === 0 ? "only " : "";
    return `${only}${who(value)} ${still}${verb}${isOne && words.decided === undefined ? "s" : ""} ${value}`;
  });
  const sentence = clauses.join(", but ");
  return `${capitalise(sentence)}.`;
}

/** The value that each node decides, or null if any node decides more than one. */
function decisionsIn({ events }: Trace, words: Words): ReadonlyMap<NodeId, string> | null {
  const decisions = new Map<NodeId, string>();
  for (const event of events) {
    if (event.kind !== "decide") continue;
    const value = words.decision(event.decision).replace(`${words.decided ?? "decides"} `, "");
    if ((decisions.get(event.node) ?? value) !== value) return null;
    decisions.set(event.node, value);
  }
  return decisions;
}

const numbers = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
const spellNumber = (number: number): string => numbers[number] ?? String(number);
