/** Where an acceptor's messages break the promise rule or the accept rule. */
import { hiddenVotes, lateVote, type Deed, type Voter } from "../../figures/sheet/index.ts";
import type { BrokenRuleInTrace, ReadRun } from "./reading.ts";

export const rulesBrokenByAcceptors = (run: ReadRun): readonly BrokenRuleInTrace[] =>
  run.rows.flatMap((voter) => [
    ...[...run.heads.keys()].flatMap((column) => [
      ...brokenPromise(run, voter, column),
      ...hiddenVotes(voter, column).map(({ deed, earlier }) => hidingPromise(run, deed, earlier)),
    ]),
    ...voter.deeds.flatMap((deed) => [...inventedVote(run, deed), ...revivedVote(run, voter, deed)]),
  ]);

/** A vote in a closed box, or the promise for a lower ballot that has reopened it. */
function brokenPromise(run: ReadRun, voter: Voter, column: number): readonly BrokenRuleInTrace[] {
  const late = lateVote(voter, column, "left");
  if (late === undefined) return [];
  const vote = late.deed;
  const promises = voter.deeds.filter(({ kind }) => kind === "promise");
  const reports = promises.filter(({ last }) => last?.column === column);
  // A crash may have cut off the first announcement of a vote that was cast in time.
  if (reports.some(({ at }) => at < vote.at)) return [];
  const promise = promises.findLast((one) => one.at < vote.at && one.column > column);
  // The acceptor of Paxos Made Simple votes below its last vote too, which is safe as long as it reports the higher one.
  if (promise === undefined && reports.length === 0) return [];
  const earlier = promise ?? late.earlier;
  const lower = promises.find(({ at, column: own }) => earlier.at < at && at < vote.at && own <= column);
  const deed = lower ?? vote;
  return [
    {
      rule: lower ? "promise rule" : "accept rule",
      deed,
      earlier,
      tell: (step) =>
        `${lower ? "promises" : "votes at"} ballot ${run.ballot(deed)}, although it ${promise ? "promised" : "voted at"} ` +
        `the higher ballot ${run.ballot(earlier)} in step ${step}${promise ? "" : ", which raises its promise"}`,
    },
  ];
}

/** A repeated vote is harmless, unless it displaces a higher one from a later promise. A sheet shows only its first time. */
function revivedVote(run: ReadRun, { deeds }: Voter, deed: Deed): readonly BrokenRuleInTrace[] {
  const votes = deeds.filter(({ kind, at }) => kind === "vote" && at < deed.at);
  const earlier = votes.findLast(({ column }) => column > deed.column);
  if (
    deed.kind !== "vote" ||
    !earlier ||
    !votes.some(({ column, at }) => column === deed.column && at < earlier.at)
  )
    return [];
  if (
    !deeds.some(
      ({ at, column, last }) => at > deed.at && column > earlier.column && last?.column === deed.column,
    )
  )
    return [];
  const tell = (step: number | undefined): string =>
    `votes at ballot ${run.ballot(deed)} again, although it voted at the higher ballot ${run.ballot(earlier)} in step ${step}, which raises its promise`;
  return [{ rule: "accept rule", deed, earlier, tell }];
}

const hidingPromise = (run: ReadRun, deed: Deed, earlier: Deed): BrokenRuleInTrace => ({
  rule: "promise rule",
  deed,
  earlier,
  tell: (step) =>
    `promises ballot ${run.ballot(deed)} and reports ${deed.last ? run.proposal(deed.last) : "no vote"}, ` +
    `although it voted for ${run.proposal(earlier)} in step ${step}`,
});

/** A vote, or the report of one, for a proposal that nobody has made. */
function inventedVote(run: ReadRun, deed: Deed): readonly BrokenRuleInTrace[] {
  const claim = deed.kind === "vote" ? deed : deed.last;
  if (claim === null || run.isUnseen(deed.node, "ask", claim.column)) return [];
  const past = run.deeds.filter(({ at }) => at < deed.at);
  const proposals = past.filter(({ kind, column }) => kind === "propose" && column === claim.column);
  if (proposals.some(({ value }) => value === claim.value)) return [];
  if (deed.kind === "vote")
    return [
      {
        rule: "accept rule",
        deed,
        earlier: proposals[0],
        tell: (step) =>
          `votes for ${run.proposal(claim)}, although ` +
          (proposals[0]
            ? `${proposals[0].value} was proposed there in step ${step}`
            : "nobody has proposed that"),
      },
    ];
  const earlier = past.findLast(({ kind, node }) => kind === "vote" && node === deed.node);
  return [
    {
      rule: "promise rule",
      deed,
      earlier,
      tell: (step) =>
        `reports a vote for ${run.proposal(claim)}, which nobody has proposed` +
        (earlier ? `. Its last vote, in step ${step}, was for ${run.proposal(earlier)}` : ""),
    },
  ];
}
