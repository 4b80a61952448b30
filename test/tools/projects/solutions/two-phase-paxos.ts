// Model-made solution: classic Paxos with a proposer that moves through two explicit phases and keeps its
// last ballot on disk. Only the proposer counts acknowledgements, and it then announces the chosen value.
import { broadcast, highestBallot, isAbove, majoritySize, milliseconds } from "paxoslab/core";
import { nextBallot, nodes, sameBallot, unchanged, withNode } from "paxoslab/core";
import type { Ballot, Effect, NodeId, NodeSet, Protocol, Transition } from "paxoslab/core";

type Proposal = { ballot: Ballot; value: string };
type Disk = { promised: Ballot | null; accepted: Proposal | null; tried: Ballot | null };
type Attempt =
  | { phase: 1; ballot: Ballot; senders: NodeSet; best: Proposal | null }
  | { phase: 2; ballot: Ballot; senders: NodeSet; value: string };

type Message =
  | { kind: "call"; sequence: number; operation: { kind: "propose"; value: string } }
  | { kind: "reply"; sequence: number; result: string }
  | { kind: "prepare"; ballot: Ballot }
  | { kind: "promise"; ballot: Ballot; accepted: Proposal | null }
  | { kind: "accept"; ballot: Ballot; value: string }
  | { kind: "accepted"; ballot: Ballot }
  | { kind: "reject"; promised: Ballot | null }
  | { kind: "chosen"; value: string };

interface State {
  readonly disk: Disk;
  /** The highest ballot that a rejection has reported. */
  readonly rival: Ballot | null;
  readonly attempt: Attempt | null;
  /** The value of the latest call. It has a meaning only while a client is waiting. */
  readonly candidate: string;
  readonly waiting: readonly { client: NodeId; sequence: number }[];
  readonly chosen: string | null;
}

type Types = {
  state: State;
  persisted: Disk;
  message: Message;
  timer: "retry";
  request: never;
  decision: never;
};
type Step = Transition<Types>;

const blank: Disk = { promised: null, accepted: null, tried: null };
const retry: Effect<Types> = {
  kind: "set-timer",
  timer: "retry",
  after: { min: milliseconds(100), max: milliseconds(300) },
};
const send = (to: NodeId, message: Message): Effect<Types> => ({ kind: "send", to, message });
const persist = (value: Disk): Effect<Types> => ({ kind: "persist", value });

export function server({ servers }: { readonly servers: number }): Protocol<Types> {
  const quorum = majoritySize(servers);
  const sendAll = (message: Message) => broadcast(nodes(servers), message);

  function startBallot(state: State, self: NodeId): Step {
    const ballot = nextBallot(
      self,
      highestBallot(state.disk.tried, highestBallot(state.disk.promised, state.rival)),
    );
    const disk = { ...state.disk, tried: ballot };
    return {
      state: { ...state, disk, attempt: { phase: 1, ballot, senders: [], best: null } },
      effects: [persist(disk), ...sendAll({ kind: "prepare", ballot }), retry],
    };
  }

  function receive(state: State, from: NodeId, message: Message, self: NodeId): Step {
    const { attempt } = state;
    const { promised } = state.disk;
    switch (message.kind) {
      case "call": {
        const { sequence, operation } = message;
        if (state.chosen !== null)
          return { state, effects: [send(from, { kind: "reply", sequence, result: state.chosen })] };
        const known = state.waiting.some((call) => call.client === from && call.sequence === sequence);
        if (known) return unchanged(state);
        const waiting = [...state.waiting, { client: from, sequence }];
        const next = { ...state, waiting, candidate: operation.value };
        return attempt === null ? startBallot(next, self) : unchanged(next);
      }
      case "prepare": {
        const { ballot } = message;
        if (!isAbove(ballot, promised)) return { state, effects: [send(from, { kind: "reject", promised })] };
        const disk = { ...state.disk, promised: ballot };
        const promise = send(from, { kind: "promise", ballot, accepted: disk.accepted });
        return { state: { ...state, disk }, effects: [persist(disk), promise] };
      }
      case "accept": {
        const { ballot, value } = message;
        if (promised !== null && isAbove(promised, ballot))
          return { state, effects: [send(from, { kind: "reject", promised })] };
        const disk = { ...state.disk, promised: ballot, accepted: { ballot, value } };
        const acknowledgement = send(from, { kind: "accepted", ballot });
        return { state: { ...state, disk }, effects: [persist(disk), acknowledgement] };
      }
      case "promise": {
        if (attempt?.phase !== 1 || !sameBallot(message.ballot, attempt.ballot)) return unchanged(state);
        const { ballot } = attempt;
        const report = message.accepted;
        const promisers = withNode(attempt.senders, from);
        const best =
          report !== null && isAbove(report.ballot, attempt.best?.ballot ?? null) ? report : attempt.best;
        if (promisers.length < quorum)
          return unchanged({ ...state, attempt: { ...attempt, senders: promisers, best } });
        const value = best?.value ?? state.candidate;
        return {
          state: { ...state, attempt: { phase: 2, ballot, senders: [], value } },
          effects: sendAll({ kind: "accept", ballot, value }),
        };
      }
      case "accepted": {
        if (attempt?.phase !== 2 || !sameBallot(message.ballot, attempt.ballot)) return unchanged(state);
        const senders = withNode(attempt.senders, from);
        if (senders.length < quorum) return unchanged({ ...state, attempt: { ...attempt, senders } });
        const learned = learn(state, attempt.value);
        return {
          ...learned,
          effects: [...learned.effects, ...sendAll({ kind: "chosen", value: attempt.value })],
        };
      }
      case "reject":
        return unchanged({ ...state, rival: highestBallot(state.rival, message.promised) });
      case "chosen":
        return learn(state, message.value);
      case "reply":
        return unchanged(state);
    }
  }

  return {
    name: `Two-phase Paxos with ${servers} servers`,
    initial: () => ({ disk: blank, rival: null, attempt: null, candidate: "", waiting: [], chosen: null }),
    step(state, input, { self }) {
      if (input.kind === "start") return unchanged({ ...state, disk: input.persisted ?? blank });
      if (input.kind === "message") return receive(state, input.from, input.message, self);
      return state.chosen === null ? startBallot(state, self) : unchanged(state);
    },
  };
}

function learn(state: State, result: string): Step {
  const replies = state.waiting.map(({ client, sequence }) =>
    send(client, { kind: "reply", sequence, result }),
  );
  return {
    state: { ...state, chosen: result, attempt: null, waiting: [] },
    effects: [...replies, { kind: "cancel-timer", timer: "retry" }],
  };
}
