import type { NodeId, Observation, ProtocolTypes } from "../../core/index.ts";

/**
 * One operation by a client on a shared object, with the time of its invocation and, unless it is pending, the time
 * and result of its return.
 */
export type Call<Operation, Result> = ReturnedCall<Operation, Result> | PendingCall<Operation>;

/** The calls made on a concurrent object, listed in any order (Herlihy and Wing, *Linearizability*, section 2.1). */
export type History<Operation, Result> = readonly Call<Operation, Result>[];

/** What is known of a call before it returns. */
interface Invoked<Operation> {
  readonly client: number;
  readonly operation: Operation;
  /** The time of the invocation, in any unit, on a clock that all clients share. */
  readonly invokedAt: number;
}

/** A completed call, which took effect between its invocation and its return. */
export interface ReturnedCall<Operation, Result> extends Invoked<Operation> {
  /** The time of the return. A call that is invoked at exactly this time counts as concurrent. */
  readonly returnedAt: number;
  readonly result: Result;
}

/** A call whose outcome is unknown. It may take effect at any time after its invocation, or never. */
export interface PendingCall<Operation> extends Invoked<Operation> {
  readonly returnedAt: null;
}

/** An event in a log of calls: an invocation or a return. */
export type HistoryEvent<Operation, Result> =
  | {
      readonly kind: "invoke";
      readonly client: number;
      readonly operation: Operation;
      readonly call?: CallId;
    }
  | { readonly kind: "return"; readonly client: number; readonly result: Result; readonly call?: CallId };

/** Identifies a call, for protocols in which a reply may arrive late or twice. */
export type CallId = number | string;

/**
 * Converts a log of events into a history, sorted by invocation. The time of an event is its index in the log.
 *
 * A client has one call outstanding, so if it makes another before the reply, the first remains pending. A return without
 * a matching invocation is ignored.
 */
export function historyFrom<Operation, Result>(
  events: Iterable<HistoryEvent<Operation, Result>>,
): History<Operation, Result> {
  const calls: Call<Operation, Result>[] = [];
  const waiting = new Map<number, { readonly index: number; readonly call: CallId | undefined }>();
  let at = 0;
  for (const event of events) {
    const { client, call } = event;
    const awaited = waiting.get(client);
    if (event.kind === "invoke") {
      waiting.set(client, { index: calls.length, call });
      calls.push({ client, operation: event.operation, invokedAt: at, returnedAt: null });
    } else if (awaited !== undefined && awaited.call === call) {
      waiting.delete(client);
      calls[awaited.index] = { ...calls[awaited.index]!, returnedAt: at, result: event.result };
    }
    at++;
  }
  return calls;
}

/** @throws RangeError if a call has invalid times. */
export function validateHistory(history: History<unknown, unknown>): void {
  for (const [index, { client, invokedAt, returnedAt }] of history.entries()) {
    const isOrdered = returnedAt === null || returnedAt >= invokedAt;
    if (!Number.isFinite(invokedAt) || (returnedAt !== null && !Number.isFinite(returnedAt)) || !isOrdered) {
      throw new RangeError(
        `history[${index}], a call of client ${client}, lasts from ${invokedAt} to ${returnedAt}: ` +
          "invokedAt must be a finite number, and returnedAt either null or a finite number that is not smaller.",
      );
    }
  }
}

/**
 * Maps an observation at a node to the invocation or return of a client's call, or to null. Any number can identify
 * a client, such as its node id. A client has one call outstanding, so a new invocation abandons the previous one.
 * If replies can be late or duplicated, give each call its own `call` id; replies that match no outstanding call are
 * ignored.
 */
export type ClientLens<V extends ProtocolTypes, Operation, Result> = (
  node: NodeId,
  event: Observation<V>,
) => HistoryEvent<Operation, Result> | null;
