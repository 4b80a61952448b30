// Ranks and groups the participants who may need help.
import type { Need, ParticipantSummary } from "../../../host/room.ts";

/**
 * If more than this many participants have the same problem, they are listed on one line, since the cause is probably the
 * network or a common misconception.
 */
const maxUngrouped = 2;

/**
 * Sorts the participants who may be stuck by urgency (raised hands first), then by waiting time. Those who share a
 * problem with many others are returned in `groups`, and the rest in `alone`.
 */
export function groupedNeeds(participants: readonly Pick<ParticipantSummary, "id" | "name" | "need">[]) {
  const all = participants
    .flatMap(({ id, name, need }) => (need === null ? [] : [{ id, name, need, words: needText(need) }]))
    .toSorted((a, b) => urgency(b.need) - urgency(a.need) || b.need.minutes - a.need.minutes);
  const groups = [...new Set(all.filter(({ need }) => need.kind !== "hand").map(({ words }) => words))]
    .map((words) => ({ words, names: all.filter((entry) => entry.words === words).map(({ name }) => name) }))
    .filter(({ names }) => names.length > maxUngrouped);
  const alone = all.filter((entry) => groups.every(({ words }) => words !== entry.words));
  return { alone, groups };
}

const urgency = ({ kind }: Need): number => ["offline", "no progress", "same check", "hand"].indexOf(kind);

function needText(need: Need): string {
  switch (need.kind) {
    case "hand":
      return need.question === "" ? "hand up" : `hand up: “${need.question}”`;
    case "same check":
      return `keeps failing the same check: ${need.check}`;
    case "no progress":
      return "no recent progress";
    case "offline":
      return "offline, but can keep working";
  }
}
