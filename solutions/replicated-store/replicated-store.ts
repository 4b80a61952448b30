// A linearizable key-value store on Multi-Paxos. The leader runs phase 1 once for all slots, and phase 2 for each command. Reads
// go through the log too, and a follower that has missed an entry catches up from a snapshot.
//
// Invariant: a server's snapshot and accepted proposals together cover every slot in which it has ever accepted anything.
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

export type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put" | "append"; readonly key: string; readonly value: string };

/** `get` returns the key's value, or null if it has none. `put` and `append` return "ok". */
export type Result = string | null;

export type ClientMessage =
  | { readonly kind: "call"; readonly sequence: number; readonly operation: Operation }
  | { readonly kind: "reply"; readonly sequence: number; readonly result: Result };

export interface Options {
  readonly servers: number;
  readonly snapshotEvery: number;
}

interface Command {
  readonly client: NodeId;
  readonly sequence: number;
  readonly operation: Operation;
}

/** The state machine after the slots 1 to `applied`. The sessions belong to it, so that snapshots carry them along. */
interface Machine {
  readonly applied: number;
  readonly data: Readonly<Record<string, string>>;
  readonly sessions: Readonly<Record<NodeId, { readonly sequence: number; readonly result: Result }>>;
}

interface Proposal {
  readonly ballot: Ballot;
  /** Null is a no-op, which fills a gap. */
  readonly command: Command | null;
}

interface Disk {
  readonly promised: Ballot;
  readonly snapshot: Machine;
  /** The accepted proposals after the snapshot, by slot. */
  readonly log: Readonly<Record<number, Proposal>>;
}

type Role =
  | { readonly kind: "follower"; readonly leader: NodeId | null }
  | { readonly kind: "candidate"; readonly promises: readonly (Disk & { readonly from: NodeId })[] }
  /** `acks` lists the acceptors of each slot that the leader has proposed and not yet applied. */
  | { readonly kind: "leader"; readonly acks: Readonly<Record<number, readonly NodeId[]>> };

/** The ballot of a candidate or leader is `disk.promised`, because it steps down when it promises another one. */
interface State {
  readonly disk: Disk;
  readonly machine: Machine;
  readonly role: Role;
}

/** The messages of a candidate or leader. `chosen` says that all slots up to this one are chosen. */
type Request = { readonly ballot: Ballot } & (
  | { readonly kind: "prepare" }
  | {
      readonly kind: "accept";
      readonly slot: number;
      readonly command: Command | null;
      readonly chosen: number;
    }
  | { readonly kind: "heartbeat"; readonly chosen: number }
  | { readonly kind: "snapshot"; readonly machine: Machine }
);

type Response =
  | { readonly kind: "promise"; readonly ballot: Ballot; readonly disk: Disk }
  | { readonly kind: "accepted"; readonly ballot: Ballot; readonly slot: number }
  | { readonly kind: "nack"; readonly ballot: Ballot }
  | { readonly kind: "behind" };

interface Types {
  readonly state: State;
  readonly persisted: Disk;
  readonly message:
    | ClientMessage
    | Request
    | Response
    | { readonly kind: "forward"; readonly command: Command };
  readonly timer: "election" | "heartbeat";
  readonly request: never;
  readonly decision: never;
}

const timeouts = {
  election: { min: milliseconds(150), max: milliseconds(300) },
  heartbeat: { min: milliseconds(50), max: milliseconds(50) },
};

const blank: Disk = {
  promised: { round: 0, node: 0 },
  snapshot: { applied: 0, data: {}, sessions: {} },
  log: {},
};

const recover = (disk: Disk): State => ({
  disk,
  machine: disk.snapshot,
  role: { kind: "follower", leader: null },
});

export function server(options: Options): Protocol<Types> {
  return {
    name: "Multi-Paxos store",
    initial: () => recover(blank),
    step(state, input, { self }) {
      const node = new Server(options, self, state);
      node.handle(input);
      return { state: node.state, effects: node.effects };
    },
  };
}

/** A server during one step. Its handlers replace `state` and append to `effects`. */
class Server {
  state: State;
  readonly effects: Effect<Types>[] = [];
  readonly options: Options;
  readonly self: NodeId;

  constructor(options: Options, self: NodeId, state: State) {
    this.options = options;
    this.self = self;
    this.state = state;
  }

  handle(input: Input<Types>): void {
    if (input.kind === "start") {
      this.state = recover(input.persisted ?? blank);
      this.setTimer("election");
    } else if (input.kind === "timer") {
      if (input.timer === "election") this.becomeCandidate();
      else this.sendHeartbeats();
    } else if (input.kind === "message") this.receive(input.from, input.message);
  }

  receive(from: NodeId, message: Types["message"]): void {
    const { disk, machine, role } = this.state;
    if (message.kind === "call") {
      const command = { client: from, sequence: message.sequence, operation: message.operation };
      if (role.kind === "follower" && role.leader !== null)
        this.send(role.leader, { kind: "forward", command });
      else this.onCommand(command);
    } else if (message.kind === "forward") this.onCommand(message.command);
    else if (message.kind === "promise") this.onPromise(from, message.ballot, message.disk);
    else if (message.kind === "accepted") this.onAccepted(from, message.ballot, message.slot);
    else if (message.kind === "nack") {
      if (isAbove(message.ballot, disk.promised)) this.becomeFollower(message.ballot);
    } else if (message.kind === "behind") {
      if (role.kind === "leader") this.send(from, { kind: "snapshot", ballot: disk.promised, machine });
    } else if (message.kind !== "reply") this.onRequest(from, message);
  }

  // The follower, as acceptor and learner

  onRequest(from: NodeId, request: Request): void {
    const { ballot } = request;
    const { promised } = this.state.disk;
    if (isAbove(promised, ballot)) return this.send(from, { kind: "nack", ballot: promised });
    this.becomeFollower(ballot);
    if (request.kind === "prepare") this.send(from, { kind: "promise", ballot, disk: this.state.disk });
    else if (request.kind === "snapshot") this.install(request.machine);
    else if (request.kind === "accept") {
      this.accept(request.slot, { ballot, command: request.command });
      this.send(from, { kind: "accepted", ballot, slot: request.slot });
      this.learn(ballot, request.chosen);
    } else {
      this.learn(ballot, request.chosen);
      if (this.state.machine.applied < request.chosen) this.send(from, { kind: "behind" });
    }
  }

  becomeFollower(ballot: Ballot): void {
    if (isAbove(ballot, this.state.disk.promised)) this.save({ promised: ballot });
    if (this.state.role.kind === "leader") this.effects.push({ kind: "cancel-timer", timer: "heartbeat" });
    this.update({ role: { kind: "follower", leader: ballot.node } });
    this.setTimer("election");
  }

  accept(slot: number, proposal: Proposal): void {
    const { snapshot, log } = this.state.disk;
    // A slot within the snapshot is chosen, so a proposal that keeps the promise rule has the same value.
    if (slot > snapshot.applied) this.save({ log: { ...log, [slot]: proposal } });
  }

  /** A proposal from an earlier ballot may differ from the chosen value, so only the leader's own can be applied. */
  learn(ballot: Ballot, chosen: number): void {
    this.applyWhile((slot, proposal) => slot <= chosen && sameBallot(proposal.ballot, ballot));
  }

  // The candidate: phase 1

  becomeCandidate(): void {
    // The ballot is persisted before it is sent, so it is never used twice.
    const ballot = nextBallot(this.self, this.state.disk.promised);
    this.save({ promised: ballot });
    this.update({ role: { kind: "candidate", promises: [] } });
    this.setTimer("election");
    this.broadcast({ kind: "prepare", ballot });
    this.onPromise(this.self, ballot, this.state.disk);
  }

  onPromise(from: NodeId, ballot: Ballot, reported: Disk): void {
    const { role, disk } = this.state;
    if (role.kind !== "candidate" || !sameBallot(ballot, disk.promised)) return;
    if (role.promises.some((promise) => promise.from === from)) return;
    const promises = [...role.promises, { ...reported, from }];
    if (this.isQuorum(promises)) this.becomeLeader(promises);
    else this.update({ role: { ...role, promises } });
  }

  becomeLeader(promises: readonly Disk[]): void {
    // An acceptor no longer reports the slots that it has compacted, so its snapshot has to stand in for them.
    for (const { snapshot } of promises) this.install(snapshot);
    this.update({ role: { kind: "leader", acks: {} } });
    this.effects.push({ kind: "cancel-timer", timer: "election" });
    this.sendHeartbeats();
    const last = Math.max(0, ...promises.flatMap(({ log }) => Object.keys(log).map(Number)));
    for (let slot = this.state.machine.applied + 1; slot <= last; slot++) {
      const reported = promises.flatMap(({ log }) => log[slot] ?? []);
      const highest = reported.find(({ ballot }) => !reported.some((other) => isAbove(other.ballot, ballot)));
      this.propose(slot, highest?.command ?? null);
    }
  }

  // The leader: phase 2

  onCommand(command: Command): void {
    const { role, disk, machine } = this.state;
    if (role.kind !== "leader") return;
    if (isExecuted(machine, command)) return this.reply(command);
    const open = Object.keys(role.acks).map(Number);
    // One open slot for each client bounds the log of a leader that is cut off. A call that is dropped here will be retried.
    if (open.some((slot) => disk.log[slot]!.command?.client === command.client)) return;
    this.propose(Math.max(machine.applied, ...open) + 1, command);
  }

  propose(slot: number, command: Command | null): void {
    const { role, disk, machine } = this.state;
    if (role.kind !== "leader") return;
    const ballot = disk.promised;
    this.accept(slot, { ballot, command });
    this.update({ role: { ...role, acks: { ...role.acks, [slot]: [] } } });
    this.broadcast({ kind: "accept", ballot, slot, command, chosen: machine.applied });
    this.onAccepted(this.self, ballot, slot);
  }

  onAccepted(from: NodeId, ballot: Ballot, slot: number): void {
    const { role, disk } = this.state;
    if (role.kind !== "leader" || !sameBallot(ballot, disk.promised)) return;
    const known = role.acks[slot];
    if (known === undefined || known.includes(from)) return;
    const acks = { ...role.acks, [slot]: [...known, from] };
    this.applyWhile((next) => this.isQuorum(acks[next] ?? []));
    this.update({ role: { ...role, acks: after(this.state.machine.applied, acks) } });
  }

  /** Each heartbeat also repeats the proposals that an acceptor has not acknowledged. */
  sendHeartbeats(): void {
    const { role, disk, machine } = this.state;
    if (role.kind !== "leader") return;
    const [ballot, chosen] = [disk.promised, machine.applied];
    this.broadcast({ kind: "heartbeat", ballot, chosen });
    for (const [slot, known] of Object.entries(role.acks)) {
      const { command } = disk.log[Number(slot)]!;
      this.broadcast({ kind: "accept", ballot, slot: Number(slot), command, chosen }, known);
    }
    this.setTimer("heartbeat");
  }

  // The state machine and its snapshots

  applyWhile(isChosen: (slot: number, proposal: Proposal) => boolean): void {
    for (;;) {
      const { machine, disk, role } = this.state;
      const proposal = disk.log[machine.applied + 1];
      if (proposal === undefined || !isChosen(machine.applied + 1, proposal)) break;
      this.update({ machine: apply(machine, proposal.command) });
      if (role.kind === "leader" && proposal.command !== null) this.reply(proposal.command);
    }
    const { machine, disk } = this.state;
    if (machine.applied - disk.snapshot.applied >= this.options.snapshotEvery) this.compact();
  }

  reply({ client, sequence }: Command): void {
    const session = this.state.machine.sessions[client];
    if (session?.sequence === sequence) this.send(client, { kind: "reply", ...session });
  }

  install(machine: Machine): void {
    if (machine.applied <= this.state.machine.applied) return;
    this.update({ machine });
    this.compact();
  }

  compact(): void {
    const { machine, disk } = this.state;
    this.save({ snapshot: machine, log: after(machine.applied, disk.log) });
  }

  // State, disk and network

  isQuorum(members: readonly unknown[]): boolean {
    return members.length >= majoritySize(this.options.servers);
  }

  update(changes: Partial<State>): void {
    this.state = { ...this.state, ...changes };
  }

  save(changes: Partial<Disk>): void {
    this.update({ disk: { ...this.state.disk, ...changes } });
    this.effects.push({ kind: "persist", value: this.state.disk });
  }

  setTimer(timer: Types["timer"]): void {
    this.effects.push({ kind: "set-timer", timer, after: timeouts[timer] });
  }

  send(to: NodeId, message: Types["message"]): void {
    this.effects.push({ kind: "send", to, message });
  }

  broadcast(request: Request, except: readonly NodeId[] = []): void {
    for (const to of nodes(this.options.servers))
      if (to !== this.self && !except.includes(to)) this.send(to, request);
  }
}

/** The entries of the slots after `slot`. */
const after = <T>(slot: number, bySlot: Readonly<Record<number, T>>): Record<number, T> =>
  Object.fromEntries(Object.entries(bySlot).filter(([other]) => Number(other) > slot));

const isExecuted = ({ sessions }: Machine, { client, sequence }: Command): boolean =>
  sequence <= (sessions[client]?.sequence ?? 0);

/** A retried command can occupy several slots, and only the first of them takes effect. */
function apply(machine: Machine, command: Command | null): Machine {
  const applied = machine.applied + 1;
  if (command === null || isExecuted(machine, command)) return { ...machine, applied };
  const { data, result } = execute(machine.data, command.operation);
  const sessions = { ...machine.sessions, [command.client]: { sequence: command.sequence, result } };
  return { applied, data, sessions };
}

function execute(data: Machine["data"], operation: Operation): { data: Machine["data"]; result: Result } {
  const old = Object.hasOwn(data, operation.key) ? data[operation.key]! : null;
  if (operation.kind === "get") return { data, result: old };
  const value = operation.kind === "append" ? (old ?? "") + operation.value : operation.value;
  return { data: { ...data, [operation.key]: value }, result: "ok" };
}
