import { nodes, type NodeId } from "../../../../protocols/core/index.ts";
import {
  singleDecreePhrases,
  type ProposerRole,
  type ProposerTransition,
} from "../../../../protocols/single-decree/index.ts";
import type { Run } from "../../exercise.ts";
import { modelCheck } from "../../model-check.ts";
import { paxosModel } from "../../run-names.ts";
import { sentIn } from "./effects.ts";
import type { ProposerCalls, Situation } from "./port.ts";

const situationOf = (self: NodeId): Situation => ({
  self,
  quorums: { kind: "majority", acceptors: nodes(3) },
  retry: { roundTrip: 20_000, cap: 640_000 },
});

/**
 * Drops all effects except messages. Without its timer, each proposer leads only one ballot, so the model is finite whichever
 * ballots the solution picks.
 */
const messagesOnly = ({ state, effects }: ProposerTransition<string>): ProposerTransition<string> => ({
  state,
  effects: sentIn(effects),
});

/** Explores every run in which two of the solution's proposers lead one ballot each. */
export const everyRun: Run<ProposerCalls> = (module) => {
  const proposer: ProposerRole<string> = {
    initial: module.initial(),
    onPropose: (state, value, { self }) => messagesOnly(module.onPropose(state, value, situationOf(self))),
    onPromise: (state, from, { ballot, accepted }, { self }) =>
      messagesOnly(module.onPromise(state, from, { ballot, accepted }, situationOf(self))),
    onNack: (state) => ({ state, effects: [] }),
    onRetry: (state) => ({ state, effects: [] }),
    onLearned: (state) => ({ state, effects: [] }),
  };
  const model = paxosModel({ acceptors: 3, proposers: 2, ballots: 2, nacks: "unsaid" }, { proposer });
  return modelCheck(model, singleDecreePhrases);
};
