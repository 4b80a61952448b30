import type { Group } from "../../protocols/byzantine/index.ts";
import { pbftAmongLiars, soundRules, type Rules } from "../../protocols/pbft/index.ts";
import { afterOpening, type Puzzle } from "./puzzle.ts";

function modelOf(rules: Partial<Rules<string>>): Puzzle["model"] {
  const model = pbftAmongLiars({
    names: ["Bandra", "Kurla", "Andheri", "Dadar"],
    liars: 1,
    plans: ["drains", "pumps"],
    numbers: 1,
    rules,
    // A primary's prepares do not count, so they would only be clutter.
    said: ({ message }) => message.kind !== "prepare",
  });
  // The shared property counts slots from 0, whereas everything else on this board uses PBFT's sequence numbers.
  const agreement = model.properties![0]!;
  const violation = (memory: unknown): string | null =>
    agreement.violation(memory) && "different requests have been executed at sequence number 1";
  return afterOpening({ ...model, properties: [{ ...agreement, violation }] });
}

export function smallQuorums(): Puzzle {
  const { isPrepared, isCommitted, mayExecute } = soundRules<string>();
  const lowered =
    <Evidence>(rule: (entry: Evidence, group: Group) => boolean) =>
    (entry: Evidence, group: Group) =>
      rule(entry, { ...group, quorum: group.faults + 1 });
  return {
    goal: "Make two correct replicas execute different requests at sequence number 1.",
    briefing:
      "Bandra, the primary, is Byzantine and on your side. It has signed a pre-prepare and a commit for each of two requests, and you decide who receives which. A replica heeds only the first of each kind. There are four replicas, so f = 1.",
    nudge: "Bandra and any one backup are now a quorum.",
    explanation:
      "Two quorums of f + 1 need not have a correct replica in common. Two quorums of 2f + 1 always do, and that replica supports only one request.",
    columns: 8,
    model: modelOf({
      isPrepared: lowered(isPrepared),
      isCommitted: lowered(isCommitted),
      mayExecute: lowered(mayExecute),
    }),
    bug: {
      where: "In both phases",
      correctLine: "const quorum = 2 * faults + 1;",
      wrongLine: "const quorum = faults + 1;",
      correctModel: modelOf({}),
    },
  };
}
