import { isRecord } from "../../../text/index.ts";
import { classOf, copyOf, fieldOf, formatValue, isObject } from "../data/index.ts";
import type { NodeId } from "../nodes.ts";
import {
  currentContext,
  type Context,
  type Effect,
  type ProtocolTypes,
  type TimerSpan,
} from "../protocol.ts";
import { isSparseArray } from "../sparse-array.ts";
import type { Time } from "../time.ts";
import { dataOf } from "./fields.ts";
import { Helpers } from "./helpers.ts";
import type { FieldsOf, Handlers, Reply, Subclass, TimerOf } from "./types.ts";

/** What an instance can ask of the step that it is taking. */
export interface Surroundings {
  /** Its clock is read only on demand, because the checker qualifies its verdict on a step that reads it. */
  readonly context: Context;
  readonly n: number;
  readonly effects: Effect<ProtocolTypes>[];
  save(node: object): void;
}

/**
 * A node, written as a class. Its fields are its state, and its method `onKind(fields, from)` handles the messages, client
 * requests and timers of that kind. `onStart()`, if there is one, runs at every start. Pass the class to {@link protocolOf}.
 *
 * A field holds plain data, with a `Set`, a `Map` or a helper object wherever you like, and a message holds only plain data.
 * The first type argument is the class itself, from whose handlers the messages get their types. A subclass may add handlers.
 *
 * @example
 * class Counter extends Process<Counter, number> {
 *   static durable = ["count"] as const;
 *   count = 0;
 *   onAdd({ amount }: { amount: number }) {
 *     this.count += amount;
 *     this.save();
 *     this.decide(this.count);
 *   }
 * }
 */
export abstract class Process<P, Decision = unknown> {
  readonly #around: Surroundings;

  /** Only {@link protocolOf} creates instances, so a subclass needs no constructor. */
  constructor(around: never) {
    this.#around = around;
  }

  /** The id of this node. */
  get id(): NodeId {
    return this.#around.context.self;
  }

  /** The number of nodes, not counting the clients that `withClients` adds. */
  get n(): number {
    return this.#around.n;
  }

  /** The time on this node's clock. */
  get now(): Time {
    return this.#around.context.now;
  }

  /** Lets a handler call `choose(this, options)`. */
  get [currentContext](): Context {
    return this.#around.context;
  }

  /** Answers a client's call. A class that has `onCall` needs no handler for the reply. */
  send(
    to: NodeId,
    kind: Reply<P>["kind"],
    fields: { readonly sequence: number; readonly result: unknown },
  ): void;
  /** Sends the message `{ kind, ...fields }`, as its fields are at this moment. */
  send<Kind extends keyof Handlers<Self>, Self = P>(
    this: Subclass<Self>,
    to: NodeId,
    kind: Kind,
    ...[fields]: FieldsOf<Self, Kind>
  ): void;
  send(to: NodeId, kind: unknown, fields?: unknown): void {
    this.#around.effects.push({ kind: "send", to, message: messageOf(kind, fields) });
  }

  /** Sends a message to every node, including this one. */
  broadcast<Kind extends keyof Handlers<Self>, Self = P>(
    this: Subclass<Self>,
    kind: Kind,
    ...fields: FieldsOf<Self, Kind>
  ): void;
  broadcast(kind: never, ...fields: [never]): void {
    // Unless a subclass has to see each message, the receivers share one copy.
    const shared = this.send === Process.prototype.send ? messageOf(kind, fields[0]) : undefined;
    for (let to = 0, { n } = this; to < n; to++)
      if (shared === undefined) this.send(to, kind, ...fields);
      else this.#around.effects.push({ kind: "send", to, message: shared });
  }

  /** Announces a result, such as a chosen value. */
  decide(decision: Decision): void {
    this.#around.effects.push({ kind: "decide", decision: copyOf(decision) });
  }

  /** Writes the fields that the class lists in `static durable` to disk, atomically. A restart resets all others. */
  save(): void {
    this.#around.save(this);
  }

  /** Starts or restarts a timer, whose expiry calls the handler of this kind. */
  setTimer<Self = P>(this: Subclass<Self>, kind: TimerOf<Self>, after: TimerSpan): void;
  setTimer(kind: string, after: TimerSpan): void {
    this.#around.effects.push({ kind: "set-timer", timer: kind, after });
  }

  /** Stops a timer. */
  cancelTimer<Self = P>(this: Subclass<Self>, kind: TimerOf<Self>): void;
  cancelTimer(kind: string): void {
    this.#around.effects.push({ kind: "cancel-timer", timer: kind });
  }
}

/** @throws TypeError if the handler would not receive these fields. */
function messageOf(kind: unknown, fields: unknown): object {
  const message = copyOf({ kind, ...(fields?.constructor === Object ? fields : recordOf(kind, fields)) });
  if (message.kind === kind)
    return hasInfinity(message, 0) ? dataOf(message, {}, { helpers: new Helpers("a message") }) : message;
  throw new TypeError(
    `The message ${formatValue(kind)} cannot be sent with a field called \`kind\`, which selects the handler. ` +
      `Put ${formatValue(fields)} into a field of its own, such as { payload }.`,
  );
}

/** Plain data has only finite numbers, so such a message is stored like a state. */
function hasInfinity(data: unknown, depth: number): boolean {
  if (!isObject(data)) return typeof data === "number" && !Number.isFinite(data);
  if (depth > maxSearchDepth || isSparseArray(data)) return false;
  for (const key in data) if (hasInfinity(fieldOf(data, key), depth + 1)) return true;
  return false;
}

/** Deep enough for any message that was written by hand, and no trap for one that contains itself. */
const maxSearchDepth = 8;

/** An instance of a class can be sent if its own fields are all the data that it has. */
function recordOf(kind: unknown, fields: unknown): object {
  const type = isObject(fields) ? classOf(fields) : null;
  if (fields === undefined || (isRecord(fields) && (type === null || hasOnlyOwnData(fields))))
    return { ...fields };
  throw new TypeError(
    `The message ${formatValue(kind)} cannot be sent with ${type === null ? formatValue(fields) : `a ${type}`} as its fields. ` +
      "Send an object of plain data, such as { value }.",
  );
}

const hasOnlyOwnData = (instance: object): boolean =>
  Object.prototype.toString.call(instance) === "[object Object]" &&
  Object.values(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(instance))).every(
    (member) => "value" in member,
  );
