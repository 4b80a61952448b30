/** Observation O4 and the coordinator's rule of Figure 2 (Lamport, *Fast Paxos*, section 3). */
import type { NodeSet } from "../../../protocols/core/index.ts";
import { withVote, type Pick, type Report, type Round } from "../../../protocols/fast-paxos/index.ts";
import { generated } from "../../core/generated.ts";
import { setText } from "../../core/quorums.ts";
import type { Trial } from "../../core/trial.ts";
import { inHighest, reference, unheard, type Votes } from "./mutants.ts";
import type { FastRecoveryCalls } from "./port.ts";
import {
  examples,
  inputs,
  labels,
  large,
  situationOf,
  situationText,
  type Input,
  type Situation,
} from "./situations.ts";

const nodesOf = (reports: Votes): NodeSet => reports.flatMap(({ nodes }) => nodes);

/** The acceptors that may have voted for a value in a round: those that are silent, or report that value from that round on. */
const supporters = ({ reports, quorums }: Situation, value: string | null, round: Round): NodeSet =>
  [
    ...nodesOf(reports.filter(({ vrnd, vval }) => vrnd >= round && vval === value)),
    ...unheard(reports, quorums),
  ].sort((a, b) => a - b);

function checkO4(module: FastRecoveryCalls, situation: Situation, vote: Report<string>, trial: Trial): void {
  const { spec, quorums, reports } = situation;
  const wanted = reference.mayBeChosen(vote, reports, quorums);
  const rule = spec.kind === "listed" ? "listed quorums" : wanted ? "silent acceptors" : "other votes";
  trial.check(rule, module.mayBeChosen(reports.indexOf(vote), reports, spec) === wanted, () => ({
    sentence: `${situationText(situation)} The acceptors that may have voted for ${JSON.stringify(vote.vval)} in round ${vote.vrnd} are ${setText(supporters(situation, vote.vval, vote.vrnd))}, which is ${wanted ? "a" : "not a"} fast quorum, but mayBeChosen returns ${!wanted}.`,
    expected: String(wanted),
  }));
}

/** The rule that applies, and the vote whose value it demands, if any. */
function requirement({ reports, quorums }: Situation): {
  readonly rule: string;
  readonly vote?: Report<string>;
} {
  const votes = inHighest(reports);
  if (votes.length === 0) return { rule: "no votes" };
  if (votes.length === 1) return { rule: "single value", vote: votes[0]! };
  const vote = votes.find((one) => reference.mayBeChosen(one, reports, quorums));
  if (vote === undefined) return { rule: "proposed value" };
  return {
    rule: votes.some((other) => other !== vote && other.nodes.length >= vote.nodes.length)
      ? "fewer votes"
      : "collision",
    vote,
  };
}

const pickText = (pick: Pick<string>): string =>
  pick.kind === "free" ? "is free to propose any value" : `picks ${JSON.stringify(pick.value)}`;

/**
 * Returns whether the pick is allowed. Where a particular value is required, `blamed` overrides the rule that a wrong pick counts
 * against, and null means that only agreement is checked.
 */
function checkPick(
  module: FastRecoveryCalls,
  situation: Situation,
  trial: Trial,
  blamed?: string | null,
): boolean {
  const { spec, fast, reports } = situation;
  const { rule, vote } = requirement(situation);
  const pick = module.pick(reports, spec, fast);
  const explain = (expected: string) => () => ({
    sentence: `${situationText(situation)} It ${pickText(pick)}.`,
    expected,
  });
  if (vote === undefined) {
    const values = reports.filter(({ vrnd }) => vrnd > 0).map(({ vval }) => vval);
    const expected = `{ kind: "free" }${values.length === 0 ? "" : ", or any value that has a vote in the reports"}`;
    return trial.check(rule, pick.kind === "free" || values.includes(pick.value), explain(expected));
  }
  const holds = pick.kind === "value" && pick.value === vote.vval;
  if (blamed !== null)
    trial.check(blamed ?? rule, holds, explain(`{ kind: "value", value: ${JSON.stringify(vote.vval)} }`));
  checkAgreement(situation, vote, pick, trial);
  return holds;
}

/**
 * Finds a round in which the vote's value could have been chosen, in some run that produces these reports. The first candidate is
 * the vote's own round. If no other value has votes there, the round before is a candidate too, because a value chosen in it
 * would have had to be proposed again.
 */
function choosingRound(situation: Situation, { vrnd, vval }: Report<string>): Round | undefined {
  const { quorums, rounds, fast, reports } = situation;
  const previous = inHighest(reports).length === 1 ? rounds.filter((round) => round < vrnd).slice(-1) : [];
  return [vrnd, ...previous].find((round) => {
    const voters = supporters(situation, vval, round);
    const earlier = nodesOf(reports.filter((report) => report.vrnd > 0 && report.vrnd < round));
    // The round's coordinator must have been free to propose any value, which takes a phase-1 quorum without earlier votes.
    if (!quorums.isPhase1Quorum(quorums.acceptors.filter((node) => !earlier.includes(node)))) return false;
    if (fast.includes(round)) return quorums.isFastQuorum(voters);
    return (
      quorums.isClassicQuorum(voters) &&
      reports.every((report) => report.vrnd !== round || report.vval === vval)
    );
  });
}

function checkAgreement(situation: Situation, vote: Report<string>, pick: Pick<string>, trial: Trial): void {
  const round = choosingRound(situation, vote);
  if (round === undefined) return;
  const { reports, quorums, rounds } = situation;
  const chosen = JSON.stringify(vote.vval);
  const next = rounds.at(-1)! + 1;
  const proposal = JSON.stringify(pick.kind === "free" ? "pumps" : pick.value);
  const voters = (): string => setText(supporters(situation, vote.vval, round));
  trial.note(() => `In round ${round}, the quorum ${voters()} had voted for ${chosen}, so it was chosen.`);
  if (round < vote.vrnd)
    trial.note(
      () =>
        `The coordinator of round ${vote.vrnd} therefore proposed it again, and only ${setText(vote.nodes)} voted.`,
    );
  trial.note(
    () => `The coordinator of round ${next} now proposes ${proposal}, and all acceptors vote for it.`,
  );
  const rule = unheard(reports, quorums).length > 0 ? "agreement, some silent" : "agreement, all heard";
  trial.invariant(rule, proposal === chosen, () => ({
    sentence: `${situationText(situation)} It ${pickText(pick)}, so ${proposal} can be chosen in round ${next}, although ${voters()} may have chosen ${chosen} in round ${round}.`,
    expected: "at most one value is chosen",
  }));
}

/** The same reports, as if nobody had voted before the highest round. */
function withoutOlderVotes(reports: Votes): Votes {
  const latest = inHighest(reports);
  const others = nodesOf(reports.filter((report) => !latest.includes(report)));
  return [
    ...latest,
    ...others.reduce<Votes>((list, node) => withVote(list, node, { vrnd: 0, vval: null }), []),
  ];
}

export const recovery = generated<FastRecoveryCalls, Input, readonly string[]>({
  labels,
  examples,
  inputs,
  count: 550,
  large,
  faults: { mayBeChosen: "silent acceptors", pick: "collision" },
  play(module, input, trial, values) {
    const situation = situationOf(input, values);
    const { reports, fast } = situation;
    const latest = inHighest(reports);
    for (const vote of latest)
      if (fast.includes(vote.vrnd)) trial.probe(() => checkO4(module, situation, vote, trial));
    if (reports.every((report) => report.vrnd === 0 || latest.includes(report))) {
      checkPick(module, situation, trial);
      return;
    }
    // Older votes are to blame only if the pick is correct without them.
    const isCorrect = trial.probe(() =>
      checkPick(module, { ...situation, reports: withoutOlderVotes(reports) }, trial),
    );
    checkPick(module, situation, trial, isCorrect ? "highest round" : null);
  },
});
