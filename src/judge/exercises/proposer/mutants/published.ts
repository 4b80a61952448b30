import { sameBallot, unchanged, withNode, type Ballot } from "../../../../protocols/core/index.ts";
import type { AcceptedProposal, ProposerContext } from "../../../../protocols/single-decree/index.ts";
import { inPlaceOf } from "../../../core/exercise.ts";
import { proposers, reference, withEffects, writingRound, type Role, type State } from "./common.ts";

export type Report = AcceptedProposal<string>;

/** A state that keeps all reports, for the planted bug that adopts the most frequently reported value. */
interface Tallied extends State {
  readonly reports?: readonly Report[];
}

const mostCommon = (reports: readonly Report[]): Report | null => {
  const times = (value: string): number => reports.filter((report) => report.value === value).length;
  return reports.reduce<Report | null>(
    (best, report) => (best && times(best.value) >= times(report.value) ? best : report),
    null,
  );
};

/** Builds a proposer that ignores the reports for which `counts` is false. */
export const reading = (
  counts: (report: Report, phase: State["phase"], context: ProposerContext) => boolean,
): Partial<Role> => ({
  onPromise(state, from, message, context) {
    const isRead = message.accepted !== null && counts(message.accepted, state.phase, context);
    return reference.onPromise(state, from, isRead ? message : { ...message, accepted: null }, context);
  },
});

/** Builds a proposer that sends its accept with the ballot that `ballotOf` returns. */
const acceptingAt = (ballotOf: (message: Promised, state: State) => Ballot): Partial<Role> => ({
  onPromise: (state, from, message, context) =>
    withEffects(reference.onPromise(state, from, message, context), (effects) =>
      effects.map((effect) =>
        effect.kind === "send" && effect.message.kind === "accept"
          ? { ...effect, message: { ...effect.message, ballot: ballotOf(message, state) } }
          : effect,
      ),
    ),
});

type Promised = Parameters<Role["onPromise"]>[2];

export const wiping = (
  isWiped: (before: Report | null, now: Report | null) => boolean,
): Partial<typeof reference> => ({
  onPromise(state, from, message, context) {
    const { phase } = state;
    const isForgotten = phase.kind === "preparing" && isWiped(phase.highestAccepted, message.accepted);
    const known = isForgotten ? { ...state, phase: { ...phase, highestAccepted: null } } : state;
    return reference.onPromise(known, from, message, context);
  },
});

/** Mistakes from published code and from the papers' warnings. */
export const publishedMutants = proposers({
  "adopts the value that is reported most often": {
    onPromise(state: Tallied, from, message, context) {
      const { phase } = state;
      const isOld = phase.kind !== "preparing" || !sameBallot(phase.ballot, message.ballot);
      if (isOld || phase.promises.includes(from)) return unchanged(state);
      const before = phase.promises.length === 0 ? [] : (state.reports ?? []);
      const reports = message.accepted === null ? before : [...before, message.accepted];
      const counted = { ...state, phase: { ...phase, highestAccepted: null } };
      const step = reference.onPromise(counted, from, { ...message, accepted: mostCommon(reports) }, context);
      const next: Tallied = { ...step.state, reports };
      return { ...step, state: next };
    },
  },
  "forgets earlier reports when a promise reports nothing": wiping((_, now) => now === null),
  "adopts only values from its own earlier ballots": reading(
    ({ ballot }, _, { self }) => ballot.node === self,
  ),
  "sends an adopted value with its old ballot": acceptingAt(
    ({ ballot, accepted }) => accepted?.ballot ?? ballot,
  ),
  "carries promises over to its next ballot": {
    onRetry(state, context) {
      const { state: next, effects } = reference.onRetry(state, context);
      if (state.phase.kind !== "preparing" || next.phase.kind !== "preparing")
        return { state: next, effects };
      return { state: { ...next, phase: { ...next.phase, promises: state.phase.promises } }, effects };
    },
  },
  "counts its own node as having promised": {
    onPromise: (state, from, message, context) => {
      const { phase } = state;
      return reference.onPromise(
        phase.kind === "preparing" &&
          context.quorums.acceptors.includes(context.self) &&
          from !== context.self
          ? { ...state, phase: { ...phase, promises: withNode(phase.promises, context.self) } }
          : state,
        from,
        message,
        context,
      );
    },
  },
  ...inPlaceOf("onNack", {
    "counts a nack as a promise": (state, { ballot, promised }, context) =>
      reference.onPromise(state, promised.node, { kind: "promise", ballot, accepted: null }, context),
    "retries in the round that the nack names, instead of above it": (state, message, context) => {
      const { promised } = message;
      const lower = { ...promised, round: promised.round - 1 };
      return reference.onNack(state, { ...message, promised: lower }, context);
    },
  }),
  "reuses the ballot on its disk after a restart": {
    onPropose: (state, value, context) =>
      reference.onPropose(
        state.task === null && state.highest !== null
          ? { ...state, highest: { ...state.highest, round: state.highest.round - 1 } }
          : state,
        value,
        context,
      ),
  },
  "persists its previous ballot instead of the new one": writingRound((round) => round - 1),
  // The usual cause is `accepted.value || value`.
  "ignores a report whose value is the empty string": reading(({ value }) => value !== ""),
  "ignores reports of its own earlier proposals": reading(({ ballot }, _, { self }) => ballot.node !== self),
  "sends its accept with the highest ballot that it knows of": acceptingAt(
    ({ ballot }, { highest }) => highest ?? ballot,
  ),
  "ignores nacks in phase 2": {
    onNack: (state, message, context) =>
      state.phase.kind === "accepting" ? unchanged(state) : reference.onNack(state, message, context),
  },
  // A falsy number or value is treated as absent.
  "ignores a report whose ballot belongs to node 0": reading(({ ballot }) => ballot.node !== 0),
  "ignores a report from round 0": reading(({ ballot }) => ballot.round !== 0),
  "treats a task with a falsy value as no task": {
    onPropose: (state, value, context) =>
      state.task?.value ? unchanged(state) : reference.onPropose({ ...state, task: null }, value, context),
  },
});
