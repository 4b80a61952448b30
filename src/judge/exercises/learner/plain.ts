import { nodes, sameData } from "../../../protocols/core/index.ts";
import { plainCase } from "../../core/generated.ts";
import { proposalText, valueLabels } from "../../core/labels.ts";
import { quorumsSource } from "../../core/quorum-specs.ts";
import type { LearnerCalls } from "./port.ts";

/** With three acceptors, a learner that is one vote short would fail this too. */
const quorums = { kind: "majority", acceptors: nodes(5) } as const;

export const learnsFromAll = plainCase<LearnerCalls>(["initial", "onAccepted"], (module, trial, random) => {
  const proposal = { ballot: { round: random.integer(2, 8), node: 6 }, value: valueLabels(random)[0]! };
  trial.define(`const quorumSystem = ${quorumsSource(quorums)};`);
  for (const from of quorums.acceptors)
    trial.probe(() => {
      const { learned } = module.onAccepted(module.initial(), from, proposal, quorums);
      trial.check("plain", learned === null, () => ({
        sentence: `Only acceptor ${from} of five has voted for ${proposalText(proposal)}, and the learner has learned it.`,
        expected: "learned is null",
      }));
    });
  const { learned } = quorums.acceptors.reduce(
    (state, from) => module.onAccepted(state, from, proposal, quorums),
    module.initial(),
  );
  trial.check("plain", sameData(learned, proposal), () => ({
    sentence: `All five acceptors have voted for ${proposalText(proposal)}, and the learner has learned ${proposalText(learned)}.`,
    expected: `learned is ${proposalText(proposal)}`,
  }));
});
