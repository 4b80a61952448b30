// A model-made solution of the replicated store on Raft, after figures 2 and 13 of the paper. Reads go through the log. A new
// leader appends no entry of its own, so the commit rule of section 5.4.2 is all that protects it from figure 8.
import {
  majoritySize,
  milliseconds,
  nodes,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
} from "paxoslab/core";

type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put" | "append"; readonly key: string; readonly value: string };

/** `get` returns the key's value, or null if it has none. `put` and `append` return "ok". */
type Result = string | null;

type ClientMessage =
  | { readonly kind: "call"; readonly sequence: number; readonly operation: Operation }
  | { readonly kind: "reply"; readonly sequence: number; readonly result: Result };

interface Options {
  readonly servers: number;
  readonly snapshotEvery: number;
}

interface Command {
  readonly client: NodeId;
  readonly sequence: number;
  readonly operation: Operation;
}

interface Entry extends Command {
  readonly term: number;
}

/** The state machine after the entry with this index and term. */
interface Machine {
  readonly index: number;
  readonly term: number;
  readonly data: Readonly<Record<string, string>>;
  readonly sessions: Readonly<Record<NodeId, { readonly sequence: number; readonly result: Result }>>;
}

interface Disk {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly snapshot: Machine;
  /** The entries after the snapshot. */
  readonly log: readonly Entry[];
}

interface State {
  readonly disk: Disk;
  readonly machine: Machine;
  readonly role: "follower" | "candidate" | "leader";
  readonly leader: NodeId | null;
  readonly votes: readonly NodeId[];
  readonly nextIndex: readonly number[];
  readonly matchIndex: readonly number[];
}

interface AppendEntries {
  readonly kind: "AppendEntries";
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

type Rpc =
  | { readonly kind: "RequestVote"; readonly lastLogIndex: number; readonly lastLogTerm: number }
  | { readonly kind: "Vote" }
  | AppendEntries
  | { readonly kind: "InstallSnapshot"; readonly snapshot: Machine }
  /** On failure, `index` is the last entry that the follower knows to be committed. */
  | { readonly kind: "Appended"; readonly success: boolean; readonly index: number };

interface Types {
  readonly state: State;
  readonly persisted: Disk;
  readonly message:
    | ClientMessage
    | (Rpc & { readonly term: number })
    | { readonly kind: "forward"; readonly command: Command };
  readonly timer: "tick";
  readonly request: never;
  readonly decision: never;
}

const blank: Disk = {
  currentTerm: 0,
  votedFor: null,
  snapshot: { index: 0, term: 0, data: {}, sessions: {} },
  log: [],
};

const recover = (disk: Disk): State => ({
  disk,
  machine: disk.snapshot,
  role: "follower",
  leader: null,
  votes: [],
  nextIndex: [],
  matchIndex: [],
});

export function server(options: Options): Protocol<Types> {
  return {
    name: "Raft store",
    initial: () => recover(blank),
    step(state, input, { self }) {
      const node = new Server(options, self, state);
      node.handle(input);
      return { state: node.state, effects: node.effects };
    },
  };
}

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
      this.resetTimer();
    } else if (input.kind === "timer") {
      if (this.state.role === "leader") this.replicate();
      else this.becomeCandidate();
    } else if (input.kind === "message") this.receive(input.from, input.message);
  }

  receive(from: NodeId, message: Types["message"]): void {
    if (message.kind === "reply") return;
    if (message.kind === "forward") return this.onCommand(message.command);
    if (message.kind === "call") {
      const command = { client: from, sequence: message.sequence, operation: message.operation };
      const { leader } = this.state;
      if (leader === null) this.onCommand(command);
      else this.effects.push({ kind: "send", to: leader, message: { kind: "forward", command } });
      return;
    }
    if (message.term > this.state.disk.currentTerm) {
      this.save({ currentTerm: message.term, votedFor: null });
      if (this.state.role !== "follower") this.becomeFollower(null);
      else this.update({ leader: null });
    }
    if (message.term < this.state.disk.currentTerm) {
      if (message.kind === "AppendEntries") this.reject(from);
    } else if (message.kind === "RequestVote")
      this.onRequestVote(from, message.lastLogIndex, message.lastLogTerm);
    else if (message.kind === "Vote") this.onVote(from);
    else if (message.kind === "AppendEntries") this.onAppendEntries(from, message);
    else if (message.kind === "InstallSnapshot") this.onInstallSnapshot(from, message.snapshot);
    else this.onAppended(from, message.success, message.index);
  }

  becomeFollower(leader: NodeId | null): void {
    this.update({ role: "follower", leader, votes: [], nextIndex: [], matchIndex: [] });
    this.resetTimer();
  }

  becomeCandidate(): void {
    this.save({ currentTerm: this.state.disk.currentTerm + 1, votedFor: this.self });
    this.update({ role: "candidate", leader: null, votes: [this.self] });
    this.resetTimer();
    const lastLogIndex = this.lastIndex();
    for (const to of this.peers())
      this.send(to, { kind: "RequestVote", lastLogIndex, lastLogTerm: this.termAt(lastLogIndex)! });
  }

  onRequestVote(from: NodeId, index: number, term: number): void {
    const ownTerm = this.termAt(this.lastIndex())!;
    const isUpToDate = term > ownTerm || (term === ownTerm && index >= this.lastIndex());
    if (!isUpToDate || (this.state.disk.votedFor ?? from) !== from) return;
    this.save({ votedFor: from });
    this.resetTimer();
    this.send(from, { kind: "Vote" });
  }

  onVote(from: NodeId): void {
    const { role, votes } = this.state;
    if (role !== "candidate" || votes.includes(from)) return;
    if (votes.length + 1 < majoritySize(this.options.servers))
      return this.update({ votes: [...votes, from] });
    const all = nodes(this.options.servers);
    this.update({
      role: "leader",
      nextIndex: all.map(() => this.lastIndex() + 1),
      matchIndex: all.map(() => 0),
    });
    this.replicate();
  }

  onCommand(command: Command): void {
    const { role, disk, machine } = this.state;
    if (role !== "leader") return;
    if (isExecuted(machine, command)) return this.reply(command);
    // A retry of an entry from an earlier term is appended again, because only an entry of this term can commit it.
    // One open entry for each client bounds the log of a leader that is cut off.
    const isOpen = (entry: Entry): boolean =>
      entry.term === disk.currentTerm && entry.client === command.client && !isExecuted(machine, entry);
    if (disk.log.some(isOpen)) return;
    this.save({ log: [...disk.log, { ...command, term: disk.currentTerm }] });
    this.replicate();
  }

  replicate(): void {
    for (const to of this.peers()) this.sendEntries(to);
    this.resetTimer();
  }

  sendEntries(to: NodeId): void {
    const { disk, machine, nextIndex } = this.state;
    const prevLogIndex = nextIndex[to]! - 1;
    const prevLogTerm = this.termAt(prevLogIndex);
    if (prevLogTerm === null) return this.send(to, { kind: "InstallSnapshot", snapshot: disk.snapshot });
    const entries = disk.log.slice(prevLogIndex - disk.snapshot.index);
    this.send(to, { kind: "AppendEntries", prevLogIndex, prevLogTerm, entries, leaderCommit: machine.index });
  }

  onAppendEntries(from: NodeId, { prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries): void {
    this.becomeFollower(from);
    const { snapshot, log } = this.state.disk;
    if (prevLogIndex > snapshot.index && this.termAt(prevLogIndex) !== prevLogTerm) return this.reject(from);
    const firstNew = entries.findIndex(({ term }, offset) => {
      const index = prevLogIndex + 1 + offset;
      return index > snapshot.index && this.termAt(index) !== term;
    });
    if (firstNew >= 0)
      this.save({
        log: [...log.slice(0, prevLogIndex + firstNew - snapshot.index), ...entries.slice(firstNew)],
      });
    const index = prevLogIndex + entries.length;
    this.send(from, { kind: "Appended", success: true, index });
    this.commit(Math.min(leaderCommit, index));
  }

  reject(from: NodeId): void {
    this.send(from, { kind: "Appended", success: false, index: this.state.machine.index });
  }

  onInstallSnapshot(from: NodeId, snapshot: Machine): void {
    this.becomeFollower(from);
    if (this.termAt(snapshot.index) === snapshot.term) this.commit(snapshot.index);
    else if (snapshot.index > this.state.machine.index) {
      this.update({ machine: snapshot });
      this.save({ snapshot, log: [] });
    }
    this.send(from, { kind: "Appended", success: true, index: snapshot.index });
  }

  onAppended(from: NodeId, success: boolean, index: number): void {
    const { role, disk, nextIndex, matchIndex } = this.state;
    if (role !== "leader") return;
    const known = Math.max(matchIndex[from]!, index);
    if (!success) {
      if (known + 1 >= nextIndex[from]!) return;
      this.update({ nextIndex: nextIndex.with(from, known + 1) });
      return this.sendEntries(from);
    }
    this.update({ nextIndex: nextIndex.with(from, known + 1), matchIndex: matchIndex.with(from, known) });
    const stored = this.state.matchIndex.with(this.self, this.lastIndex()).toSorted((a, b) => b - a);
    const onMajority = stored[majoritySize(this.options.servers) - 1]!;
    if (this.termAt(onMajority) === disk.currentTerm) this.commit(onMajority);
  }

  commit(upTo: number): void {
    const { snapshot, log } = this.state.disk;
    while (this.state.machine.index < upTo) {
      const entry = log[this.state.machine.index - snapshot.index]!;
      this.update({ machine: apply(this.state.machine, entry) });
      if (this.state.role === "leader") this.reply(entry);
    }
    const { machine } = this.state;
    if (machine.index - snapshot.index >= this.options.snapshotEvery)
      this.save({ snapshot: machine, log: log.slice(machine.index - snapshot.index) });
  }

  reply({ client, sequence }: Command): void {
    const session = this.state.machine.sessions[client];
    if (session?.sequence === sequence)
      this.effects.push({ kind: "send", to: client, message: { kind: "reply", ...session } });
  }

  lastIndex(): number {
    const { snapshot, log } = this.state.disk;
    return snapshot.index + log.length;
  }

  termAt(index: number): number | null {
    const { snapshot, log } = this.state.disk;
    return index === snapshot.index ? snapshot.term : (log[index - snapshot.index - 1]?.term ?? null);
  }

  peers(): readonly NodeId[] {
    return nodes(this.options.servers).filter((node) => node !== this.self);
  }

  update(changes: Partial<State>): void {
    this.state = { ...this.state, ...changes };
  }

  save(changes: Partial<Disk>): void {
    this.update({ disk: { ...this.state.disk, ...changes } });
    this.effects.push({ kind: "persist", value: this.state.disk });
  }

  /** The one timer paces the leader's heartbeats, and is the election timeout of everybody else. */
  resetTimer(): void {
    const [min, max] = this.state.role === "leader" ? [50, 50] : [150, 300];
    this.effects.push({
      kind: "set-timer",
      timer: "tick",
      after: { min: milliseconds(min), max: milliseconds(max) },
    });
  }

  send(to: NodeId, rpc: Rpc): void {
    this.effects.push({ kind: "send", to, message: { ...rpc, term: this.state.disk.currentTerm } });
  }
}

const isExecuted = ({ sessions }: Machine, { client, sequence }: Command): boolean =>
  sequence <= (sessions[client]?.sequence ?? 0);

function apply(machine: Machine, entry: Entry): Machine {
  const { term, client, sequence, operation } = entry;
  const next = { ...machine, index: machine.index + 1, term };
  if (isExecuted(machine, entry)) return next;
  const old = Object.hasOwn(machine.data, operation.key) ? machine.data[operation.key]! : null;
  const sessions = {
    ...machine.sessions,
    [client]: { sequence, result: operation.kind === "get" ? old : "ok" },
  };
  if (operation.kind === "get") return { ...next, sessions };
  const value = operation.kind === "append" ? (old ?? "") + operation.value : operation.value;
  return { ...next, sessions, data: { ...machine.data, [operation.key]: value } };
}
