// A model-made solution of single-decree Paxos, written from the task text alone. Ballots are integers (round * servers + id),
// a nack tells the proposer which round to beat, and acceptors broadcast their acceptances so that every server learns.
import {
  majoritySize,
  milliseconds,
  unchanged,
  type Effect,
  type NodeId,
  type Protocol,
  type Transition,
} from "paxoslab/core";

interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

type Message =
  | {
      readonly kind: "call";
      readonly sequence: number;
      readonly operation: { readonly kind: "propose"; readonly value: string };
    }
  | { readonly kind: "reply"; readonly sequence: number; readonly result: string }
  | { readonly kind: "prepare" | "nack"; readonly ballot: number }
  | { readonly kind: "promise"; readonly ballot: number; readonly accepted: Proposal | null }
  | { readonly kind: "accept" | "accepted"; readonly proposal: Proposal };

interface Disk {
  /** The last round that this server started. Rounds count from 1, so every ballot is above 0. */
  readonly round: number;
  readonly promised: number;
  readonly accepted: Proposal | null;
}

interface State {
  readonly disk: Disk;
  /** The highest ballot that a nack has reported. */
  readonly rival: number;
  /** Phase 1 of this server's ballot, or `null` once it has sent its proposal. */
  readonly election: {
    readonly ballot: number;
    readonly voters: readonly NodeId[];
    readonly best: Proposal | null;
  } | null;
  readonly acceptances: readonly { readonly ballot: number; readonly from: NodeId }[];
  readonly waiting: readonly { readonly client: NodeId; readonly sequence: number; readonly value: string }[];
  readonly chosen: string | null;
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

/** Writes the disk before the effects that depend on it. */
const saved = (state: State, effects: readonly Effect<Types>[]): Transition<Types> => ({
  state,
  effects: [{ kind: "persist", value: state.disk }, ...effects],
});

export function server({ servers }: { readonly servers: number }): Protocol<Types> {
  const quorum = majoritySize(servers);
  const toAll = (message: Message) => Array.from({ length: servers }, (_, to) => send(to, message));

  function startBallot(state: State, self: NodeId): Transition<Types> {
    const round = Math.max(state.disk.round, Math.floor(state.rival / servers)) + 1;
    const ballot = round * servers + self;
    return saved({ ...state, disk: { ...state.disk, round }, election: { ballot, voters: [], best: null } }, [
      ...toAll({ kind: "prepare", ballot }),
      { kind: "set-timer", timer: "retry", after: { min: milliseconds(60), max: milliseconds(240) } },
    ]);
  }

  function receive(state: State, from: NodeId, message: Message, self: NodeId): Transition<Types> {
    const { disk, election } = state;
    const nack = { state, effects: [send(from, { kind: "nack", ballot: disk.promised })] };
    switch (message.kind) {
      case "call": {
        const { sequence, operation } = message;
        if (state.chosen !== null)
          return { state, effects: [send(from, { kind: "reply", sequence, result: state.chosen })] };
        if (state.waiting.some((call) => call.client === from && call.sequence === sequence))
          return unchanged(state);
        const next = {
          ...state,
          waiting: [...state.waiting, { client: from, sequence, value: operation.value }],
        };
        return state.waiting.length === 0 ? startBallot(next, self) : unchanged(next);
      }
      case "prepare": {
        const { ballot } = message;
        if (ballot < disk.promised) return nack;
        return saved({ ...state, disk: { ...disk, promised: ballot } }, [
          send(from, { kind: "promise", ballot, accepted: disk.accepted }),
        ]);
      }
      case "promise": {
        if (election === null || message.ballot !== election.ballot) return unchanged(state);
        if (election.voters.includes(from)) return unchanged(state);
        const voters = [...election.voters, from];
        const report = message.accepted;
        const best = report !== null && report.ballot > (election.best?.ballot ?? 0) ? report : election.best;
        if (voters.length < quorum) return unchanged({ ...state, election: { ...election, voters, best } });
        const proposal = { ballot: election.ballot, value: best?.value ?? state.waiting[0]!.value };
        return { state: { ...state, election: null }, effects: toAll({ kind: "accept", proposal }) };
      }
      case "accept": {
        const { proposal } = message;
        if (proposal.ballot < disk.promised) return nack;
        return saved(
          { ...state, disk: { ...disk, promised: proposal.ballot, accepted: proposal } },
          toAll({ kind: "accepted", proposal }),
        );
      }
      case "accepted": {
        if (state.chosen !== null) return unchanged(state);
        const { ballot, value } = message.proposal;
        const earlier = state.acceptances.filter((acceptance) => acceptance.ballot === ballot);
        if (earlier.some((acceptance) => acceptance.from === from)) return unchanged(state);
        if (earlier.length + 1 < quorum)
          return unchanged({ ...state, acceptances: [...state.acceptances, { ballot, from }] });
        const replies = state.waiting.map(({ client, sequence }) =>
          send(client, { kind: "reply", sequence, result: value }),
        );
        return {
          state: { ...state, chosen: value, election: null, acceptances: [], waiting: [] },
          effects: [...replies, { kind: "cancel-timer", timer: "retry" }],
        };
      }
      case "nack":
        return unchanged({ ...state, rival: Math.max(state.rival, message.ballot) });
      case "reply":
        return unchanged(state);
    }
  }

  return {
    name: "Paxos in which every server learns",
    initial: () => ({
      disk: { round: 0, promised: 0, accepted: null },
      rival: 0,
      election: null,
      acceptances: [],
      waiting: [],
      chosen: null,
    }),
    step(state, input, { self }) {
      if (input.kind === "start") return unchanged({ ...state, disk: input.persisted ?? state.disk });
      if (input.kind === "message") return receive(state, input.from, input.message, self);
      return state.waiting.length > 0 ? startBallot(state, self) : unchanged(state);
    },
  };
}
