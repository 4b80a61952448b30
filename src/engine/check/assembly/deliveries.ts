/** A message that can be delivered in a local state. Deliveries that could never change anything are not listed. */
import { Local, localOf, maxMessages, rankOf } from "./local-states";
import { Arena, Cells, GrowableArray } from "./memory";
import { hostOf, isAnswer, isChoice, isOutside, isUnchanged, rules, Step, stepOf } from "./tables";

@unmanaged
export class Delivery {
  message: i32;
  rank: i32;
  node: i32;
  /** Null if the receiver is down, and the message is lost. */
  step: Step | null;
  /** The local state after the delivery; -1 until it is first needed. */
  after: i32;
}

const deliverySize: usize = offsetof<Delivery>();

/** The deliveries enabled in the current state, in the order in which the search tries them. */
export const enabled = changetype<GrowableArray<Delivery>>(memory.data(8));
const kept = changetype<Arena>(memory.data(16));
/**
 * Scratch space. Deliveries to listeners are not cached, because listeners have many local states that mostly occur
 * once.
 */
const scratchDeliveries = changetype<GrowableArray<i32>>(memory.data(8));

/** The message whose step is being computed, for error reports; -1 if there is none. */
export let currentMessage = -1;

/** Fills {@link enabled} with the deliveries of a state, sorted by rank, and returns their number. */
export function collect(vector: Cells<i32>, withListeners: bool): i32 {
  const messages = rules.nodes * maxMessages;
  enabled.reserve(messages);
  scratchDeliveries.reserve((messages * i32(deliverySize)) >> 2);
  currentMessage = -1;
  const sorted = enabled.cells;
  let count = 0;
  let free = changetype<usize>(scratchDeliveries.cells);
  for (let node = 0; node < rules.nodes; node++) {
    const local = localOf(vector.get(node));
    let begin = free;
    let end = free;
    if (!rules.hasListeners || !rules.isListener.get(node)) {
      if (local.deliveries === 0) open(local, free);
      begin = local.deliveries;
      end = local.deliveriesEnd;
    } else if (withListeners) end = free = list(local, free);
    for (let at = begin; at < end; at += deliverySize) {
      const delivery = changetype<Delivery>(at);
      let position = count++;
      for (; position > 0 && sorted.get(position - 1).rank > delivery.rank; position--)
        sorted.set(position, sorted.get(position - 1));
      sorted.set(position, delivery);
    }
  }
  return count;
}

function open(local: Local, scratch: usize): void {
  const size = list(local, scratch) - scratch;
  local.deliveries = kept.allocatePermanent(size);
  local.deliveriesEnd = local.deliveries + size;
  memory.copy(local.deliveries, scratch, size);
}

/** Writes the deliveries of a local state from `begin` on, and returns the end address. */
function list(local: Local, begin: usize): usize {
  const host = hostOf(local.host);
  if (!host.isUp && rules.skipsNoOps) return begin;
  const skipsIdle = rules.skipsNoOps && !rules.mayLose && !rules.isListener.get(host.node);
  let end = begin;
  for (let index = 0; index < local.length; index++) {
    if (isBlocked(local, index)) continue;
    currentMessage = local.message(index);
    const step: Step | null = host.isUp ? stepOf(local.host, currentMessage) : null;
    if (skipsIdle && step !== null && isNoOp(step) && step.crashVariant === null && step.sometimesBits === 0)
      continue;
    const delivery = changetype<Delivery>(end);
    delivery.message = currentMessage;
    delivery.rank = rankOf(currentMessage);
    delivery.node = host.node;
    delivery.step = step;
    delivery.after = -1;
    end += deliverySize;
  }
  currentMessage = -1;
  return end;
}

/**
 * Counts a listener's deliveries without listing them. The counts are stored in its two address fields: `deliveries` becomes 1
 * plus the number of deliveries that stay within the bounds, and `deliveriesEnd` the number that leave them.
 */
export function countFor(listener: Local): void {
  if (listener.deliveries !== 0) return;
  let within = 0;
  let outside = 0;
  for (let index = 0; index < listener.length; index++) {
    if (isBlocked(listener, index)) continue;
    const step = stepOf(listener.host, listener.message(index));
    // No-op deliveries do not count as generated states.
    if (rules.skipsNoOps && isNoOp(step)) continue;
    if (step.flags & isOutside) outside++;
    else within++;
  }
  listener.deliveries = 1 + within;
  listener.deliveriesEnd = outside;
}

/** Whether a message is a duplicate of the previous one or is queued behind it on a FIFO link. */
function isBlocked(local: Local, index: i32): bool {
  return index > 0 && rankOf(local.message(index - 1)) === rankOf(local.message(index));
}

/** Whether the completed step is a no-op in every monitor state and with every budget. */
function isNoOp(step: Step): bool {
  return (step.flags & (isUnchanged | isAnswer | isChoice)) === isUnchanged && step.label === 0;
}
