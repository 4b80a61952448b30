import type { Ballot, NodeId } from "../../../protocols/core/index.ts";
import type {
  AcceptorRole,
  AcceptorState,
  AcceptorTransition,
} from "../../../protocols/single-decree/index.ts";
import { onceFor, type Port } from "../../core/port.ts";
import type { CallSources } from "../../core/transcript.ts";

export interface AcceptorModule {
  readonly acceptorRole: () => AcceptorRole<string>;
}

export interface AcceptorCalls {
  initial(): AcceptorState<string>;
  onPrepare(state: AcceptorState<string>, from: NodeId, ballot: Ballot): AcceptorTransition<string>;
  onAccept(
    state: AcceptorState<string>,
    from: NodeId,
    proposal: { readonly ballot: Ballot; readonly value: string },
    learners: readonly NodeId[],
  ): AcceptorTransition<string>;
}

/** Calls the acceptor's functions, whatever name its module exports it under. */
export function acceptorCalls<Module extends object>(
  made: (module: Module) => AcceptorRole<string>,
): Port<Module, AcceptorCalls>["calls"] {
  const yourRole = onceFor(made);
  return {
    initial: (module) => yourRole(module).initial,
    onPrepare: (module, state, from, ballot) =>
      yourRole(module).onPrepare(state, from, { kind: "prepare", ballot }),
    onAccept: (module, state, from, { ballot, value }, learners) =>
      yourRole(module).onAccept(state, from, { kind: "accept", ballot, value }, learners),
  };
}

/** @param role the name of the export that makes the acceptor. */
export const acceptorSources = (role: string): CallSources<AcceptorCalls> => ({
  initial: () => `${role}().initial`,
  onPrepare: (source, state, from, ballot) =>
    `${role}().onPrepare(${source(state)}, ${from}, ${source({ kind: "prepare", ballot })})`,
  onAccept: (source, state, from, proposal, learners) =>
    `${role}().onAccept(${source(state)}, ${from}, ${source({ kind: "accept", ...proposal })}, ${source(learners)})`,
});

export const port: Port<AcceptorModule, AcceptorCalls> = {
  file: "acceptor.ts",
  exports: ["acceptorRole"],
  calls: acceptorCalls(({ acceptorRole }) => acceptorRole()),
  provides: {},
  state: "`state`",
};
