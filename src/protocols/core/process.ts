/** A protocol as a class with one handler for each kind of message. Each step runs on a new instance, so `step` stays pure. */
import { isRecord } from "../../text/index.ts";
import { compareData, copyOf, formatValue, sameData } from "./data/index.ts";
import type { NodeId } from "./nodes.ts";
import type { FieldsOf, Handlers, ProcessTypes, StateOf, TimerOf } from "./process-types.ts";
import type { Context, Effect, Input, Protocol, ProtocolTypes, TimerSpan } from "./protocol.ts";
import type { Time } from "./time.ts";

type Fields = Record<string, unknown>;

/** What one step gives an instance. */
interface Surroundings {
  /** Its clock is read only on demand, because the checker qualifies its verdict on a step that reads it. */
  readonly context: Context;
  readonly n: number;
  readonly effects: Effect<ProtocolTypes>[];
  readonly save: () => void;
}

/**
 * A node, written as a class. Its fields are its state, and its method `onKind(fields, from)` handles the messages, client
 * requests and timers of that kind. `onStart()`, if there is one, runs at every start. Pass the class to {@link protocolOf}.
 *
 * A field holds plain data, or a `Set` or `Map` of plain data, whose entries are sorted between steps.
 * The first type argument is the class itself, from whose handlers the messages get their types.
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

  /** The number of nodes. */
  get n(): number {
    return this.#around.n;
  }

  /** The time on this node's clock. */
  get now(): Time {
    return this.#around.context.now;
  }

  /** Sends the message `{ kind, ...fields }`, as its fields are at this moment. */
  send<Kind extends keyof Handlers<P>>(to: NodeId, kind: Kind, ...[fields]: FieldsOf<P, Kind>): void {
    this.#around.effects.push({ kind: "send", to, message: { kind, ...(copyOf(fields) as Fields) } });
  }

  /** Sends a message to every node, including this one. */
  broadcast<Kind extends keyof Handlers<P>>(kind: Kind, ...fields: FieldsOf<P, Kind>): void {
    for (let to = 0; to < this.n; to++) this.send(to, kind, ...fields);
  }

  /** Announces a result, such as a chosen value or a reply to a client. */
  decide(decision: Decision): void {
    this.#around.effects.push({ kind: "decide", decision: copyOf(decision) });
  }

  /** Writes the fields that the class lists in `static durable` to disk, atomically. A restart resets all others. */
  save(): void {
    this.#around.save();
  }

  /** Starts or restarts a timer, whose expiry calls the handler of this kind. */
  setTimer(kind: TimerOf<P>, after: TimerSpan): void {
    this.#around.effects.push({ kind: "set-timer", timer: kind, after });
  }

  /** Stops a timer. */
  cancelTimer(kind: TimerOf<P>): void {
    this.#around.effects.push({ kind: "cancel-timer", timer: kind });
  }
}

/**
 * The protocol in which each of `n` nodes runs this class.
 *
 * @throws TypeError if the class has state that a step could not store, or `durable` names no field of it.
 * @example
 * class Echo extends Process<Echo, string> {
 *   onShout({ text }: { text: string }) {
 *     this.broadcast("hear", { text });
 *   }
 *   onHear({ text }: { text: string }) {
 *     this.decide(text);
 *   }
 * }
 * const protocol = protocolOf(Echo, 3);
 */
export function protocolOf<P extends object>(
  Class: (new (around: never) => P) & { readonly durable?: readonly (keyof StateOf<NoInfer<P>>)[] },
  n: number,
): Protocol<ProcessTypes<P>> {
  if (!(Class?.prototype instanceof Process))
    throw new TypeError("protocolOf needs a class that extends Process.");
  if (!Number.isInteger(n) || n < 1)
    throw new RangeError(`protocolOf needs the number of nodes, but got ${formatValue(n)}.`);
  const { name } = Class;
  const durable = (Class.durable ?? []) as readonly string[];
  function create(context: Context, effects: Effect<ProtocolTypes>[]): Fields {
    const save = (): void => {
      if (durable.length === 0)
        throw new TypeError(
          `${name} calls save(), so it must list the fields to save, as in: static durable = ["votedFor"] as const`,
        );
      const value: Fields = {};
      for (const field of durable) value[field] = copyOf(stored(node[field]));
      effects.push({ kind: "persist", value });
    };
    const node = new Class({ context, n, effects, save } satisfies Surroundings as never) as Fields;
    return node;
  }
  requireStorable(name, String(Class), create({ self: 0, now: 0 }, []), durable);
  const protocol: Protocol<ProtocolTypes> = {
    name,
    initial: (self) => stateOf(create({ self, now: 0 }, [])),
    step(state, input, context) {
      const effects: Effect<ProtocolTypes>[] = [];
      const node = create(context, effects);
      restore(node, state as Fields);
      if (input.kind === "start") restore(node, (input.persisted ?? {}) as Fields);
      handle(name, node, input, context.self);
      return { state: stateOf(node, state as Fields), effects };
    },
  };
  return protocol as unknown as Protocol<ProcessTypes<P>>;
}

/** Whatever is not a public field with data in it would be reset in every step, without any error. */
function requireStorable(name: string, source: string, node: Fields, durable: readonly string[]): void {
  const hidden = /\bthis\.(#\w+)\b(?!\()/.exec(source)?.[1];
  if (hidden !== undefined)
    throw new TypeError(`${name} has the private field ${hidden}, which a step cannot store. Remove the #.`);
  const method = Object.keys(node).find((field) => typeof node[field] === "function");
  if (method !== undefined)
    throw new TypeError(`The field ${method} of ${name} is a function. Write it as a method.`);
  const unknown = durable.find((field) => !Object.hasOwn(node, field));
  if (unknown !== undefined)
    throw new TypeError(
      `${name}.durable lists ${formatValue(unknown)}, but there is no such field with an initial value.`,
    );
}

/** `compareData` orders numbers as text, which would put 10 before 9. */
function compareEntries(a: unknown, b: unknown): number {
  const [first, second] = [a, b].map((entry): unknown => (Array.isArray(entry) ? entry[0] : entry));
  const isNumber = (key: unknown): key is number => typeof key === "number";
  const byNumber =
    isNumber(first) && isNumber(second) ? first - second : Number(isNumber(second)) - Number(isNumber(first));
  return byNumber || compareData(a, b);
}

/** The checker needs plain data, in which equal states look alike. */
const stored = (field: unknown): unknown =>
  field instanceof Set || field instanceof Map ? [...field].sort(compareEntries) : field;

/** Shares whatever has not changed, because the player and the monitors recognise an ignored input by the identity of the state. */
function stateOf(node: Fields, before: Fields = {}): Fields {
  let state = before;
  for (const name in node) {
    const data = stored(node[name]);
    if (sameData(data, before[name])) continue;
    if (state === before) state = { ...before };
    state[name] = copyOf(data);
  }
  return state;
}

/** The initial value of a field tells which arrays stand for a `Set` or a `Map`. */
function restore(node: Fields, state: Fields): void {
  for (const name in state) {
    const [initial, data] = [node[name], copyOf(state[name])];
    if (initial instanceof Map) node[name] = new Map(data as [unknown, unknown][]);
    else node[name] = initial instanceof Set ? new Set(data as unknown[]) : data;
  }
}

function handle(name: string, node: Fields, input: Input<ProtocolTypes>, self: NodeId): void {
  if (input.kind === "start" && node["onStart"] === undefined) return;
  const given =
    input.kind === "message"
      ? input.message
      : input.kind === "request"
        ? input.request
        : { kind: input.kind === "timer" ? input.timer : "start" };
  const { kind, ...fields } = isRecord(given) ? copyOf(given) : { kind: undefined };
  if (typeof kind !== "string")
    throw new TypeError(
      `${name} got the ${input.kind} ${formatValue(given)}, which has no kind to select a handler.`,
    );
  const method = `on${kind.charAt(0).toUpperCase()}${kind.slice(1)}`;
  const handler = node[method];
  if (typeof handler !== "function")
    throw new TypeError(`${name} has no method ${method} for the ${input.kind} ${formatValue(given)}.`);
  const result: unknown = handler.call(node, fields, input.kind === "message" ? input.from : self);
  if (result instanceof Promise)
    throw new TypeError(`${name}.${method} must not be async, because a step cannot wait.`);
}
