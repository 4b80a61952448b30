/** "Beat the checker" in a notebook: the game itself, and its judge for rules that are written in cells. */
import { formatList } from "../../text/index.ts";
import { captionOf, runOf } from "../../tools/board/index.ts";
import { stillLevel } from "../levels/still.ts";
import { withDisplay } from "../../figures/index.ts";
import type { Model, ProtocolTypes } from "../../protocols/core/index.ts";
import { attackOn } from "./play/script.ts";
import { openingLevel, openingTitle, unlessNegated, type Attack } from "./repair.ts";
import { tableOf, tabulate, type Table } from "./rule.ts";
import { judgeVote } from "./vote/judge.ts";
import type { VoteRules } from "./vote/protocol.ts";
import { coverageOf, rounds } from "./vote/rounds.ts";

/**
 * The game in which the learner repairs a vote, rule by rule, until it is Paxos. The lab and the static site show it with the
 * learner's saved progress. A viewer that runs no scripts shows a picture.
 *
 * @example
 * show(beatTheChecker());
 */
export function beatTheChecker(): { readonly title: string } {
  const { goal, says, model } = attackOn([]);
  const puzzle = { briefing: says, model: model as unknown as Model<ProtocolTypes>, ballots: [] };
  return stillLevel(openingLevel, openingTitle, `${openingTitle}. ${goal}`, puzzle);
}

/**
 * Lets the model checker attack one rule of {@link beatTheChecker}, with correct rules for the other rounds. The result displays
 * as the verdict, with the run that defeats the rule.
 *
 * @throws TypeError unless it is given exactly one of the five rules.
 * @example
 * show(attackRule({ enough: (voters) => voters.length === 3 }));
 */
export function attackRule(rule: Partial<VoteRules>): { readonly holds: boolean } {
  const [[name, line] = [], ...others] = Object.entries(rule ?? {});
  const index = rounds.findIndex((round) => round.rule.name === name);
  if (index === -1 || others.length > 0 || typeof line !== "function") {
    const names = formatList(rounds.map((round) => round.rule.name));
    throw new TypeError(
      `attackRule takes one function, as in attackRule({ enough }). The rules are ${names}.`,
    );
  }
  const shown = (holds: boolean, text: string) => withDisplay({ holds }, () => ({ "text/plain": text }));
  const own = unlessNegated(rounds[index]!, tabulate(rounds[index]!.rule, line));
  if ("mistake" in own) return shown(false, own.mistake);
  const tables = [
    ...rounds.slice(0, index).map((round) => tableOf(round.rule, round.rule.correct)),
    own.table,
  ];
  const verdict = judgeVote(tables);
  return verdict.kind === "holds"
    ? shown(
        true,
        `✓ ${name} holds. ${index + 1 === rounds.length ? coverageOf(verdict.states) : "Go on to the next round."}`,
      )
    : shown(false, `The checker defeats ${name}:\n\n${narration(verdict, tables)}`);
}

function narration({ kind, setting, taps, turn }: Attack, tables: readonly Table[]): string {
  const round = rounds[tables.length - 1]!;
  const model = round.modelOf(tables, setting as never);
  const lines = taps.map((tap, index) => {
    const caption = captionOf(runOf(model, taps.slice(0, index + 1).flat()), tap.length);
    const remark = turn?.after === index + 1 ? `\n    ★ Your rule makes the difference: ${turn.text}` : "";
    return `${String(index + 1).padStart(2)}. ${caption}${remark}`;
  });
  return `${lines.join("\n")}\n\n${round.flaws[kind]}`;
}
