/** The checker's run against a wrong rule, as a beat that the player finishes. */
import { formatList } from "../../../text/index.ts";
import { runOf } from "../../../tools/board/index.ts";
import type { Attack } from "../repair.ts";
import type { Table } from "../rule.ts";
import { turningPoint } from "../runs.ts";
import { trialOf, type Attempts } from "../vote/model.ts";
import { names, wantedBy } from "../vote/protocol.ts";
import { bothSigned, canEnd, oneSigned, type Beat, type BeatWords } from "./beat.ts";
import { wayTo, type Position, type Tap, type Test } from "./position.ts";

/** The latest attempt has been refused or has given up, or else nothing is left to tap. */
const hasFailed: Test = ({ colaba, dadar, refused, isJammed, isExhausted }) => {
  const latest = colaba.attempt > dadar.attempt ? colaba : dadar;
  const hasGivenUp = !latest.isAsking && latest.proposed === null;
  return isJammed() && (hasGivenUp || refused.includes(latest.attempt) || isExhausted());
};

function wordsFor(kind: Attack["kind"], taps: readonly Tap[]): Omit<BeatWords, "moral" | "onward"> {
  const nodesOf = (action: "crash" | "request") =>
    taps.flat().flatMap((one) => (one.kind === action ? one.node : []));
  if (kind === "unsafe")
    return {
      goal: "Get both plans signed.",
      says: "Now attack your own rule. If you can’t break it, it has earned a sandbag.",
      aim: bothSigned,
      deadEnd: "Not that way. Your rule has a hole, but you have just closed it.",
      result: "Both plans signed.",
      verdict: "Your rule broke.",
    };
  if (kind === "rigged") {
    const proposer = nodesOf("request")[0]!;
    return {
      goal: `${names[proposer]} is alone. Get its ${wantedBy(proposer)} signed.`,
      says: "Here is your rule at work. Go on, try.",
      aim: ({ signed }) => signed.includes(wantedBy(proposer)),
      bounces: oneSigned,
      result: "Nobody asked for that plan.",
      verdict: "Your rule is rigged.",
    };
  }
  const crashed = nodesOf("crash").map((node) => names[node]!);
  return {
    goal: "Get either plan signed.",
    says: `${crashed.length === 0 ? "Here is your rule at work" : `I’ve crashed ${formatList(crashed)}`}. Go on, try.`,
    aim: oneSigned,
    bounces: hasFailed,
    result: "Nothing can be signed.",
    verdict: "Your rule jams.",
  };
}

/**
 * The player takes over just before the rule makes the difference, or as soon after that as taps can finish the run. A stuck run
 * is handed over only once it is stuck for good.
 *
 * @param tables the player's rules, of which the last is the wrong one.
 * @param reply what the checker says of a card. Of any other rule, it says where that made the difference in the player's run.
 */
export function defeatOf(attack: Attack, tables: readonly Table[], reply?: string): Beat {
  const taps = attack.taps as readonly Tap[];
  const trial = trialOf(tables, attack.setting as Attempts);
  const model = trial.modelWith(trial.line);
  const words = wordsFor(attack.kind, taps);
  const begun = taps.findLastIndex(([first]) => first!.kind !== "deliver") + 1;
  const explain = ({ steps }: Position): string => {
    const played = steps.map(({ action }) => [action]);
    const since = attack.kind === "stuck" ? taps.slice(0, begun).flat().length : 0;
    return turningPoint(trial, played, since)?.text ?? "Your rules allow this run.";
  };
  const beatAfter = (count: number): Beat => ({
    ...words,
    kind: "defeat",
    model: { ...model, startAfter: taps.slice(0, count).flat() },
    moral: reply ?? explain,
    onward: "Try another rule",
  });
  for (let count = Math.max(begun, (attack.turn?.after ?? 0) - 1); count <= taps.length; count++) {
    const beat = beatAfter(count);
    if (canEnd(beat) && !(beat.bounces && wayTo(runOf(beat.model), beat.aim, "any"))) return beat;
  }
  // The run needs a delay that the sheet does not offer, so the player is shown its end.
  return { ...beatAfter(taps.length), bounces: () => true };
}
