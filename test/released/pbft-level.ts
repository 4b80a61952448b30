// The model of level 13 in release 4cf650b47, in which learners have saved their games.
import type { Group } from "../../src/protocols/byzantine/index.ts";
import { pbftAmongLiars, soundRules, type Rules } from "../../src/protocols/pbft/index.ts";
import { afterOpening, type Puzzle } from "../../src/course/levels/puzzle.ts";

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
  return afterOpening({ ...model, properties: [model.properties![0]!] });
}

export function smallQuorums(): Puzzle["model"] {
  const { isPrepared, isCommitted, mayExecute } = soundRules<string>();
  const lowered =
    <Evidence>(rule: (entry: Evidence, group: Group) => boolean) =>
    (entry: Evidence, group: Group) =>
      rule(entry, { ...group, quorum: group.faults + 1 });
  return modelOf({
    isPrepared: lowered(isPrepared),
    isCommitted: lowered(isCommitted),
    mayExecute: lowered(mayExecute),
  });
}
