/**
 * Interns local states. A local state is a host (one node's protocol state, disk and timers) together with the messages
 * in flight to it. The messages are sorted by id or, on a FIFO network, by link and then in sending order.
 *
 * A model has far fewer local states than global ones. A global state is therefore a short vector of ids, and each
 * change to a local state is computed only once (Holzmann, "State Compression in SPIN: Recursive Indexing and
 * Compression Training Runs", 1997).
 */
import { allocate, Arena, Cells, GrowableArray, hashOf, List, PairMap, release, zeros } from "./memory";
import { eventOf, hostOf, MessageGroup, rules } from "./tables";

/** The fields of a local state that every expansion reads, kept small so that many fit into the CPU cache. */
@unmanaged
export class Local {
  /**
   * The address of the enabled deliveries (./deliveries.ts); 0 until first needed. A listener stores a count here (see
   * `countFor`).
   */
  deliveries: usize;
  deliveriesEnd: usize;
  host: i32;
  content: Content;

  get length(): i32 {
    return this.content.length;
  }

  message(index: i32): i32 {
    return this.content.whole.get(index + 1);
  }
}

@unmanaged
class Content {
  id: i32;
  /** The number of messages. */
  length: i32;

  /** The host, then the messages. */
  get whole(): Cells<i32> {
    return changetype<Cells<i32>>(changetype<usize>(this) + offsetof<Content>());
  }
}

/** Log2 of the number of local states per page. */
const pageBits = 9;
const pages = changetype<GrowableArray<usize>>(memory.data(8));
const contents = changetype<Arena>(memory.data(16));
const received = changetype<PairMap>(memory.data(16));
const changed = changetype<PairMap>(memory.data(16));
/** The local state under construction: the host, then the messages. */
const draft = changetype<GrowableArray<i32>>(memory.data(8));

let count = 0;
/** The largest number of messages in any local state. */
export let maxMessages = 0;
/** An open-addressing hash table. Each 8-byte slot holds the address of a `Content` and its hash. */
let table: usize = 0;
let mask: u32 = 127;

/** A bit for each pair of host and message, set if the message can still have an effect. Null if all messages are kept. */
let liveBits: Cells<i32> | null = null;
let liveCells = 0;
/** The number of 32-bit words per host in {@link liveBits}. */
let liveWidth = 0;

export function openLocals(): void {
  table = zeros(8 * (mask + 1));
  received.open();
  changed.open();
}

export function removeDeadMessages(bits: Cells<i32>, cells: i32, width: i32): void {
  liveCells = cells;
  liveBits = bits;
  liveWidth = width;
}

export function localCount(): i32 {
  return count;
}

export function localOf(id: i32): Local {
  return changetype<Local>(
    pages.cells.get(id >> pageBits) + (id & ((1 << pageBits) - 1)) * offsetof<Local>(),
  );
}

/** The address of a local state's message count, which is followed by the host and the messages. */
export function localAt(id: i32): usize {
  return changetype<usize>(localOf(id).content) + offsetof<Content>("length");
}

/** Returns the draft buffer. The caller writes the messages from index 1 on and then calls {@link endLocal}. */
export function beginLocal(messages: i32): Cells<i32> {
  draft.reserve(messages + 1);
  return draft.cells;
}

/** Interns the local state made of this host and the messages in the draft, and returns its id. */
export function endLocal(host: i32, messages: i32, keepsDead: bool): i32 {
  const whole = draft.cells;
  const length = keepsDead ? messages : withoutDead(host, messages);
  whole.set(0, host);
  const hash = u32(hashOf(whole, length + 1));
  let slot = table + 8 * (hash & mask);
  for (let index = hash + 1; load<usize>(slot) !== 0; slot = table + 8 * (index++ & mask)) {
    if (load<u32>(slot, 4) === hash && isDraft(load<Content>(slot), length)) return load<Content>(slot).id;
  }
  if (count % (1 << pageBits) === 0) {
    pages.reserve((count >> pageBits) + 1);
    pages.cells.set(count >> pageBits, allocate(offsetof<Local>() << pageBits));
  }
  const content = changetype<Content>(contents.allocatePermanent(offsetof<Content>() + 4 * (length + 1)));
  const local = localOf(count);
  local.deliveries = 0;
  local.host = host;
  local.content = content;
  content.id = count++;
  content.length = length;
  for (let index = 0; index <= length; index++) content.whole.set(index, whole.get(index));
  maxMessages = max(maxMessages, length);
  store<Content>(slot, content);
  store<u32>(slot, hash, 4);
  if (u32(3 * count) > 2 * mask) growTable();
  return content.id;
}

function isDraft(content: Content, length: i32): bool {
  if (content.length !== length) return false;
  for (let index = 0; index <= length; index++)
    if (content.whole.get(index) !== draft.cells.get(index)) return false;
  return true;
}

function growTable(): void {
  const old = table;
  const size = 8 * (mask + 1);
  table = zeros(2 * size);
  mask = 2 * mask + 1;
  for (let slot = old; slot < old + size; slot += 8) {
    if (load<usize>(slot) === 0) continue;
    let index = load<u32>(slot, 4);
    while (load<usize>(table + 8 * (index & mask)) !== 0) index++;
    store<u64>(table + 8 * (index & mask), load<u64>(slot));
  }
  release(old, size);
}

/** Removes dead messages, which can no longer affect their receiver, from the draft. Returns how many remain. */
function withoutDead(host: i32, messages: i32): i32 {
  const bits = liveBits;
  if (bits === null || messages === 0 || rules.isListener.get(hostOf(host).node)) return messages;
  let kept = 0;
  for (let index = 1; index <= messages; index++) {
    const message = draft.cells.get(index);
    const at = host * liveWidth + (message >> 5);
    if (at < liveCells && bits.get(at) & (1 << message)) draft.cells.set(++kept, message);
  }
  return kept;
}

/** The local state with the same messages and a different host. */
export function withHost(id: i32, host: i32): i32 {
  if (localOf(id).host === host) return id;
  const known = changed.get(id, host);
  return known !== -1 ? known : changed.add(id, host, withoutMessage(localOf(id), -1, host));
}

/** The local state with a different host and one copy of `message` removed; -1 removes nothing. */
export function withoutMessage(local: Local, message: i32, host: i32): i32 {
  const whole = beginLocal(local.length);
  let length = 0;
  for (let index = 0; index < local.length; index++) {
    if (length < index || local.message(index) !== message) whole.set(++length, local.message(index));
  }
  return endLocal(host, length, false);
}

/** The local state after these messages have been sent to its node. */
export function receive(id: i32, group: MessageGroup): i32 {
  const known = received.get(id, changetype<i32>(group));
  return known !== -1
    ? known
    : received.add(id, changetype<i32>(group), withAll(localOf(id), group.messages));
}

function withAll(local: Local, sent: List<i32>): i32 {
  let length = local.length;
  const whole = beginLocal(length + sent.length);
  for (let index = 1; index <= length; index++) whole.set(index, local.message(index - 1));
  for (let index = 0; index < sent.length; index++) {
    const message = sent.get(index);
    let position = length;
    while (position > 0 && rankOf(whole.get(position)) > rankOf(message)) position--;
    if (rules.isSet && position > 0 && whole.get(position) === message) continue;
    for (let from = length++; from > position; from--) whole.set(from + 1, whole.get(from));
    whole.set(position + 1, message);
  }
  return endLocal(local.host, length, false);
}

/** The order in which deliveries are tried. Of several messages with the same rank, only the first can be delivered. */
export function rankOf(message: i32): i32 {
  return rules.isFifo ? eventOf(message).link : message;
}
