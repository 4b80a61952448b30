import type { Model } from "../../engine/check/index.ts";
import { describeTrace } from "../../engine/sim/index.ts";
import type { BrokenRule } from "../../figures/index.ts";
import { readLog, type Sheet } from "../../figures/sheet/index.ts";
import type { LogSheetLens, QuorumSystem } from "../../protocols/core/index.ts";
import {
  formatValue,
  multiPaxosPhrases,
  multiPaxosSheet,
  type MultiPaxos,
} from "../../protocols/multi-paxos/index.ts";
import type { FailingRun, Finding } from "../core/exercise.ts";
import { modelCheck } from "../core/model-check.ts";
import { oneLine } from "../core/sentences.ts";
import type { PaxosRule } from "./reading.ts";

/**
 * Model-checks Multi-Paxos with the solution's rules, and draws a counterexample as one vote sheet for each slot.
 *
 * @param slots the number of slots in the model. A solution can name any other slot, so the sheet ends with these.
 */
export function logCheck(
  model: Model<MultiPaxos<string, string, string>>,
  quorums: QuorumSystem,
  slots: number,
): Finding | null {
  const finding = modelCheck(model, multiPaxosPhrases);
  const run = finding?.counterexample;
  if (finding === null || run === undefined) return finding;
  const lens = multiPaxosSheet(quorums, (value) => oneLine(formatValue(value)) || "[]") as LogSheetLens<
    unknown,
    unknown
  >;
  return { ...finding, counterexample: { ...run, breach: breachIn(run, lens, slots) } };
}

/** The first step that leaves a red mark on a proposal or a box. Without one, it is the step that violates the property. */
function breachIn(
  { trace, property }: FailingRun,
  lens: LogSheetLens<unknown, unknown>,
  slots: number,
): BrokenRule {
  const readUpTo = (end: number) =>
    readLog({ names: trace.names, events: trace.events.slice(0, end) }, lens, { to: slots - 1 });
  const rules = describeTrace(trace).map(({ to }) => ruleMarkedOn(readUpTo(to).sheet));
  const first = rules.findIndex((rule) => rule !== undefined);
  const [rule, step] = first === -1 ? [`property “${property}”`, rules.length] : [rules[first]!, first + 1];
  const { sheet, values } = readUpTo(Infinity);
  return { rule, step, sentence: `The ${rule} is broken in step ${step}.`, votes: { sheet, values } };
}

const rulesByMark: Readonly<Record<string, PaxosRule>> = {
  rash: "value-selection rule",
  hidden: "promise rule",
};

/** A leader's rules decide only what is reported and what is proposed, so any other mark is a consequence. */
const ruleMarkedOn = ({ columns }: Sheet): PaxosRule | undefined =>
  columns
    .flatMap((column) => [...column.boxes, column])
    .flatMap(({ fault }) => (fault && rulesByMark[fault.kind]) ?? [])[0];
