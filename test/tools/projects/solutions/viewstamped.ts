// A model-made solution of the replicated store, written from the task text alone: Viewstamped Replication with disks.
// The primary of view v is server v mod n. It appends writes in batches, one batch at a time, and answers a read without
// the log once a quorum has confirmed its view. A view ends when a majority suspects its primary.
import {
  majoritySize,
  milliseconds,
  unchanged,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type Transition,
} from "paxoslab/core";

type Operation =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put" | "append"; readonly key: string; readonly value: string };

interface Call {
  readonly client: NodeId;
  readonly sequence: number;
  readonly operation: Operation;
}

interface Write extends Call {
  readonly operation: Extract<Operation, { value: string }>;
}

/** The store after the first `op` entries. Every write returns "ok", so a session is just a sequence number. */
interface Store {
  readonly op: number;
  readonly data: Readonly<Record<string, string>>;
  readonly sessions: Readonly<Record<NodeId, number>>;
}

interface Log {
  readonly snapshot: Store;
  readonly entries: readonly Write[];
}

interface Disk {
  readonly view: number;
  /** The view whose primary supplied the log. A view change is in progress while this is below `view`. */
  readonly logView: number;
  readonly log: Log;
}

interface Primary {
  /** The end of the log that the view started with. */
  readonly inherited: number;
  /** The latest round that confirms the view for reads. */
  readonly round: number;
  /** What each server has acknowledged in this view. */
  readonly acks: readonly { readonly op: number; readonly round: number }[];
  /** At most one call per client, with the first round that starts after its arrival. */
  readonly waiting: readonly (Call & { readonly round: number })[];
}

interface State {
  readonly disk: Disk;
  readonly store: Store;
  readonly suspecting: readonly NodeId[];
  /** The do-view-change messages that the primary of a new view has collected. */
  readonly reports: Readonly<Record<NodeId, Disk>>;
  readonly primary: Primary | null;
}

interface Heartbeat {
  readonly view: number;
  readonly commit: number;
  readonly round: number;
}

type ViewMessage =
  | { readonly kind: "suspect" | "start-view-change"; readonly view: number }
  | ({ readonly kind: "do-view-change" } & Disk)
  | ({ readonly kind: "new-state"; readonly log: Log } & Heartbeat)
  | ({ readonly kind: "prepare"; readonly after: number; readonly entries: readonly Write[] } & Heartbeat)
  | { readonly kind: "prepare-ok"; readonly view: number; readonly op: number; readonly round: number };

type Message =
  | ViewMessage
  | { readonly kind: "call"; readonly sequence: number; readonly operation: Operation }
  | { readonly kind: "reply"; readonly sequence: number; readonly result: string | null }
  | { readonly kind: "forward"; readonly call: Call };

interface Types {
  readonly state: State;
  readonly persisted: Disk;
  readonly message: Message;
  readonly timer: "tick" | "batch" | "suspect";
  readonly request: never;
  readonly decision: never;
}

type Step = Transition<Types>;

interface Config {
  readonly self: NodeId;
  readonly servers: number;
  readonly snapshotEvery: number;
}

const emptyStore: Store = { op: 0, data: {}, sessions: {} };
const emptyDisk: Disk = { view: 0, logView: -1, log: { snapshot: emptyStore, entries: [] } };
const blank: State = { disk: emptyDisk, store: emptyStore, suspecting: [], reports: {}, primary: null };

const everyone = ({ servers }: Config): NodeId[] => Array.from({ length: servers }, (_, id) => id);
const others = (config: Config): NodeId[] => everyone(config).filter((id) => id !== config.self);
const primaryOf = (view: number, { servers }: Config): NodeId => view % servers;
const lastOp = (log: Log): number => log.snapshot.op + log.entries.length;
const isNormal = (disk: Disk): boolean => disk.logView === disk.view;
const isWrite = (call: Call): call is Write => call.operation.kind !== "get";
const isExecuted = (store: Store, call: Call): boolean => call.sequence <= (store.sessions[call.client] ?? 0);
/** The prefix keeps keys such as "constructor" apart from the properties of every object. */
const slotOf = (key: string): string => `key:${key}`;

const send = (to: NodeId, message: Message): Effect<Types> => ({ kind: "send", to, message });
const reply = ({ client, sequence }: Call, result: string | null): Effect<Types> =>
  send(client, { kind: "reply", sequence, result });

function setTimer(timer: Types["timer"], min: number, max = min): Effect<Types> {
  return { kind: "set-timer", timer, after: { min: milliseconds(min), max: milliseconds(max) } };
}

/** Backs off with each view change that has failed. */
function watchPrimary({ view, logView }: Disk): Effect<Types> {
  const timeout = 200 + 100 * Math.min(view - logView, 3);
  return setTimer("suspect", timeout, timeout + 50);
}

function chain(first: Step, next: (state: State) => Step): Step {
  const { state, effects } = next(first.state);
  return { state, effects: [...first.effects, ...effects] };
}

function execute(store: Store, { client, sequence, operation }: Write): Store {
  const slot = slotOf(operation.key);
  const prefix = operation.kind === "append" ? (store.data[slot] ?? "") : "";
  return {
    op: store.op + 1,
    data: { ...store.data, [slot]: prefix + operation.value },
    sessions: { ...store.sessions, [client]: sequence },
  };
}

/** Executes the log up to `commit`, and takes a snapshot if one is due. */
function commitTo(state: State, commit: number, config: Config): State {
  const { snapshot, entries } = state.disk.log;
  const base = snapshot.op > state.store.op ? snapshot : state.store;
  const due = entries.slice(base.op - snapshot.op, Math.max(commit, base.op) - snapshot.op);
  const store = due.reduce(execute, base);
  if (store.op - snapshot.op < config.snapshotEvery) return { ...state, store };
  const log = { snapshot: store, entries: entries.slice(store.op - snapshot.op) };
  return { ...state, store, disk: { ...state.disk, log } };
}

/** The report to the next primary goes through the network even if this server is that primary. */
function announceViewChange(disk: Disk, config: Config): Effect<Types>[] {
  return [
    send(primaryOf(disk.view, config), { kind: "do-view-change", ...disk }),
    ...others(config).map((id) => send(id, { kind: "start-view-change", view: disk.view })),
  ];
}

function enterView(state: State, view: number, config: Config): Step {
  const disk = { ...state.disk, view };
  return {
    state: { ...blank, disk, store: state.store },
    effects: [...announceViewChange(disk, config), watchPrimary(disk)],
  };
}

function onSuspect(state: State, from: NodeId, config: Config): Step {
  const suspecting = everyone(config).filter((id) => id === from || state.suspecting.includes(id));
  return suspecting.length >= majoritySize(config.servers)
    ? enterView(state, state.disk.view + 1, config)
    : unchanged({ ...state, suspecting });
}

function onDoViewChange(state: State, from: NodeId, report: Disk, config: Config): Step {
  if (isNormal(state.disk)) return unchanged(state);
  const reports = { ...state.reports, [from]: report };
  const received = Object.values(reports);
  if (received.length < majoritySize(config.servers)) return unchanged({ ...state, reports });
  const { log } = received.toSorted((a, b) => b.logView - a.logView || lastOp(b.log) - lastOp(a.log))[0]!;
  const { view } = state.disk;
  return becomePrimary({ ...state, disk: { view, logView: view, log } }, config);
}

function becomePrimary(state: State, config: Config): Step {
  const { log } = state.disk;
  const acks = everyone(config).map(() => ({ op: -1, round: 0 }));
  const primary = { inherited: lastOp(log), round: 0, acks, waiting: [] };
  const next = commitTo({ ...state, suspecting: [], reports: {}, primary }, 0, config);
  return {
    state: next,
    effects: [{ kind: "cancel-timer", timer: "suspect" }, ...replicate(next, primary, config)],
  };
}

/** Sends each backup what it lacks. One that has not joined the view, or is behind the snapshot, gets the whole log. */
function replicate({ disk, store }: State, primary: Primary, config: Config): Effect<Types>[] {
  const { log, view } = disk;
  const heartbeat = { view, commit: store.op, round: primary.round };
  return others(config).map((id) => {
    const after = primary.acks[id]!.op;
    if (after < log.snapshot.op) return send(id, { kind: "new-state", log, ...heartbeat });
    const entries = log.entries.slice(after - log.snapshot.op);
    return send(id, { kind: "prepare", after, entries, ...heartbeat });
  });
}

/**
 * Appends the waiting writes and starts a round for the waiting reads. Writes wait until the whole log is executed, so
 * that the sessions reveal every retry and the log of a primary without a quorum stops growing.
 */
function flush(state: State, old: Primary, config: Config): Step {
  const { log } = state.disk;
  const writes = old.waiting.filter((call): call is Write & typeof call => isWrite(call));
  const batch = state.store.op === lastOp(log) ? writes : [];
  const added = batch.map(({ client, sequence, operation }) => ({ client, sequence, operation }));
  const entries = [...log.entries, ...added];
  const disk = added.length > 0 ? { ...state.disk, log: { ...log, entries } } : state.disk;
  const needsRound = old.waiting.some((call) => !isWrite(call) && call.round > old.round);
  const primary = { ...old, round: needsRound ? old.round + 1 : old.round };
  const next = { ...state, disk, primary };
  return { state: next, effects: replicate(next, primary, config) };
}

function onCall(state: State, call: Call): Step {
  const { primary } = state;
  if (isExecuted(state.store, call)) return { state, effects: isWrite(call) ? [reply(call, "ok")] : [] };
  if (primary === null) return unchanged(state);
  const previous = primary.waiting.find(({ client }) => client === call.client);
  if (previous !== undefined && previous.sequence >= call.sequence) return unchanged(state);
  const rest = primary.waiting.filter((other) => other !== previous);
  const waiting = [...rest, { ...call, round: primary.round + 1 }];
  return { state: { ...state, primary: { ...primary, waiting } }, effects: [setTimer("batch", 2, 5)] };
}

/** The highest number that a majority has reached, given that the primary is ahead of every backup. */
function reachedByQuorum(reached: (backup: NodeId) => number, config: Config): number {
  const descending = others(config)
    .map(reached)
    .toSorted((a, b) => b - a);
  return descending[majoritySize(config.servers) - 2]!;
}

function onPrepareOk(state: State, from: NodeId, ack: Primary["acks"][number], config: Config): Step {
  const { primary } = state;
  if (primary === null) return unchanged(state);
  const known = primary.acks[from]!;
  const latest = { op: Math.max(known.op, ack.op), round: Math.max(known.round, ack.round) };
  const acks = primary.acks.with(from, latest);
  const commit = reachedByQuorum((id) => acks[id]!.op, config);
  const confirmed = reachedByQuorum((id) => acks[id]!.round, config);
  const next = commitTo(state, commit, config);
  const { store } = next;
  const canRead = (round: number): boolean => round <= confirmed && store.op >= primary.inherited;
  const done = primary.waiting.filter((call) =>
    isWrite(call) ? isExecuted(store, call) : canRead(call.round),
  );
  const waiting = primary.waiting.filter((call) => !done.includes(call));
  const replies = done.map((call) =>
    reply(call, isWrite(call) ? "ok" : (store.data[slotOf(call.operation.key)] ?? null)),
  );
  const hasNextBatch = store.op > state.store.op && waiting.length > 0;
  return {
    state: { ...next, primary: { ...primary, acks, waiting } },
    effects: hasNextBatch ? [...replies, setTimer("batch", 2, 5)] : replies,
  };
}

function acknowledge(state: State, { view, commit, round }: Heartbeat, config: Config): Step {
  const next = commitTo({ ...state, suspecting: [] }, commit, config);
  const ack = send(primaryOf(view, config), { kind: "prepare-ok", view, op: lastOp(next.disk.log), round });
  return { state: next, effects: [ack, watchPrimary(next.disk)] };
}

/** Invariant: of two logs from the same view, one is a prefix of the other. */
function onNewState(state: State, message: Extract<Message, { kind: "new-state" }>, config: Config): Step {
  const { view, log } = message;
  const isNews = !isNormal(state.disk) || lastOp(log) > lastOp(state.disk.log);
  return acknowledge(isNews ? { ...state, disk: { view, logView: view, log } } : state, message, config);
}

function onPrepare(state: State, message: Extract<Message, { kind: "prepare" }>, config: Config): Step {
  const { log } = state.disk;
  if (!isNormal(state.disk) || message.after > lastOp(log)) return unchanged(state);
  const added = message.entries.slice(lastOp(log) - message.after);
  const entries = [...log.entries, ...added];
  const disk = added.length > 0 ? { ...state.disk, log: { ...log, entries } } : state.disk;
  return acknowledge({ ...state, disk }, message, config);
}

function onMessageOfView(state: State, from: NodeId, message: ViewMessage, config: Config): Step {
  switch (message.kind) {
    case "start-view-change":
      return unchanged(state);
    case "suspect":
      return onSuspect(state, from, config);
    case "do-view-change":
      return onDoViewChange(state, from, message, config);
    case "new-state":
      return onNewState(state, message, config);
    case "prepare":
      return onPrepare(state, message, config);
    case "prepare-ok":
      return onPrepareOk(state, from, message, config);
  }
}

function onMessage(state: State, from: NodeId, message: Message, config: Config): Step {
  if (message.kind === "reply") return unchanged(state);
  if (message.kind === "forward") return onCall(state, message.call);
  const { view } = state.disk;
  if (message.kind === "call") {
    const call = { client: from, sequence: message.sequence, operation: message.operation };
    if (state.primary !== null || isExecuted(state.store, call)) return onCall(state, call);
    return { state, effects: [send(primaryOf(view, config), { kind: "forward", call })] };
  }
  if (message.view < view) return unchanged(state);
  const joined: Step = message.view > view ? enterView(state, message.view, config) : unchanged(state);
  return chain(joined, (current) => onMessageOfView(current, from, message, config));
}

function onTimer(state: State, timer: Types["timer"], config: Config): Step {
  const { disk, primary } = state;
  if (timer === "suspect") {
    const suspicions = everyone(config).map((id) => send(id, { kind: "suspect", view: disk.view }));
    return { state, effects: [...suspicions, setTimer("suspect", 100)] };
  }
  const rearmed: Step = { state, effects: timer === "tick" ? [setTimer("tick", 50)] : [] };
  if (primary !== null) return chain(rearmed, () => flush(state, primary, config));
  return chain(rearmed, () => ({ state, effects: isNormal(disk) ? [] : announceViewChange(disk, config) }));
}

function onStart(persisted: Disk | null, config: Config): Step {
  const disk = persisted ?? emptyDisk;
  const state = { ...blank, disk, store: disk.log.snapshot };
  const started = { state, effects: [setTimer("tick", 50), watchPrimary(disk)] };
  if (!isNormal(disk)) return chain(started, () => enterView(state, disk.view, config));
  if (primaryOf(disk.view, config) !== config.self) return started;
  // A primary has forgotten its rounds, so it gives up its view: old acknowledgements would confirm new reads.
  return chain(started, () => enterView(state, disk.view + 1, config));
}

function handle(state: State, input: Input<Types>, config: Config): Step {
  switch (input.kind) {
    case "start":
      return onStart(input.persisted, config);
    case "message":
      return onMessage(state, input.from, input.message, config);
    case "timer":
      return onTimer(state, input.timer, config);
    case "request":
      return unchanged(state);
  }
}

export function server({ servers, snapshotEvery }: Omit<Config, "self">): Protocol<Types> {
  return {
    name: `Viewstamped Replication with ${servers} servers`,
    initial: () => blank,
    step(before, input, { self }) {
      const { state, effects } = handle(before, input, { self, servers, snapshotEvery });
      const { disk } = state;
      if (disk === before.disk) return { state, effects };
      return { state, effects: [{ kind: "persist", value: disk }, ...effects] };
    },
  };
}
