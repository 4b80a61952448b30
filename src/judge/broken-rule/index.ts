/**
 * Names the first of lesson 02's five rules that a failing run of Paxos breaks. It reads only the messages of a run that has
 * already failed, so it cannot change a grade.
 *
 * A deviation that cannot do harm, such as a promise for a lower ballot that no vote follows, is passed over, because it would
 * draw attention away from the bug.
 */
import type { BrokenRule } from "../../figures/index.ts";
import { observersSheet, withBox, withColumn, type Sheet } from "../../figures/sheet/index.ts";
import { rulesBrokenByAcceptors } from "./acceptor-rules.ts";
import { withoutFault, type Diagnosis, type FailedRun } from "./diagnosis.ts";
import { rulesBrokenByLearners } from "./learning-rule.ts";
import { rulesBrokenByProposers } from "./proposer-rules.ts";
import { readRun, type BrokenRuleInTrace, type ReadRun } from "./reading.ts";
import { restartToBlame, restartText } from "./restarts.ts";
import { forgottenOwnVote } from "./silent-votes.ts";

/** If no rule can be named, the result is a clause that says why. */
export function firstBrokenRule(failed: FailedRun): Diagnosis | string {
  const { trace, acceptors, stepOf } = failed;
  const run = readRun(trace, acceptors);
  if (typeof run === "string") return run;
  const [first] = [
    ...rulesBrokenByAcceptors(run),
    ...rulesBrokenByProposers(run),
    ...rulesBrokenByLearners(run),
  ].sort((a, b) => a.deed.at - b.deed.at);
  if (first === undefined)
    return isComplete(run)
      ? "it finds no harmful deviation in the four messages"
      : (forgottenOwnVote(run, failed) ??
          "a proposer’s own acceptor answers it without a message, and the other messages show no harmful deviation");
  const { rule, deed, earlier, lacksQuorum, tell } = first;
  const [step, earlierStep] = [stepOf(deed.at), earlier && stepOf(earlier.at)];
  const restart =
    earlier && rule !== "learning rule" ? restartToBlame(earlier, deed, run, failed) : undefined;
  const sentence =
    `The ${rule} is broken in step ${step}: ${run.names[deed.node]} ${tell(earlierStep, step)}.` +
    (restart === undefined ? "" : restartText(earlier!, restart, failed));
  const broken: BrokenRule = {
    rule,
    sentence,
    step,
    ...(earlierStep !== undefined && earlierStep !== step && { earlierStep }),
    ...(isComplete(run) && {
      votes: { sheet: markedSheet(run, first, restart !== undefined), values: run.values },
    }),
  };
  return { broken, topic: restart !== undefined ? "stable storage" : lacksQuorum ? "counting" : rule };
}

/** A sheet without a server's answers to itself would show quorums as too small. */
const isComplete = (run: ReadRun): boolean =>
  !run.deeds.some(
    ({ node, kind, column }) => (kind === "ask" || kind === "propose") && run.isUnseen(node, kind, column),
  );

/** The broken rule gets a ring, unless the sheet has a red mark of its own in that place. */
function markedSheet(run: ReadRun, broken: BrokenRuleInTrace, blamesRestart: boolean): Sheet {
  const { rule, deed } = broken;
  const sheet = withSameEvidence(observersSheet(run), run, broken, blamesRestart);
  if (!("column" in deed)) return sheet;
  const ring = { text: rule, isWarning: true };
  const { fault, boxes } = sheet.columns[deed.column]!;
  if (deed.kind === "ask" || deed.kind === "propose")
    return fault ? sheet : withColumn(sheet, deed.column, { ring });
  const row = run.rowOf(deed.node);
  return boxes[row]!.fault ? sheet : withBox(sheet, row, deed.column, { ring });
}

/** On its own, a sheet traces a late vote to the first promise that closed its box, and mentions any restart since then. */
function withSameEvidence(
  sheet: Sheet,
  run: ReadRun,
  { deed, earlier }: BrokenRuleInTrace,
  blamesRestart: boolean,
): Sheet {
  const columns = sheet.columns.map((column, index) => ({
    ...column,
    boxes: column.boxes.map((box, row) => {
      // An acceptor cannot know that a ballot has two values, so that is the proposer's fault alone.
      if (box.fault?.kind === "two votes") return withoutFault(box);
      if (box.fault?.kind !== "late") return box;
      const isCited =
        "column" in deed && deed.kind === "vote" && deed.column === index && run.rowOf(deed.node) === row;
      const cited = isCited &&
        earlier &&
        earlier.column > index && {
          column: earlier.column,
          after: earlier.kind === "vote" ? ("vote" as const) : ("promise" as const),
        };
      return {
        ...box,
        fault: { ...box.fault, ...cited, hasRestarted: box.fault.hasRestarted && blamesRestart },
      };
    }),
  }));
  return { ...sheet, columns };
}
