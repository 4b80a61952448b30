import type { Ballot, Duration, NodeId } from "../../../protocols/core/index.ts";
import {
  randomisedBackoff,
  type AcceptedProposal,
  type ProposerContext,
  type ProposerRole,
  type ProposerState,
  type ProposerTransition,
} from "../../../protocols/single-decree/index.ts";
import { onceFor, quorumSystem, type Port, type QuorumSpec } from "../../core/port.ts";
import type { CallSources } from "../../core/transcript.ts";
import { quorumsSource } from "../../core/quorum-specs.ts";

export interface ProposerModule {
  readonly proposerRole: () => ProposerRole<string>;
}

type State = ProposerState<string>;
type Transition = ProposerTransition<string>;

/** A proposer's context as plain data: its policy is {@link randomisedBackoff}. */
export interface Situation {
  readonly self: NodeId;
  readonly quorums: QuorumSpec;
  readonly retry: { readonly roundTrip: Duration; readonly cap: Duration };
}

interface Report {
  readonly ballot: Ballot;
  readonly accepted: AcceptedProposal<string> | null;
}

interface Refusal {
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

export interface ProposerCalls {
  initial(): State;
  onPropose(state: State, value: string, situation: Situation): Transition;
  onPromise(state: State, from: NodeId, report: Report, situation: Situation): Transition;
  onNack(state: State, refusal: Refusal, situation: Situation): Transition;
  onRetry(state: State, situation: Situation): Transition;
  onLearned(state: State): Transition;
}

const contextOf = ({ self, quorums, retry }: Situation): ProposerContext => ({
  self,
  quorums: quorumSystem(quorums),
  retry: randomisedBackoff(retry),
});

/** Declares the context for the printed calls. A solution cannot import the retry policy, so it is spelled out. */
export function contextSource({ self, quorums, retry: { roundTrip, cap } }: Situation): string {
  const ceiling = `Math.min(${roundTrip} * 2 ** n, ${cap})`;
  const timeout = `(n: number) => ({ min: ${2 * roundTrip}, max: ${2 * roundTrip} + ${ceiling} })`;
  const backoff = `(n: number) => ({ min: 0, max: ${ceiling} })`;
  return `const context${self} = { self: ${self}, quorums: ${quorumsSource(quorums)}, retry: { patience: ${timeout}, backoff: ${backoff} } };`;
}

export const sources: CallSources<ProposerCalls> = {
  initial: () => "proposerRole().initial",
  onPropose: (source, state, value, { self }) =>
    `proposerRole().onPropose(${source(state)}, ${source(value)}, context${self})`,
  onPromise: (source, state, from, report, { self }) =>
    `proposerRole().onPromise(${source(state)}, ${from}, ${source({ kind: "promise", ...report })}, context${self})`,
  onNack: (source, state, refusal, { self }) =>
    `proposerRole().onNack(${source(state)}, ${source({ kind: "nack", ...refusal })}, context${self})`,
  onRetry: (source, state, { self }) => `proposerRole().onRetry(${source(state)}, context${self})`,
  onLearned: (source, state) => `proposerRole().onLearned(${source(state)})`,
};

const yourRole = onceFor(({ proposerRole }: ProposerModule) => proposerRole());

export const port: Port<ProposerModule, ProposerCalls> = {
  file: "proposer.ts",
  exports: ["proposerRole"],
  calls: {
    initial: (module) => yourRole(module).initial,
    onPropose: (module, state, value, situation) =>
      yourRole(module).onPropose(state, value, contextOf(situation)),
    onPromise: (module, state, from, { ballot, accepted }, situation) =>
      yourRole(module).onPromise(state, from, { kind: "promise", ballot, accepted }, contextOf(situation)),
    onNack: (module, state, { ballot, promised }, situation) =>
      yourRole(module).onNack(state, { kind: "nack", ballot, promised }, contextOf(situation)),
    onRetry: (module, state, situation) => yourRole(module).onRetry(state, contextOf(situation)),
    onLearned: (module, state) => yourRole(module).onLearned(state),
  },
  provides: {},
  state: "`state`",
};
