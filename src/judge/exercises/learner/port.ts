import type { NodeId } from "../../../protocols/core/index.ts";
import type { Decision, LearnerRole, LearnerState } from "../../../protocols/single-decree/index.ts";
import { onceFor, quorumSystem, type Port, type QuorumSpec } from "../../core/port.ts";
import type { CallSources } from "../../core/transcript.ts";

export interface LearnerModule {
  readonly learnerRole: () => LearnerRole<string>;
}

type State = LearnerState<string>;

export interface LearnerCalls {
  initial(): State;
  onAccepted(state: State, from: NodeId, accepted: Decision<string>, quorums: QuorumSpec): State;
  onChosen(state: State, chosen: Decision<string>): State;
}

/** Each history declares `quorumSystem` before its first call. */
export const sources: CallSources<LearnerCalls> = {
  initial: () => "learnerRole().initial",
  onAccepted: (source, state, from, proposal) =>
    `learnerRole().onAccepted(${source(state)}, ${from}, ${source({ kind: "accepted", ...proposal })}, quorumSystem)`,
  onChosen: (source, state, decision) =>
    `learnerRole().onChosen(${source(state)}, ${source({ kind: "chosen", ...decision })})`,
};

const yourRole = onceFor(({ learnerRole }: LearnerModule) => learnerRole());

export const port: Port<LearnerModule, LearnerCalls> = {
  file: "learner.ts",
  exports: ["learnerRole"],
  calls: {
    initial: (module) => yourRole(module).initial,
    onAccepted: (module, state, from, { ballot, value }, quorums) =>
      yourRole(module).onAccepted(state, from, { kind: "accepted", ballot, value }, quorumSystem(quorums)),
    onChosen: (module, state, { ballot, value }) =>
      yourRole(module).onChosen(state, { kind: "chosen", ballot, value }),
  },
  provides: {},
  state: "`state`",
};
