import {
  broadcast,
  milliseconds,
  unchanged,
  type Effect,
  type Input,
  type NodeId,
  type StepResult,
} from "../../../protocols/core/index.ts";
import { decide, send, setTimer } from "../../scenarios/effects.ts";
import type {
  ExtentNode,
  Replica,
  Replicas,
  StreamConfiguration,
  StreamLayer,
  StreamRules,
  Writer,
} from "./vocabulary.ts";

type Result = StepResult<ExtentNode, Effect<StreamLayer>>;
type Message = StreamLayer["message"];

const emptyReplica: Replica = { blocks: [], isClosed: false, sealedAt: null };

const syncTimer = setTimer("sync", milliseconds(500));

export function extentStep(
  state: ExtentNode,
  input: Input<StreamLayer>,
  configuration: StreamConfiguration,
  rules: StreamRules,
): Result {
  if (input.kind === "start")
    return {
      state: { ...state, replicas: (input.persisted as Replicas | null) ?? {} },
      effects: [syncTimer],
    };
  if (input.kind === "timer") return onSyncTimer(state, configuration);
  return input.kind === "message" ? onMessage(state, input.from, input.message, rules) : unchanged(state);
}

function onMessage(state: ExtentNode, from: NodeId, message: Message, rules: StreamRules): Result {
  switch (message.kind) {
    case "append":
      return onAppend(state, from, message);
    case "replicate":
      return onReplicate(state, from, message);
    case "stored":
      return onStored(state, from, message, rules);
    case "length?": {
      const replica = state.replicas[message.extent] ?? emptyReplica;
      const closed = persistReplica(state, message.extent, { ...replica, isClosed: true });
      const answer = { kind: "length", extent: message.extent, length: replica.blocks.length } as const;
      return andSend(closed, from, answer);
    }
    case "sealed":
      return onSealed(state, message);
    case "copy?": {
      const { extent, from: offset } = message;
      const { blocks, sealedAt } = state.replicas[extent] ?? emptyReplica;
      if (sealedAt === null || blocks.length <= offset) return { state, effects: [] };
      const copy = send(from, { kind: "copy", extent, from: offset, blocks: blocks.slice(offset) });
      return { state, effects: [copy] };
    }
    case "copy": {
      const replica = state.replicas[message.extent] ?? emptyReplica;
      if (replica.blocks.length !== message.from || replica.sealedAt === null) return { state, effects: [] };
      const blocks = [...replica.blocks, ...message.blocks].slice(0, replica.sealedAt);
      return persistReplica(state, message.extent, { ...replica, blocks });
    }
    default:
      return { state, effects: [] };
  }
}

/** At the primary, appends a block and replicates it. The primary chooses the offset (section 4.3.1) and ignores duplicates. */
function onAppend(
  state: ExtentNode,
  writer: NodeId,
  { extent: { extent, replicas }, block }: Extract<Message, { readonly kind: "append" }>,
): Result {
  const replica = state.replicas[extent] ?? emptyReplica;
  if (replica.isClosed || replica.blocks.some(({ id }) => id === block.id)) return { state, effects: [] };
  const offset = replica.blocks.length;
  const [self, ...secondaries] = replicas;
  const result = persistReplica(state, extent, { ...replica, blocks: [...replica.blocks, block] });
  const pending = { offset, writer, replicas, by: [self!] };
  return {
    state: { ...result.state, pending: { ...state.pending, [extent]: pending } },
    effects: [
      ...result.effects,
      ...broadcast(secondaries, { kind: "replicate" as const, extent, offset, block }),
    ],
  };
}

function onReplicate(
  state: ExtentNode,
  primary: NodeId,
  { extent, offset, block }: Extract<Message, { readonly kind: "replicate" }>,
): Result {
  const replica = state.replicas[extent] ?? emptyReplica;
  if (replica.isClosed || replica.blocks.length !== offset) return { state, effects: [] };
  const stored = persistReplica(state, extent, { ...replica, blocks: [...replica.blocks, block] });
  return andSend(stored, primary, { kind: "stored", extent, offset });
}

function onStored(
  state: ExtentNode,
  from: NodeId,
  { extent, offset }: Extract<Message, { readonly kind: "stored" }>,
  rules: StreamRules,
): Result {
  const pending = state.pending[extent];
  if (pending?.offset !== offset || pending.by.includes(from)) return { state, effects: [] };
  const storedBy = [...pending.by, from];
  const after = { ...state, pending: { ...state.pending, [extent]: { ...pending, by: storedBy } } };
  const wasStored = rules.isStored(pending.by, pending.replicas);
  if (wasStored || !rules.isStored(storedBy, pending.replicas)) return { state: after, effects: [] };
  const { id } = state.replicas[extent]!.blocks[offset]!;
  return andSend({ state: after, effects: [] }, pending.writer, { kind: "appended", extent, offset, id });
}

/** Brings the replica to the sealed length, by truncating it or by copying from a peer (section 4.3.2). */
function onSealed(
  state: ExtentNode,
  { extent: { extent, replicas }, length }: Extract<Message, { readonly kind: "sealed" }>,
): Result {
  const replica = state.replicas[extent] ?? emptyReplica;
  const blocks = replica.blocks.slice(0, length);
  const result = persistReplica(state, extent, { blocks, isClosed: true, sealedAt: length });
  if (blocks.length === length) return result;
  const peer = replicas[state.round % replicas.length]!;
  return andSend(result, peer, { kind: "copy?", extent, from: blocks.length });
}

/** Periodically tells a manager which sealed extents this node holds in full (section 4.1). */
function onSyncTimer(state: ExtentNode, { managers }: StreamConfiguration): Result {
  const extents = Object.entries(state.replicas)
    .filter(([, { blocks, sealedAt }]) => blocks.length === sealedAt)
    .map(([extent]) => Number(extent));
  const to = managers[state.round % managers.length]!;
  const effects = [send(to, { kind: "complete", extents }), syncTimer];
  return { state: { ...state, round: state.round + 1 }, effects };
}

function persistReplica(state: ExtentNode, extent: number, replica: Replica): Result {
  const replicas = { ...state.replicas, [extent]: replica };
  return { state: { ...state, replicas }, effects: [{ kind: "persist", value: replicas }] };
}

const andSend = ({ state, effects }: Result, to: NodeId, message: Message): Result => ({
  state,
  effects: [...effects, send(to, message)],
});

type WriterResult = StepResult<Writer, Effect<StreamLayer>>;

const appendTimeout = milliseconds(50);

/** The writer appends one block at a time. */
export function writerStep(
  state: Writer,
  input: Input<StreamLayer>,
  { managers }: StreamConfiguration,
): WriterResult {
  const { queue, nextId, extent, round } = state;
  if (input.kind === "request") {
    const after = { ...state, queue: [...queue, { id: nextId, text: input.request }], nextId: nextId + 1 };
    return queue.length === 0 ? sendFirst(after) : unchanged(after);
  }
  if (input.kind === "timer") {
    // Some replica is not responding. Ask for a new extent, trying a different manager each time.
    const failed = send(managers[round % managers.length]!, { kind: "failed", extent: extent.extent });
    return { state: { ...state, round: round + 1 }, effects: [failed, setTimer("patience", appendTimeout)] };
  }
  if (input.kind !== "message") return unchanged(state);
  const { message } = input;
  if (message.kind === "appended") return onAppended(state, message);
  // The block in flight may end up in both extents, so readers must deduplicate it by its ID (section 4.2).
  const isNext = message.kind === "next" && message.extent.extent > extent.extent;
  return isNext ? sendFirst({ ...state, extent: message.extent }) : unchanged(state);
}

/**
 * Sends the first queued block straight to the primary. The writer caches its extent, so no manager is
 * involved.
 */
function sendFirst(state: Writer): WriterResult {
  const [block] = state.queue;
  if (block === undefined) return { state, effects: [{ kind: "cancel-timer", timer: "patience" }] };
  const { extent } = state;
  return {
    state,
    effects: [
      send(extent.replicas[0]!, { kind: "append", extent, block }),
      setTimer("patience", appendTimeout),
    ],
  };
}

function onAppended(
  state: Writer,
  { extent, offset, id }: Extract<StreamLayer["message"], { readonly kind: "appended" }>,
): WriterResult {
  const [block, ...queue] = state.queue;
  if (block?.id !== id || extent !== state.extent.extent) return { state, effects: [] };
  const { state: after, effects } = sendFirst({ ...state, queue });
  const decision = { kind: "acknowledged", text: block.text, extent, offset } as const;
  return { state: after, effects: [decide(decision), ...effects] };
}
