import {
  type Context,
  type Effect,
  emptyArray,
  endOf,
  type Input,
  itemAt,
  itemsFrom,
  milliseconds,
  needsQuorums,
  type Protocol,
  withItem,
  withoutItem,
} from "../core/index.ts";
import { singleDecree, type SingleDecree } from "../single-decree/index.ts";
import { defaultBatching } from "./batching.ts";
import type {
  Batch,
  BatchingInput,
  Command,
  Configuration,
  LeaderlessLog,
  NodeState,
  Slot,
} from "./vocabulary.ts";

/**
 * A replicated log without a leader. Every node proposes batches of its clients' commands, an instance of single-decree
 * Paxos chooses one batch for each slot, and a batch that loses is proposed again.
 *
 * It needs more messages than Multi-Paxos, and proposers contend for the same slots.
 */
export function leaderlessLog(configuration: Configuration): Protocol<LeaderlessLog> {
  const { quorums, retry, batching = defaultBatching, gapAfter = milliseconds(100) } = configuration;
  const paxos = singleDecree<Batch>(retry === undefined ? { quorums } : { quorums, retry });
  const settings: Settings = { ...configuration, batching, gapAfter, paxos };
  return {
    name: "leaderless log",
    initial: () => empty,
    step: (state, input, context) => step({ state, effects: [] }, input, context, settings),
    needs: () => needsQuorums(quorums),
  };
}

interface Settings extends Omit<Required<Configuration>, "retry"> {
  readonly paxos: Protocol<SingleDecree<Batch>>;
}

const empty: NodeState = {
  instances: emptyArray,
  disk: emptyArray,
  decided: emptyArray,
  next: 0,
  queue: [],
  inFlight: emptyArray,
  wakeAt: null,
  isGapWatched: false,
};

function step(before: Progress, input: Input<LeaderlessLog>, context: Context, settings: Settings): Progress {
  const reacted = react(before, input, context, settings);
  return watchGap(wake(close(apply(reacted, settings), context, settings), context, settings), settings);
}

function react(
  progress: Progress,
  input: Input<LeaderlessLog>,
  context: Context,
  settings: Settings,
): Progress {
  const { state, effects } = progress;
  const { paxos } = settings;
  switch (input.kind) {
    case "start":
      // The acceptors' state was persisted, whereas the queue is lost.
      return itemsFrom(input.persisted ?? emptyArray).reduce(
        (sum, { index, item }) => stepSlot(paxos, sum, index, { kind: "start", persisted: item }, context),
        { state: { ...state, disk: input.persisted ?? emptyArray }, effects },
      );
    case "request": {
      const { client, number } = input.request;
      const queue = [...state.queue, { client, number, askedAt: context.now }];
      return { state: { ...state, queue }, effects };
    }
    case "message":
      return stepSlot(paxos, progress, input.message.slot, input, context);
    case "timer": {
      const { timer } = input;
      if (timer === "wake") return { state: { ...state, wakeAt: null }, effects };
      if (timer === "gap") return fillGaps(progress, context, settings);
      const slot = Number(timer.slice("retry ".length));
      return stepSlot(paxos, progress, slot, { kind: "timer", timer: "retry" }, context);
    }
  }
}

/** Applies the decided slots in order, and requeues this node's commands that lost their slot. */
function apply(before: Progress, settings: Settings): Progress {
  let progress = before;
  for (;;) {
    const batch = itemAt(progress.state.decided, progress.state.next);
    if (batch === null) return progress;
    progress = applyNext(progress, batch, settings);
  }
}

function applyNext({ state, effects }: Progress, batch: Batch, { batching }: Settings): Progress {
  const slot = state.next;
  const next = { ...state, next: slot + 1, decided: withoutItem(state.decided, slot) };
  const applied: Effect<LeaderlessLog> = { kind: "decide", decision: { kind: "applied", slot, batch } };
  const mine = itemAt(state.inFlight, slot);
  if (mine === null) return { state: next, effects: [...effects, applied] };
  // Pass a copy, as a network would, so that a policy cannot compare batches by reference.
  const queue = batching.requeue(state.queue, mine, structuredClone(batch));
  const settled: Effect<LeaderlessLog> = {
    kind: "decide",
    decision: { kind: "settled", slot, mine, chosen: batch },
  };
  const answered = batch.desk === mine.desk ? answers(batch) : [];
  return {
    state: { ...next, queue, inFlight: withoutItem(state.inFlight, slot) },
    effects: [...effects, applied, settled, ...answered],
  };
}

const answers = ({ commands }: Batch): readonly Effect<LeaderlessLog>[] =>
  commands.map((command) => ({ kind: "decide", decision: { kind: "answered", ...command } }));

/** Proposes batches until the policy closes no more. */
function close(before: Progress, context: Context, settings: Settings): Progress {
  let progress = before;
  for (;;) {
    const { state } = progress;
    if (state.queue.length === 0) return progress;
    const inFlight = itemsFrom(state.inFlight).map(({ item }) => item);
    const input: BatchingInput = { ...settings, queue: state.queue, inFlight, now: context.now };
    const commands = settings.batching.nextBatch(input);
    if (commands.length === 0) return progress;
    validateBatch(commands, input);
    const queue = state.queue.filter((waiting) => !commands.some((command) => isSame(command, waiting)));
    const closed = { state: { ...state, queue }, effects: progress.effects };
    progress = propose(closed, freeSlot(state), { desk: context.self, commands }, context, settings);
  }
}

const isSame = (a: Command, b: Command): boolean => a.client === b.client && a.number === b.number;

/** @throws RangeError if the policy has returned an invalid batch. */
function validateBatch(commands: readonly Command[], { queue, inFlight, size, window }: BatchingInput): void {
  if (inFlight.length >= window) {
    throw new RangeError(
      `nextBatch returned a batch although the window is full (${inFlight.length} in flight, window ${window}).`,
    );
  }
  if (commands.length > size) {
    throw new RangeError(`nextBatch returned ${commands.length} commands, but a slot holds at most ${size}.`);
  }
  const unqueued = commands.find((command) => !queue.some((waiting) => isSame(waiting, command)));
  if (unqueued !== undefined) {
    const { client, number } = unqueued;
    throw new RangeError(
      `nextBatch returned command ${number} of client ${client}, which is not in the queue.`,
    );
  }
}

function freeSlot({ next, decided, inFlight }: NodeState): Slot {
  let slot = next;
  while (itemAt(decided, slot) !== null || itemAt(inFlight, slot) !== null) slot++;
  return slot;
}

function propose(
  { state, effects }: Progress,
  slot: Slot,
  batch: Batch,
  context: Context,
  { paxos }: Settings,
): Progress {
  const asked: Progress = {
    state: { ...state, inFlight: withItem(state.inFlight, slot, batch) },
    effects: [...effects, { kind: "decide", decision: { kind: "proposed", slot, batch } }],
  };
  return stepSlot(
    paxos,
    asked,
    slot,
    { kind: "request", request: { kind: "propose", value: batch } },
    context,
  );
}

/** Sets a timer to consult the policy again when the next command's delay expires. */
function wake(progress: Progress, { now }: Context, { delay }: Settings): Progress {
  const { state, effects } = progress;
  const due = state.queue.map(({ askedAt }) => askedAt + delay).filter((time) => time > now);
  const wakeAt = due.length === 0 ? null : Math.min(...due);
  if (wakeAt === null || wakeAt === state.wakeAt) return progress;
  const after = { min: wakeAt - now, max: wakeAt - now };
  return {
    state: { ...state, wakeAt },
    effects: [...effects, { kind: "set-timer", timer: "wake", after }],
  };
}

/**
 * Starts the gap timer if a later slot is decided while slot `next` is not. The missing decision may still be in flight, but it
 * may also never come, in which case the timer makes this node fill the gap.
 */
function watchGap(progress: Progress, { gapAfter }: Settings): Progress {
  const { state, effects } = progress;
  if (state.isGapWatched || endOf(state.decided) <= state.next) return progress;
  const after = { min: gapAfter, max: gapAfter };
  return {
    state: { ...state, isGapWatched: true },
    effects: [...effects, { kind: "set-timer", timer: "gap", after }],
  };
}

/**
 * Proposes an empty batch in each gap. Paxos then chooses either the empty batch or one that was accepted in that slot earlier.
 */
function fillGaps({ state, effects }: Progress, context: Context, settings: Settings): Progress {
  let progress: Progress = { state: { ...state, isGapWatched: false }, effects };
  for (let slot = state.next; slot < endOf(state.decided); slot++) {
    if (itemAt(state.decided, slot) !== null || itemAt(state.inFlight, slot) !== null) continue;
    progress = propose(progress, slot, { desk: context.self, commands: [] }, context, settings);
  }
  return progress;
}

/** A state, with the effects that have accumulated in this step. */
interface Progress {
  readonly state: NodeState;
  readonly effects: readonly Effect<LeaderlessLog>[];
}

/**
 * Runs a step of one slot's Paxos instance, tagging its messages and timers with the slot and merging its stable storage.
 */
function stepSlot(
  paxos: Protocol<SingleDecree<Batch>>,
  { state, effects }: Progress,
  slot: Slot,
  input: Input<SingleDecree<Batch>>,
  context: Context,
): Progress {
  const before = itemAt(state.instances, slot) ?? paxos.initial(context.self);
  const step = paxos.step(before, input, context);
  let { disk, decided } = state;
  const done = step.effects.flatMap((effect): readonly Effect<LeaderlessLog>[] => {
    switch (effect.kind) {
      case "send":
        return [{ ...effect, message: { ...effect.message, slot } }];
      case "persist":
        disk = withItem(disk, slot, effect.value);
        return [{ kind: "persist", value: disk }];
      case "set-timer":
      case "cancel-timer":
        return [{ ...effect, timer: `retry ${slot}` }];
      case "decide":
        decided = slot < state.next ? decided : withItem(decided, slot, effect.decision.value);
        return [];
    }
  });
  const instances = step.state === before ? state.instances : withItem(state.instances, slot, step.state);
  return { state: { ...state, instances, disk, decided }, effects: [...effects, ...done] };
}
