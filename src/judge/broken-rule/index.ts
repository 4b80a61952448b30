/**
 * Names the first of lesson 02's five rules that a failing run of Paxos breaks. It reads only the messages of a run that has
 * already failed, so it cannot change a grade.
 *
 * A deviation that cannot do harm, such as a promise for a lower ballot that no vote follows, is passed over, because it would
 * draw attention away from the bug.
 */
import type { Trace } from "../../engine/sim/index.ts";
import type { NodeId } from "../../protocols/core/index.ts";
import type { BrokenRule } from "../../figures/index.ts";
import { observersSheet, withBox, withColumn, type Sheet } from "../../figures/sheet/index.ts";
import { rulesBrokenByAcceptors } from "./acceptor-rules.ts";
import { rulesBrokenByLearners } from "./learning-rule.ts";
import { rulesBrokenByProposers } from "./proposer-rules.ts";
import { readRun, type BrokenRuleInTrace, type PaxosRule, type ReadRun } from "./reading.ts";

export interface BrokenRuleWithTopic {
  readonly broken: BrokenRule;
  /** What a hint should be about. */
  readonly topic: PaxosRule | "counting" | "stable storage";
}

/**
 * Returns null if the run cannot be read, or if it shows no broken rule.
 *
 * @param acceptors any majority of them is a quorum.
 * @param stepOf the number of the step that contains the event at this position of the trace.
 */
export function firstBrokenRule(
  trace: Trace,
  acceptors: readonly NodeId[],
  stepOf: (event: number) => number,
): BrokenRuleWithTopic | null {
  const run = readRun(trace, acceptors);
  if (run === null) return null;
  const [first] = [
    ...rulesBrokenByAcceptors(run),
    ...rulesBrokenByProposers(run),
    ...rulesBrokenByLearners(run),
  ].sort((a, b) => a.deed.at - b.deed.at);
  if (first === undefined) return null;
  const { rule, deed, earlier, lacksQuorum, tell } = first;
  const [step, earlierStep] = [stepOf(deed.at), earlier && stepOf(earlier.at)];
  const restart = earlier && run.restartBetween(earlier, deed);
  const isUnwritten =
    earlier?.kind === "promise" || earlier?.kind === "vote"
      ? !isWrittenFirst(trace, earlier.at, stepOf)
      : false;
  const sentence =
    `The ${rule} is broken in step ${step}: ${run.names[deed.node]} ${tell(earlierStep, step)}.` +
    (restart === undefined ? "" : ` It restarted in between, in step ${stepOf(restart)}.`) +
    (restart !== undefined && isUnwritten
      ? ` Nothing was written to disk in step ${earlierStep} before its message left.`
      : "");
  return {
    broken: {
      rule,
      sentence,
      step,
      ...(earlierStep !== undefined && earlierStep !== step && { earlierStep }),
      ...(isComplete(run) && { votes: { sheet: markedSheet(run, first), values: run.values } }),
    },
    topic: restart !== undefined ? "stable storage" : lacksQuorum ? "counting" : rule,
  };
}

const isWrittenFirst = ({ events }: Trace, send: number, stepOf: (event: number) => number): boolean =>
  events.some(({ kind }, at) => kind === "persist" && at < send && stepOf(at) === stepOf(send));

/** A sheet without a server's answers to itself would show quorums as too small. */
const isComplete = (run: ReadRun): boolean =>
  !run.deeds.some(
    ({ node, kind, column }) => (kind === "ask" || kind === "propose") && run.isUnseen(node, kind, column),
  );

/** The broken rule gets a ring, unless the sheet has a red mark of its own in that place. */
function markedSheet(run: ReadRun, { rule, deed }: BrokenRuleInTrace): Sheet {
  const sheet = observersSheet(run);
  if (!("column" in deed)) return sheet;
  const ring = { text: rule, isWarning: true };
  const { fault, boxes } = sheet.columns[deed.column]!;
  if (deed.kind === "ask" || deed.kind === "propose")
    return fault ? sheet : withColumn(sheet, deed.column, { ring });
  const row = run.rowOf(deed.node);
  return boxes[row]!.fault ? sheet : withBox(sheet, row, deed.column, { ring });
}
