// A model-made solution of single-decree Paxos in its plainest form. A ballot is a round and a node, an acceptor ignores
// a request that it cannot grant, and only the proposer learns the result. A timer starts the next ballot.
import {
  broadcast,
  compareBallots,
  milliseconds,
  unchanged,
  type Ballot,
  type Effect,
  type NodeId,
  type Protocol,
  type Transition,
} from "paxoslab/core";

interface Operation {
  readonly kind: "propose";
  readonly value: string;
}

interface Proposal {
  readonly ballot: Ballot;
  readonly value: string;
}

type Message =
  | { readonly kind: "call"; readonly sequence: number; readonly operation: Operation }
  | { readonly kind: "reply"; readonly sequence: number; readonly result: string }
  | { readonly kind: "prepare"; readonly ballot: Ballot }
  | { readonly kind: "promise"; readonly ballot: Ballot; readonly accepted: Proposal | null }
  | { readonly kind: "accept"; readonly ballot: Ballot; readonly value: string }
  | { readonly kind: "accepted"; readonly ballot: Ballot };

interface Disk {
  /** The last round that this server started. */
  readonly round: number;
  readonly promised: Ballot | null;
  readonly accepted: Proposal | null;
}

interface State extends Disk {
  readonly phase: "idle" | "prepare" | "accept";
  readonly value: string;
  /** The acceptors that have answered the current phase. */
  readonly votes: readonly NodeId[];
  readonly best: Proposal | null;
  readonly chosen: string | null;
  readonly waiting: Readonly<Record<NodeId, number>>;
}

interface Types {
  readonly state: State;
  readonly persisted: Disk;
  readonly message: Message;
  readonly timer: "retry";
  readonly request: never;
  readonly decision: never;
}

const send = (to: NodeId, message: Message): Effect<Types> => ({ kind: "send", to, message });

const save = ({ round, promised, accepted }: State): Effect<Types> => ({
  kind: "persist",
  value: { round, promised, accepted },
});

export function server({ servers }: { readonly servers: number }): Protocol<Types> {
  const all = Array.from({ length: servers }, (_, node) => node);
  const quorum = Math.floor(servers / 2) + 1;

  function begin(state: State, self: NodeId): Transition<Types> {
    const round = Math.max(state.round, state.promised?.round ?? 0) + 1;
    const next: State = { ...state, round, phase: "prepare", votes: [], best: null };
    const effects: Effect<Types>[] = [
      save(next),
      ...broadcast<Message>(all, { kind: "prepare", ballot: { round, node: self } }),
      { kind: "set-timer", timer: "retry", after: { min: milliseconds(50), max: milliseconds(150) } },
    ];
    return { state: next, effects };
  }

  function receive(state: State, from: NodeId, message: Message, self: NodeId): Transition<Types> {
    switch (message.kind) {
      case "call": {
        const { sequence, operation } = message;
        if (state.chosen !== null)
          return { state, effects: [send(from, { kind: "reply", sequence, result: state.chosen })] };
        const next = { ...state, waiting: { ...state.waiting, [from]: sequence } };
        return state.phase === "idle" ? begin({ ...next, value: operation.value }, self) : unchanged(next);
      }
      case "prepare": {
        const { ballot } = message;
        if (state.promised && compareBallots(ballot, state.promised) < 0) return unchanged(state);
        const next = { ...state, promised: ballot };
        return {
          state: next,
          effects: [save(next), send(from, { kind: "promise", ballot, accepted: state.accepted })],
        };
      }
      case "promise": {
        const { ballot, accepted } = message;
        if (state.phase !== "prepare" || ballot.round !== state.round) return unchanged(state);
        const votes = [...new Set([...state.votes, from])];
        const best =
          accepted && (!state.best || compareBallots(accepted.ballot, state.best.ballot) > 0)
            ? accepted
            : state.best;
        if (votes.length < quorum) return unchanged({ ...state, votes, best });
        const value = best?.value ?? state.value;
        return {
          state: { ...state, phase: "accept", votes: [], value },
          effects: broadcast<Message>(all, { kind: "accept", ballot, value }),
        };
      }
      case "accept": {
        const { ballot, value } = message;
        if (state.promised && compareBallots(ballot, state.promised) < 0) return unchanged(state);
        const next = { ...state, promised: ballot, accepted: { ballot, value } };
        return { state: next, effects: [save(next), send(from, { kind: "accepted", ballot })] };
      }
      case "accepted": {
        if (state.phase !== "accept" || message.ballot.round !== state.round) return unchanged(state);
        const votes = [...new Set([...state.votes, from])];
        if (votes.length < quorum) return unchanged({ ...state, votes });
        const replies = Object.entries(state.waiting).map(([client, sequence]) =>
          send(Number(client), { kind: "reply", sequence, result: state.value }),
        );
        return { state: { ...state, phase: "idle", chosen: state.value, waiting: {} }, effects: replies };
      }
      case "reply":
        return unchanged(state);
    }
  }

  return {
    name: `Paxos with ${servers} servers`,
    initial: () => ({
      promised: null,
      accepted: null,
      round: 0,
      phase: "idle",
      value: "",
      votes: [],
      best: null,
      chosen: null,
      waiting: {},
    }),
    step(state, input, { self }) {
      if (input.kind === "start") return unchanged({ ...state, ...input.persisted });
      if (input.kind === "timer") return state.chosen === null ? begin(state, self) : unchanged(state);
      return input.kind === "message" ? receive(state, input.from, input.message, self) : unchanged(state);
    },
  };
}
