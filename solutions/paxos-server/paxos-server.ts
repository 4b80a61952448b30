// Single-decree Paxos in which every server is a proposer, an acceptor and a learner. The first ballot is a fast one (Lamport,
// Fast Paxos, 2006): any server may propose in it without phase 1, but it needs a larger quorum. If that attempt does not succeed
// in time, the server falls back on classic ballots of its own.
import {
  isAbove,
  majoritySize,
  milliseconds,
  nextBallot,
  nodes,
  sameBallot,
  type Ballot,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
} from "paxoslab/core";

export interface Operation {
  readonly kind: "propose";
  readonly value: string;
}

/** The result of a call is the chosen value, which may be that of another client. */
type ClientMessage =
  | { readonly kind: "call"; readonly sequence: number; readonly operation: Operation }
  | { readonly kind: "reply"; readonly sequence: number; readonly result: string };

interface Options {
  /** The number of servers, which are the nodes 0 to `servers - 1`. Every higher node is a client. */
  readonly servers: number;
}

interface Proposal {
  readonly ballot: Ballot;
  readonly value: string;
}

type ServerMessage =
  | { readonly kind: "prepare"; readonly ballot: Ballot }
  | { readonly kind: "promise"; readonly ballot: Ballot; readonly accepted: Proposal | null }
  | { readonly kind: "accept"; readonly ballot: Ballot; readonly value: string }
  | { readonly kind: "accepted"; readonly ballot: Ballot; readonly value: string }
  | { readonly kind: "nack"; readonly ballot: Ballot };

/** The acceptor's state, which is all that has to survive a crash. */
interface Disk {
  readonly promised: Ballot;
  readonly accepted: Proposal | null;
}

/** The proposer's current ballot, with the responses to its current phase by sender. */
type Attempt = Proposal &
  (
    | { readonly phase: 1; readonly promises: Readonly<Record<NodeId, Proposal | null>> }
    | { readonly phase: 2; readonly acks: Readonly<Record<NodeId, true>> }
  );

interface State {
  readonly disk: Disk;
  readonly attempt: Attempt | null;
  readonly chosen: string | null;
  /** The sequence number of each client's open call. */
  readonly waiting: Readonly<Record<NodeId, number>>;
}

interface Types {
  readonly state: State;
  readonly persisted: Disk;
  readonly message: ClientMessage | ServerMessage;
  readonly timer: "retry";
  readonly request: never;
  readonly decision: never;
}

/** All acceptors begin by having promised this ballot. It is the lowest one, so phase 1 would have nothing to report. */
const fastBallot: Ballot = { round: 0, node: 0 };

/** The timeout is randomised, so that duelling proposers drift apart. */
const retryAfter = { min: milliseconds(100), max: milliseconds(300) };

const initial: State = {
  disk: { promised: fastBallot, accepted: null },
  attempt: null,
  chosen: null,
  waiting: {},
};

export function server({ servers }: Options): Protocol<Types> {
  return {
    name: "Fast Paxos",
    initial: () => initial,
    step(state, input, { self }) {
      const node = new Server(servers, self, state);
      node.handle(input);
      return { state: node.state, effects: node.effects };
    },
  };
}

/** A server during one step. Its handlers replace `state` and append to `effects`. */
class Server {
  state: State;
  readonly effects: Effect<Types>[] = [];
  readonly servers: number;
  readonly self: NodeId;

  constructor(servers: number, self: NodeId, state: State) {
    this.servers = servers;
    this.self = self;
    this.state = state;
  }

  handle(input: Input<Types>): void {
    if (input.kind === "start") this.update({ disk: input.persisted ?? initial.disk });
    else if (input.kind === "timer") this.startClassicBallot();
    else if (input.kind === "message") this.receive(input.from, input.message);
  }

  receive(from: NodeId, message: Types["message"]): void {
    if (message.kind === "call") this.onCall(from, message.sequence, message.operation.value);
    else if (message.kind === "prepare") this.onPrepare(from, message.ballot);
    else if (message.kind === "promise") this.onPromise(from, message.ballot, message.accepted);
    else if (message.kind === "accept") this.onAccept(from, message.ballot, message.value);
    else if (message.kind === "accepted") this.onAccepted(from, message.ballot, message.value);
    // Promising the rival's ballot makes this server's next ballot exceed it.
    else if (message.kind === "nack") this.promise(message.ballot);
  }

  // The acceptor

  onPrepare(from: NodeId, ballot: Ballot): void {
    const { promised, accepted } = this.state.disk;
    if (isAbove(promised, ballot)) return this.send(from, { kind: "nack", ballot: promised });
    this.promise(ballot);
    this.send(from, { kind: "promise", ballot, accepted });
  }

  onAccept(from: NodeId, ballot: Ballot, value: string): void {
    const { promised, accepted } = this.state.disk;
    if (isAbove(promised, ballot)) return this.send(from, { kind: "nack", ballot: promised });
    // The fast ballot may carry several values, of which an acceptor accepts only the first.
    if (accepted === null || isAbove(ballot, accepted.ballot))
      this.save({ promised: ballot, accepted: { ballot, value } });
    this.send(from, { kind: "accepted", ...this.state.disk.accepted! });
  }

  promise(ballot: Ballot): void {
    if (isAbove(ballot, this.state.disk.promised)) this.save({ ...this.state.disk, promised: ballot });
  }

  // The proposer and learner

  onCall(client: NodeId, sequence: number, value: string): void {
    const { waiting, chosen, attempt } = this.state;
    this.update({ waiting: { ...waiting, [client]: Math.max(sequence, waiting[client] ?? 0) } });
    if (chosen !== null) return this.learn(chosen);
    if (attempt !== null) return;
    this.effects.push({ kind: "set-timer", timer: "retry", after: retryAfter });
    this.propose(fastBallot, value);
  }

  startClassicBallot(): void {
    const { attempt, disk } = this.state;
    if (attempt === null) return;
    // The server persists its own promise before any prepare leaves, so it cannot use this ballot again after a crash.
    const ballot = nextBallot(this.self, disk.promised);
    this.update({ attempt: { phase: 1, ballot, value: attempt.value, promises: {} } });
    this.effects.push({ kind: "set-timer", timer: "retry", after: retryAfter });
    this.broadcast({ kind: "prepare", ballot });
  }

  onPromise(from: NodeId, ballot: Ballot, accepted: Proposal | null): void {
    const { attempt } = this.state;
    if (attempt?.phase !== 1 || !sameBallot(ballot, attempt.ballot)) return;
    const promises = { ...attempt.promises, [from]: accepted };
    if (Object.keys(promises).length < majoritySize(this.servers))
      return this.update({ attempt: { ...attempt, promises } });
    this.propose(ballot, safeValue(Object.values(promises)) ?? attempt.value);
  }

  propose(ballot: Ballot, value: string): void {
    this.update({ attempt: { phase: 2, ballot, value, acks: {} } });
    this.broadcast({ kind: "accept", ballot, value });
  }

  onAccepted(from: NodeId, ballot: Ballot, value: string): void {
    const { attempt } = this.state;
    if (attempt?.phase !== 2 || !sameBallot(ballot, attempt.ballot) || value !== attempt.value) return;
    const acks = { ...attempt.acks, [from]: true as const };
    if (Object.keys(acks).length < this.quorumOf(ballot))
      return this.update({ attempt: { ...attempt, acks } });
    this.effects.push({ kind: "cancel-timer", timer: "retry" });
    this.learn(value);
  }

  /** Any two fast quorums and any classic quorum must have an acceptor in common. */
  quorumOf(ballot: Ballot): number {
    return sameBallot(ballot, fastBallot) ? Math.ceil((3 * this.servers) / 4) : majoritySize(this.servers);
  }

  learn(chosen: string): void {
    for (const [client, sequence] of Object.entries(this.state.waiting))
      this.send(Number(client), { kind: "reply", sequence, result: chosen });
    this.update({ chosen, attempt: null, waiting: {} });
  }

  // State, disk and network

  update(changes: Partial<State>): void {
    this.state = { ...this.state, ...changes };
  }

  save(disk: Disk): void {
    this.update({ disk });
    this.effects.push({ kind: "persist", value: disk });
  }

  /** A message to the server itself is handled at once, without the network. */
  send(to: NodeId, message: Types["message"]): void {
    if (to === this.self) this.receive(to, message);
    else this.effects.push({ kind: "send", to, message });
  }

  broadcast(message: ServerMessage): void {
    this.send(this.self, message);
    for (const to of nodes(this.servers)) if (to !== this.self) this.send(to, message);
  }
}

/**
 * The only value that may have been chosen, given the reports of a quorum, or null if any value is safe. A classic ballot has one
 * value. In the fast ballot, a chosen value was accepted by more than half of any classic quorum, so it is the most frequent one.
 */
function safeValue(reports: readonly (Proposal | null)[]): string | null {
  const proposals = reports.filter((report) => report !== null);
  const latest = proposals.filter(({ ballot }) => !proposals.some((other) => isAbove(other.ballot, ballot)));
  const count = ({ value }: Proposal): number => latest.filter((other) => other.value === value).length;
  return latest.toSorted((a, b) => count(b) - count(a))[0]?.value ?? null;
}
