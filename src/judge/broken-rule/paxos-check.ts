import { describeTrace } from "../../engine/sim/index.ts";
import type { Model } from "../../engine/check/index.ts";
import { nodes } from "../../protocols/core/index.ts";
import { singleDecreePhrases, type SingleDecree } from "../../protocols/single-decree/index.ts";
import type { Finding } from "../core/exercise.ts";
import { modelCheck } from "../core/model-check.ts";
import { firstBrokenRule } from "./index.ts";

/**
 * Model-checks Paxos with one of the solution's roles, and names the rule that a counterexample breaks.
 *
 * @param acceptors their number. They are the first nodes, and their quorums are the majorities.
 */
export function paxosCheck(model: Model<SingleDecree<string>>, acceptors: number): Finding | null {
  const finding = modelCheck(model, singleDecreePhrases);
  const run = finding?.counterexample;
  if (finding === null || run === undefined) return finding;
  const steps = describeTrace(run.trace);
  const stepOf = (event: number): number =>
    steps.findIndex(({ from, to }) => from <= event && event < to) + 1;
  const found = firstBrokenRule({ trace: run.trace, acceptors: nodes(acceptors), stepOf });
  return typeof found === "string"
    ? finding
    : { ...finding, counterexample: { ...run, breach: found.broken } };
}
