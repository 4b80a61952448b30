/** The broken rules that a sheet marks in red, each with the deed that broke it. */
import type { Deed, History } from "./history.ts";
import { columnsKnownTo } from "./proposer.ts";
import type { BrokenRuleInBox, BrokenRuleInColumn } from "./sheet.ts";

export type Voter = History["rows"][number];

interface BrokenRuleWithDeeds {
  readonly broken: BrokenRuleInBox;
  readonly deed: Deed;
  /** The deed that it contradicts. */
  readonly earlier: Deed;
}

export const votesOf = ({ deeds }: Voter, column: number): readonly Deed[] =>
  deeds.filter((deed) => deed.kind === "vote" && deed.column === column);

/** The promise or vote that closed a box while it was still empty. */
export function closerOf(voter: Voter, column: number, closes: History["closes"]): Deed | undefined {
  const [vote] = votesOf(voter, column);
  return [...voter.deeds, ...(voter.elsewhere ?? [])]
    .filter(({ kind, at }) => (kind === "promise" || kind === "vote") && at < (vote?.at ?? Infinity))
    .find((deed) => (closes === "left" ? deed.column > column : closes === "row" && deed.kind === "vote"));
}

export function lateVote(
  voter: Voter,
  column: number,
  closes: History["closes"],
): BrokenRuleWithDeeds | undefined {
  const [[deed], earlier] = [votesOf(voter, column), closerOf(voter, column, closes)];
  if (deed === undefined || earlier === undefined) return undefined;
  const after = earlier.kind === "vote" ? "vote" : "promise";
  const hasRestarted = voter.restartsAt.some((at) => earlier.at < at && at < deed.at);
  return { broken: { kind: "late", column: earlier.column, after, hasRestarted }, deed, earlier };
}

/**
 * Every promise counts, because an acceptor may answer a duplicated request differently after a restart. Reporting a late vote
 * in place of a higher one does not count as a second broken rule.
 */
export const hiddenVotes = ({ deeds }: Voter, column: number): readonly BrokenRuleWithDeeds[] =>
  deeds
    .filter((deed) => deed.kind === "promise" && deed.column === column)
    .flatMap((deed) => {
      const earlier = deeds.findLast((one) => one.kind === "vote" && one.at < deed.at && one.column < column);
      if (earlier === undefined || earlier.column <= (deed.last?.column ?? -1)) return [];
      return { broken: { kind: "hidden", column: earlier.column } as const, deed, earlier };
    });

/** Until promises close boxes, a proposer cannot be blamed for the votes that it has not heard of. */
export function rashProposal(
  { heads, closes }: Pick<History, "heads" | "closes">,
  own: number,
): BrokenRuleInColumn | undefined {
  const [proposed] = heads[own]!.proposed;
  if (proposed === undefined) return undefined;
  return columnsKnownTo(heads, own)
    .flatMap(({ verdict, proposed: reported }, column) =>
      // If a ballot has two values, the mistake is its own proposer's, and a later one may adopt either.
      reported.includes(proposed)
        ? []
        : verdict.values.map((value) => ({ kind: "rash" as const, column, value })),
    )
    .findLast(({ value }) => value !== proposed && (value !== null || closes === "left"));
}
