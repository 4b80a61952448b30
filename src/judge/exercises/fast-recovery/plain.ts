import { nodes, sameData } from "../../../protocols/core/index.ts";
import { plainCase } from "../../core/generated.ts";
import { valueLabels } from "../../core/labels.ts";
import type { FastRecoveryCalls } from "./port.ts";

const quorums = { kind: "sizes", acceptors: nodes(5), sizes: { phase1: 3, classic: 3, fast: 4 } } as const;

/** Each of the two reports is the chosen one in turn, so that picking the first or the last fails. */
export const picksTheChosen = plainCase<FastRecoveryCalls>(["pick"], (module, trial, random) => {
  const values = valueLabels(random).slice(0, 2).toSorted();
  for (const value of values) {
    const reports = values.map((vval) => ({ vrnd: 1, vval, nodes: vval === value ? [0, 1, 2, 3] : [4] }));
    const picked = module.pick(reports, quorums, [1]);
    trial.check("plain", sameData(picked, { kind: "value", value }), () => ({
      sentence: `Four of five acceptors have voted for ${JSON.stringify(value)} in a fast round, and the fifth for another value, but that is not what is picked.`,
      expected: `{ kind: "value", value: ${JSON.stringify(value)} }`,
    }));
  }
});
