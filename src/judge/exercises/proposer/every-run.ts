/** Small models of Paxos with the solution's proposers. Each allows one more thing that a proposer can get wrong. */
import { nodes, type NodeId } from "../../../protocols/core/index.ts";
import type {
  ProposerRole,
  ProposerTransition,
  SeparateRoles,
} from "../../../protocols/single-decree/index.ts";
import { paxosCheck } from "../../broken-rule/paxos-check.ts";
import type { Run } from "../../core/exercise.ts";
import { paxosModel } from "../../core/run-names.ts";
import type { ProposerCalls, Situation } from "./port.ts";

const acceptors = 3;

const situationOf = (self: NodeId): Situation => ({
  self,
  quorums: { kind: "majority", acceptors: nodes(acceptors) },
  retry: { roundTrip: 20_000, cap: 640_000 },
});

interface Bounds extends Partial<SeparateRoles> {
  /** Without its timer, a proposer leads one ballot for each request, so the model is finite whichever ballots it picks. */
  readonly hasTimers?: true;
}

const everyRun =
  ({ hasTimers, ...bounds }: Bounds): Run<ProposerCalls> =>
  (module) => {
    const limited = ({ state, effects }: ProposerTransition<string>): ProposerTransition<string> => ({
      state,
      effects: effects.filter(
        ({ kind }) => kind === "send" || (kind === "persist" ? bounds.crashes : hasTimers),
      ),
    });
    const proposer: ProposerRole<string> = {
      initial: module.initial(),
      onPropose: (state, value, { self }) => limited(module.onPropose(state, value, situationOf(self))),
      onPromise: (state, from, { ballot, accepted }, { self }) =>
        limited(module.onPromise(state, from, { ballot, accepted }, situationOf(self))),
      onRetry: (state, { self }) => limited(module.onRetry(state, situationOf(self))),
      onNack: (state) => ({ state, effects: [] }),
      onLearned: (state) => ({ state, effects: [] }),
    };
    const model = paxosModel(
      { acceptors, proposers: 2, ballots: 2, nacks: "unsaid", ...bounds },
      { proposer },
    );
    // A lone proposer can contradict only itself, with a second request after its restart.
    const requests = bounds.proposers === 1 && [
      ...model.requests!,
      { node: acceptors, request: { kind: "propose", value: "pumps" } as const },
    ];
    return paxosCheck({ ...model, ...(requests && { requests }) }, acceptors);
  };

export const withOneBallotEach = [{}, { duplicate: 1 }, { proposers: 3, ballots: 3 }].map(everyRun);

export const withSeveralBallotsEach = [
  { proposers: 1, crashes: 1 },
  { ballots: 3, hasTimers: true } as const,
].map(everyRun);
