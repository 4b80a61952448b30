// Lesson 02's class, and a `step` with the same states and messages.
import { Paxos } from "../../src/course/listings/index.ts";
import { paxosChecks } from "../../src/course/listings/paxos-checks.ts";
import type { ListedPaxos as V } from "../../src/course/listings/paxos-protocol.ts";
import type { Model } from "../../src/engine/check/index.ts";
import {
  broadcast,
  compareBallots,
  isAbove,
  nodes,
  sameBallot,
  unchanged,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../src/protocols/core/index.ts";

const [all, quorum] = [nodes(3), 2];

function receive(state: V["state"], message: V["message"], from: NodeId): Transition<V> {
  const answer = (sent: V["message"]) => [{ kind: "send", to: from, message: sent } as const];
  switch (message.kind) {
    case "propose": {
      const ballot = { round: state.round + 1, node: from };
      const next = { ...state, round: ballot.round, ballot, wanted: message.value, reports: [], voters: [] };
      return { state: next, effects: broadcast(all, { kind: "prepare", ballot }) };
    }
    case "prepare": {
      const { ballot } = message;
      if (isAbove(state.promised, ballot)) return unchanged(state);
      return {
        state: { ...state, promised: ballot },
        effects: answer({ kind: "promise", ballot, accepted: state.accepted }),
      };
    }
    case "promise": {
      if (!sameBallot(message.ballot, state.ballot) || state.reports.length >= quorum)
        return unchanged(state);
      const others = state.reports.filter(([node]) => node !== from);
      const reports = [...others, [from, message.accepted] as const].sort(([a], [b]) => a - b);
      if (reports.length < quorum) return unchanged({ ...state, reports });
      const [highest] = reports
        .flatMap(([, vote]) => vote ?? [])
        .sort((a, b) => compareBallots(b.ballot, a.ballot));
      const accept = { kind: "accept", ballot: state.ballot, value: highest?.value ?? state.wanted } as const;
      return { state: { ...state, reports }, effects: broadcast(all, accept) };
    }
    case "accept": {
      const { ballot, value } = message;
      if (isAbove(state.promised, ballot)) return unchanged(state);
      const next = { ...state, promised: ballot, accepted: { ballot, value } };
      return { state: next, effects: answer({ kind: "accepted", ballot, value }) };
    }
    case "accepted": {
      const { ballot, value } = message;
      if (!sameBallot(ballot, state.ballot) || state.voters.length >= quorum) return unchanged(state);
      const voters = [...new Set([...state.voters, from])].sort((a, b) => a - b);
      const effects =
        voters.length < quorum ? [] : [{ kind: "decide", decision: { ballot, value } } as const];
      return { state: { ...state, voters }, effects };
    }
  }
}

const step: Protocol<V>["step"] = (state, input, { self }) =>
  input.kind === "message"
    ? receive(state, input.message, input.from)
    : input.kind === "request"
      ? receive(state, input.request, self)
      : unchanged(state);

/** The largest exhaustive stage of the lesson's check. */
export function paxosModel(form: "class" | "step"): Model<ProtocolTypes> {
  const { model } = paxosChecks(Paxos).stages(Paxos)[1]!;
  return form === "class" ? model : { ...model, protocol: { ...model.protocol, step } };
}
