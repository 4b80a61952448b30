/** Runs the instances of a class. The pure step makes a new one for each input, and a twin keeps one from its start to its crash. */
import { isRecord } from "../../../text/index.ts";
import { copyOf, formatValue, sameData, typesKey } from "../data/index.ts";
import type { NodeId } from "../nodes.ts";
import type { Context, Effect, Input, ProtocolTypes, Transition } from "../protocol.ts";
import { dataOf, holdsInstance } from "./fields.ts";
import { Helpers } from "./helpers.ts";
import type { Conversion, Fields, Orders } from "./notes.ts";
import { Process, type Surroundings } from "./process.ts";
import { restore } from "./restore.ts";

type V = ProtocolTypes;

export type ProcessClass = (new (around: never) => object) & {
  readonly durable?: readonly unknown[];
  readonly helpers?: readonly { readonly name: string; readonly prototype: object }[];
};

/** A class, with the number of nodes that run it. */
export class Program {
  readonly Class: ProcessClass;
  readonly durable: readonly string[];
  /** @throws RangeError if the number is in doubt. */
  readonly size: () => number;
  readonly helpers: Helpers;
  readonly asyncMethods: readonly string[];
  readonly #initial = new Map<NodeId, Fields>();

  constructor(Class: ProcessClass, size: () => number) {
    this.Class = Class;
    this.durable = (Class.durable ?? []) as readonly string[];
    this.size = size;
    this.helpers = new Helpers(Class.name, Class.helpers);
    this.asyncMethods = prototypesOf(Class).flatMap((prototype) =>
      Object.entries(Object.getOwnPropertyDescriptors(prototype)).flatMap(([name, { value }]) =>
        Object.prototype.toString.call(value) === "[object AsyncFunction]" ? name : [],
      ),
    );
  }

  /**
   * The names of the private fields, which reflection cannot see. No verdict depends on them: they only make the advice in an error
   * more precise, and let a verdict say what a twin could only sample.
   */
  get privateFields(): readonly string[] {
    const source = prototypesOf(this.Class)
      .map(({ constructor }) => String(constructor))
      .join();
    const names = new Set(source.match(/(?<=\.)#[\w$]+/g));
    return [...names].filter((name) => !source.replaceAll(`.${name}(`, "").includes(`${name}(`));
  }

  /** The fields of a new instance, which must not be changed. */
  initialFields(self: NodeId): Fields {
    if (!this.#initial.has(self)) {
      const instance = new Instance(this, beforeStart(self));
      this.#initial.set(self, instance.fields);
      // This registers the classes of its helper objects.
      instance.data();
    }
    return this.#initial.get(self)!;
  }

  initial(self: NodeId): Fields {
    return new Instance(this, beforeStart(self)).data();
  }

  step(state: Fields, input: Input<V>, context: Context, orders?: Orders): Transition<V> {
    const instance = this.instanceFor(state, input, context, orders);
    const effects = instance.handle(input, context);
    return { state: instance.data(state), effects };
  }

  /** A new instance in this state, which is about to handle this input. */
  instanceFor(state: Fields, input: Input<V>, context: Context, orders?: Orders): Instance {
    const isStart = input.kind === "start";
    // Only at a start is the constructor part of the step, with its effects and its reading of the clock.
    const instance = new Instance(this, isStart ? context : beforeStart(context.self), orders);
    if (isStart) {
      // A wrapper may start a node in a state of its own.
      const initial = this.initial(context.self);
      const isGiven = ([name, value]: [string, unknown]): boolean =>
        name === typesKey || !(sameData(value, initial[name]) || holdsInstance(initial[name]));
      restore(instance.fields, Object.fromEntries(Object.entries(state).filter(isGiven)), instance);
      restore(instance.fields, (input.persisted ?? {}) as Fields, instance);
    } else {
      instance.effects.length = 0;
      // The state may name a helper class that only the initial fields have registered.
      this.initialFields(context.self);
      restore(instance.fields, state, instance);
    }
    return instance;
  }
}

/** The prototypes of a class and of its base classes, up to {@link Process}. */
function prototypesOf({ prototype }: { readonly prototype: object }): readonly object[] {
  const base = Object.getPrototypeOf(prototype) as object;
  return base === Process.prototype ? [prototype] : [prototype, ...prototypesOf({ prototype: base })];
}

const asyncError = (Class: ProcessClass, method: string): TypeError =>
  new TypeError(`${Class.name}.${method} must not be async, because a step cannot wait.`);

const beforeStart = (self: NodeId): Context => ({ self, now: 0, choose: (options) => options[0]! });

export class Instance implements Surroundings, Conversion {
  readonly fields: Fields;
  context: Context;
  /** The effects that no step has returned yet. */
  effects: Effect<V>[] = [];
  readonly orders: Orders | undefined;
  readonly #program: Program;

  constructor(program: Program, context: Context, orders?: Orders) {
    this.#program = program;
    this.orders = orders;
    this.context = context;
    this.fields = new program.Class(this as never) as Fields;
    // The rest of an async method would run when the step is over, and no host waits for that.
    for (const name of program.asyncMethods) {
      const value = (): never => {
        throw asyncError(program.Class, name);
      };
      Object.defineProperty(this.fields, name, { value, configurable: true });
    }
  }

  get n(): number {
    return this.#program.size();
  }

  get node(): object {
    return this.fields;
  }

  get helpers(): Helpers {
    return this.#program.helpers;
  }

  data(before?: Fields): Fields {
    return dataOf(this.fields, this.#program.initialFields(this.context.self), this, before);
  }

  save(node: object): void {
    const { Class, durable } = this.#program;
    if (durable.length === 0)
      throw new TypeError(
        `${Class.name} calls save(), so it must list the fields to save, as in: static durable = ["votedFor"] as const`,
      );
    // A constructor that saves has no instance to compare with yet.
    const first = node === this.fields ? this.#program.initialFields(this.context.self) : (node as Fields);
    const [fields, initial]: [Fields, Fields] = [{}, {}];
    for (const name of durable) {
      fields[name] = (node as Fields)[name];
      initial[name] = first[name];
    }
    this.effects.push({ kind: "persist", value: dataOf(fields, initial, this) });
  }

  /** Calls the handler for this input, and returns the effects. */
  handle(input: Input<V>, context: Context): readonly Effect<V>[] {
    this.context = context;
    if (input.kind !== "start" || this.fields["onStart"] !== undefined) this.#call(input);
    const { effects } = this;
    this.effects = [];
    return effects;
  }

  #call(input: Input<V>): void {
    const { Class } = this.#program;
    const given =
      input.kind === "message"
        ? input.message
        : input.kind === "request"
          ? input.request
          : { kind: input.kind === "timer" ? input.timer : "start" };
    const kind = isRecord(given) ? given["kind"] : undefined;
    if (typeof kind !== "string")
      throw new TypeError(
        `${Class.name} got the ${input.kind} ${formatValue(given)}, which has no kind to select a handler.`,
      );
    const method = handlerFor(kind);
    const handler = this.fields[method];
    if (typeof handler !== "function")
      throw new TypeError(
        `${Class.name} has no method ${method} for the ${input.kind} ${formatValue(given)}.`,
      );
    const fields: Fields = {};
    let hasNotes = false;
    for (const name in given as Fields) {
      const value = (given as Fields)[name];
      if (name === "kind" || value === undefined) continue;
      fields[name] = copyOf(value);
      hasNotes ||= name === typesKey;
    }
    if (hasNotes) {
      const { [typesKey]: notes, ...stored } = fields;
      delete fields[typesKey];
      restore(fields, { ...stored, [typesKey]: notes }, this);
    }
    const result: unknown = handler.call(
      this.fields,
      fields,
      input.kind === "message" ? input.from : this.context.self,
    );
    if (result instanceof Promise) throw asyncError(Class, method);
  }
}

/** A string that is built anew has to be hashed anew, which would take a tenth of a step. */
const handlers = new Map<string, string>();

function handlerFor(kind: string): string {
  if (!handlers.has(kind)) handlers.set(kind, `on${kind.charAt(0).toUpperCase()}${kind.slice(1)}`);
  return handlers.get(kind)!;
}
