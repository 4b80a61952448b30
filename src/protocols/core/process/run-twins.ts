import { dataKey, sameData } from "../data/index.ts";
import type { NodeId } from "../nodes.ts";
import type { Context, Effect, Input, ProtocolTypes, Transition, Twins } from "../protocol.ts";
import { keyOf } from "./difference.ts";
import { holdsInstance, type Fields } from "./fields.ts";
import type { Program } from "./program.ts";
import { Twin, type Comparison, type OrderPolicy } from "./twin.ts";

type V = ProtocolTypes;

/**
 * The twins of the nodes in one run. The run consists of the pure steps, but where a twin has sent or saved the same arrays in another
 * order, the twin that gets them gets that order.
 */
export class RunTwins implements Twins {
  readonly #order: OrderPolicy;
  readonly #latest = new WeakMap<Program, Map<NodeId, { readonly twin: Twin; readonly state: unknown }>>();
  /** The twins' versions of messages and disks, by the writer and the pure version. */
  readonly #versions = new Map<string, unknown>();

  constructor(order: OrderPolicy) {
    this.#order = order;
  }

  /** @throws TwinError */
  step(program: Program, state: Fields, input: Input<V>, context: Context): Transition<V> {
    const { self } = context;
    const latest = this.#latest.get(program) ?? this.#latest.set(program, new Map()).get(program)!;
    const last = latest.get(self);
    latest.delete(self);
    const isStart = input.kind === "start";
    const goesOn = !isStart && last !== undefined && sameData(last.state, state);
    // An instance of another class cannot be copied, so the twin would share it with the pure step and change it a second time.
    if (holdsInstance(input) || (!goesOn && !isStart && holdsInstance(state)))
      return program.step(state, input, context);
    const twin = goesOn ? last.twin : new Twin(program, state);
    const ownInput = this.#ownInput(input, self);
    const comparison = twin.compare(state, input, context, { order: this.#order, ownInput, quietly });
    this.#keepVersions(self, comparison, twin);
    latest.set(self, { twin, state: comparison.pure.state });
    return { state: comparison.pure.state, effects: comparison.pure.effects };
  }

  #ownInput(input: Input<V>, self: NodeId): Input<V> {
    if (this.#versions.size === 0) return input;
    const version = (writer: NodeId, data: unknown): unknown =>
      this.#versions.get(`${writer} ${dataKey(data)}`) ?? data;
    if (input.kind === "message") return { ...input, message: version(input.from, input.message) };
    return input.kind === "start" ? { ...input, persisted: version(self, input.persisted) } : input;
  }

  #keepVersions(self: NodeId, { pure, plain, permutation }: Comparison, { savedAsInserted }: Twin): void {
    if (this.#versions.size + savedAsInserted.size === 0 && permutation === null) return;
    const originals = plain.effects.flatMap(payloadOf);
    for (const payload of pure.effects.flatMap(payloadOf)) {
      const original = originals.find((other) =>
        permutation === null ? sameData(other, payload) : keyOf(other, true) === keyOf(payload, true),
      );
      const version = savedAsInserted.get(original) ?? original;
      if (sameData(version, payload)) this.#versions.delete(`${self} ${dataKey(payload)}`);
      else this.#versions.set(`${self} ${dataKey(payload)}`, version);
    }
  }
}

const payloadOf = (effect: Effect<V>): unknown[] =>
  effect.kind === "send" ? [effect.message] : effect.kind === "persist" ? [effect.value] : [];

const printers = ["log", "info", "debug", "warn", "error", "table", "dir", "trace"];
const ignore = (): void => undefined;

/** A handler that prints would otherwise print everything twice. */
function quietly<T>(work: () => T): T {
  const output = Object(Reflect.get(globalThis, "console")) as object;
  const before = printers.map((name): unknown => Reflect.get(output, name));
  for (const name of printers) Reflect.set(output, name, ignore);
  try {
    return work();
  } finally {
    for (const [index, name] of printers.entries()) Reflect.set(output, name, before[index]);
  }
}
