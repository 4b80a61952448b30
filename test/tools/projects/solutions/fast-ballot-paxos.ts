// Model-made solution: Fast Paxos with integer ballots. Every server may propose in ballot 0 without phase 1,
// and recovers in a classic ballot after a timeout. Votes are broadcast, so every server learns by itself.
import { broadcast, majoritySize, milliseconds, nodes, unchanged } from "paxoslab/core";
import type { Effect, NodeId, Protocol, Transition } from "paxoslab/core";

type Vote = { ballot: number; value: string };
type Disk = { promised: number; vote: Vote | null };
type Call = { client: NodeId; sequence: number; value: string };

type Message =
  | { kind: "call"; sequence: number; operation: { kind: "propose"; value: string } }
  | { kind: "reply"; sequence: number; result: string }
  | { kind: "prepare"; ballot: number }
  /** The response to every prepare. It is a promise if `promised` is the ballot of the receiver. */
  | { kind: "status"; promised: number; vote: Vote | null }
  | { kind: "accept"; ballot: number; value: string }
  | { kind: "voted"; ballot: number; value: string };

interface State {
  readonly disk: Disk;
  readonly highestSeen: number;
  /** The ballot for which this server is collecting promises. */
  readonly preparing: number | null;
  readonly reports: readonly { from: NodeId; vote: Vote | null }[];
  readonly tally: readonly (Vote & { from: NodeId })[];
  readonly calls: readonly Call[];
  readonly chosen: string | null;
}

type Types = {
  state: State;
  persisted: Disk;
  message: Message;
  timer: "recover";
  request: never;
  decision: never;
};
type Step = Transition<Types>;

const FAST = 0;
const blank: Disk = { promised: FAST, vote: null };
const timeout: Effect<Types> = {
  kind: "set-timer",
  timer: "recover",
  after: { min: milliseconds(60), max: milliseconds(240) },
};
const send = (to: NodeId, message: Message): Effect<Types> => ({ kind: "send", to, message });
const reply = ({ client, sequence }: Call, result: string) =>
  send(client, { kind: "reply", sequence, result });

/** Writes the disk before any of the given effects happens. */
function save(state: State, disk: Disk, effects: readonly Effect<Types>[]): Step {
  return { state: { ...state, disk }, effects: [{ kind: "persist", value: disk }, ...effects] };
}

/** Returns the most frequent value of the highest reported ballot, the only one that may have been chosen. */
function safeValue(votes: readonly Vote[]): string | undefined {
  const top = Math.max(...votes.map((vote) => vote.ballot));
  const values = votes.filter((vote) => vote.ballot === top).map((vote) => vote.value);
  const count = (value: string) => values.filter((other) => other === value).length;
  return values.toSorted((a, b) => count(b) - count(a))[0];
}

export function server({ servers }: { readonly servers: number }): Protocol<Types> {
  const classicQuorum = majoritySize(servers);
  const fastQuorum = Math.ceil((3 * servers) / 4);
  const sendAll = (message: Message) => broadcast(nodes(servers), message);

  function onCall(state: State, call: Call): Step {
    if (state.chosen !== null) return { state, effects: [reply(call, state.chosen)] };
    const others = state.calls.filter((old) => old.client !== call.client || old.sequence !== call.sequence);
    const next = { ...state, calls: [...others, call] };
    if (state.calls.length > 0) return unchanged(next);
    return {
      state: next,
      effects: [...sendAll({ kind: "accept", ballot: FAST, value: call.value }), timeout],
    };
  }

  // The server promises its own ballot first, so that it cannot use the ballot again after a restart.
  function recover(state: State, self: NodeId): Step {
    const round = Math.floor(Math.max(state.disk.promised, state.highestSeen) / servers) + 1;
    const ballot = round * servers + self;
    const next = { ...state, preparing: ballot, reports: [] };
    return save(next, { ...state.disk, promised: ballot }, [
      ...sendAll({ kind: "prepare", ballot }),
      timeout,
    ]);
  }

  function onPrepare(state: State, from: NodeId, ballot: number): Step {
    const disk = { ...state.disk, promised: Math.max(state.disk.promised, ballot) };
    return save(state, disk, [send(from, { kind: "status", ...disk })]);
  }

  function onStatus(state: State, from: NodeId, { promised, vote }: Disk): Step {
    if (promised !== state.preparing)
      return unchanged({ ...state, highestSeen: Math.max(state.highestSeen, promised) });
    const reports = [...state.reports.filter((report) => report.from !== from), { from, vote }];
    if (reports.length < classicQuorum) return unchanged({ ...state, reports });
    const value = safeValue(reports.flatMap((report) => report.vote ?? [])) ?? state.calls[0]!.value;
    return {
      state: { ...state, preparing: null, reports: [] },
      effects: sendAll({ kind: "accept", ballot: promised, value }),
    };
  }

  function onAccept(state: State, { ballot, value }: Vote): Step {
    if (ballot < state.disk.promised) return unchanged(state);
    if (state.disk.vote?.ballot === ballot) return unchanged(state);
    const disk = { promised: ballot, vote: { ballot, value } };
    return save(state, disk, sendAll({ kind: "voted", ballot, value }));
  }

  function onVoted(state: State, from: NodeId, { ballot, value }: Vote): Step {
    if (state.chosen !== null) return unchanged(state);
    if (state.tally.some((vote) => vote.from === from && vote.ballot === ballot)) return unchanged(state);
    const tally = [...state.tally, { from, ballot, value }];
    const support = tally.filter((vote) => vote.ballot === ballot && vote.value === value).length;
    if (support < (ballot === FAST ? fastQuorum : classicQuorum)) return unchanged({ ...state, tally });
    return {
      state: { ...state, chosen: value, preparing: null, reports: [], tally: [], calls: [] },
      effects: state.calls.map((call) => reply(call, value)),
    };
  }

  return {
    name: `Fast Paxos with ${servers} servers`,
    initial: () => ({
      disk: blank,
      highestSeen: FAST,
      preparing: null,
      reports: [],
      tally: [],
      calls: [],
      chosen: null,
    }),
    step(state, input, { self }) {
      if (input.kind === "start") return unchanged({ ...state, disk: input.persisted ?? blank });
      if (input.kind !== "message") return state.chosen === null ? recover(state, self) : unchanged(state);
      const { from, message } = input;
      switch (message.kind) {
        case "call":
          return onCall(state, { client: from, sequence: message.sequence, value: message.operation.value });
        case "prepare":
          return onPrepare(state, from, message.ballot);
        case "status":
          return onStatus(state, from, message);
        case "accept":
          return onAccept(state, message);
        case "voted":
          return onVoted(state, from, message);
        case "reply":
          return unchanged(state);
      }
    },
  };
}
