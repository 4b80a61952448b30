/** Where a node takes a value for chosen that is not. */
import { formatCount, formatList } from "../../text/index.ts";
import { distinct, type Deed } from "../../figures/sheet/index.ts";
import type { BrokenRuleInTrace, ReadRun } from "./reading.ts";

export const rulesBrokenByLearners = (run: ReadRun): readonly BrokenRuleInTrace[] =>
  run.decisions.flatMap((deed): readonly BrokenRuleInTrace[] => {
    const { node, value, at, verb } = deed;
    const isVote = ({ kind, node: voter, column }: Deed): boolean =>
      kind === "vote" || (kind === "propose" && run.isUnseen(voter, kind, column));
    const votes = run.deeds.flatMap((one) => {
      // A vote whose announcement was cut off by a crash may still be known from a promise.
      const vote = isVote(one) ? one : one.last;
      return one.at < at && vote?.value === value ? { node: one.node, column: vote.column } : [];
    });
    const columns = distinct(votes.map(({ column }) => column)).toSorted((a, b) => a - b);
    const votersIn = (column: number): readonly number[] =>
      distinct(votes.filter((vote) => vote.column === column).map((vote) => vote.node));
    if (columns.some((column) => run.isQuorum(votersIn(column)))) return [];
    const counts = columns.map(
      (column) => `${formatCount(votersIn(column).length, "vote")} at ${run.ballot({ column })}`,
    );
    const earlier = run.received.findLast((one) => one.kind === "vote" && one.to === node && one.at < at);
    const tell = (heardIn: number | undefined, step: number): string =>
      `${verb} ${value}, which no quorum has accepted at one ballot. That value has ${formatList(counts) || "no votes"}` +
      (earlier && heardIn !== step ? `, and the node last received a vote in step ${heardIn}` : "");
    return [{ rule: "learning rule", deed, earlier, tell }];
  });
