/**
 * The specification of a class: plain JavaScript, on one instance per node that lives from its start to its crash. No instance is
 * ever copied, so each run is replayed from the beginning. This file must not import anything from the product.
 */

export interface Setup {
  readonly nodes: number;
  readonly requests: readonly { readonly node: number; readonly request: { kind: string; v: number } }[];
  readonly isFifo: boolean;
  /** The number of crashes, which strike between steps. */
  readonly crashes: number;
}

/** An `index` refers to the requests that are left, or to the messages in flight. */
export type Action = { readonly node: number; readonly choices?: readonly number[] } & (
  | { readonly kind: "request"; readonly index: number; readonly request: { kind: string } }
  | { readonly kind: "deliver"; readonly index: number; readonly message: Message }
  | { readonly kind: "timer"; readonly timer: string }
  | { readonly kind: "crash" | "restart" }
);

interface Message {
  readonly from: number;
  readonly to: number;
  /** The number of messages that its sender had sent before. */
  readonly serial: number;
  readonly kind: string;
  readonly fields: unknown;
}

type Instance = Record<string, unknown>;
type Class = (new () => Instance) & { durable?: readonly string[] };
/** Evaluates the source afresh, with its own constants and static members. */
export type Module = (Process: unknown, choose: unknown) => unknown;

export function compile(source: string): Module {
  // oxlint-disable-next-line no-new-func, typescript/no-implied-eval -- compiles a generated class
  return new Function("Process", "choose", `"use strict";\n${source}\nreturn Node;`) as Module;
}

/** As on a real network, a message has no shared parts, `undefined` fields or -0. Anything that JSON would mangle is kept. */
function overTheWire(data: unknown): unknown {
  if (Array.isArray(data)) return data.map(overTheWire);
  if (data?.constructor !== Object) return data === 0 ? 0 : structuredClone(data);
  const fields = Object.entries(data).filter(([, value]) => value !== undefined);
  return Object.fromEntries(fields.map(([name, value]) => [name, overTheWire(value)]));
}

/** A copy that, unlike a structured clone, keeps the classes of helper objects. */
function onDisk(data: unknown): unknown {
  const copy = structuredClone(data);
  const revive = (part: unknown, original: unknown): void => {
    if (typeof part !== "object" || part === null) return;
    Object.setPrototypeOf(part, Object.getPrototypeOf(original));
    const partsOf = (one: unknown) => (one instanceof Map ? [...one.values()] : Object.values(one as object));
    partsOf(part).forEach((inner, at) => revive(inner, partsOf(original)[at]));
  };
  revive(copy, data);
  return copy;
}

/** Thrown by `choose` when the action has no choice left for it. */
class Fork {
  readonly options: number;
  constructor(options: number) {
    this.options = options;
  }
}

/** The state of all nodes and of the network in one run. */
export class World {
  readonly decisions: unknown[] = [];
  readonly #setup: Setup;
  readonly #Class: Class;
  readonly #instances: (Instance | null)[] = [];
  readonly #disks: Instance[] = [];
  readonly #timers: Set<string>[] = [];
  readonly #inFlight: Message[] = [];
  readonly #senders: number[] = [];
  readonly #requests: Setup["requests"][number][];
  #crashes = 0;
  #running = 0;
  #choices: number[] = [];

  constructor(module: Module, setup: Setup, run: readonly Action[]) {
    this.#setup = setup;
    this.#requests = [...setup.requests];
    this.#Class = module(World.#baseClass(this), (_: unknown, options: readonly unknown[]) => {
      if (this.#choices.length === 0) throw new Fork(options.length);
      return options[this.#choices.shift()!];
    }) as Class;
    for (let node = 0; node < setup.nodes; node++) this.#take({ kind: "restart", node });
    for (const action of run) this.#take(action);
  }

  static #baseClass(world: World) {
    return class {
      readonly id = world.#running;
      readonly n = world.#setup.nodes;
      send(to: number, kind: string, fields: unknown = {}) {
        world.post({ from: this.id, to, kind, fields: overTheWire(fields) });
      }
      broadcast(kind: string, fields: unknown) {
        for (let to = 0; to < this.n; to++) this.send(to, kind, fields);
      }
      decide(decision: unknown) {
        world.decisions.push(structuredClone(decision));
      }
      save() {
        const fields = world.#Class.durable!.map((name) => [name, Reflect.get(this, name)] as const);
        world.#disks[this.id] = onDisk(Object.fromEntries(fields)) as Instance;
      }
      setTimer(kind: string) {
        world.#timers[this.id]!.add(kind);
      }
      cancelTimer(kind: string) {
        world.#timers[this.id]!.delete(kind);
      }
    };
  }

  /** The field `mark` of each node, or null for a node that is down. */
  get marks(): unknown[] {
    return this.#instances.map((instance) => (instance ? instance["mark"] : null));
  }

  *enabled(): Generator<Action> {
    for (const [index, { node, request }] of this.#requests.entries()) {
      if (this.#instances[node]) yield { kind: "request", node, index, request };
    }
    for (const [index, message] of this.#inFlight.entries()) {
      const first = this.#inFlight.find(({ from, to }) => from === message.from && to === message.to);
      if (!this.#setup.isFifo || message === first)
        yield { kind: "deliver", node: message.to, index, message };
    }
    for (const [node, instance] of this.#instances.entries()) {
      for (const timer of this.#timers[node]!) yield { kind: "timer", node, timer };
      if (!instance) yield { kind: "restart", node };
      else if (this.#crashes < this.#setup.crashes) yield { kind: "crash", node };
    }
  }

  post(message: Omit<Message, "serial">): void {
    const serial = this.#senders.filter((node) => node === message.from).length;
    this.#senders.push(message.from);
    this.#inFlight.push({ ...message, serial });
  }

  #take(action: Action): void {
    const { node } = action;
    this.#running = node;
    this.#choices = [...(action.choices ?? [])];
    switch (action.kind) {
      case "request": {
        const { kind, ...fields } = this.#requests.splice(action.index, 1)[0]!.request;
        return this.#handle(kind, fields, node);
      }
      case "deliver": {
        const { kind, fields, from } = this.#inFlight.splice(action.index, 1)[0]!;
        return this.#handle(kind, structuredClone(fields), from);
      }
      case "timer":
        this.#timers[node]!.delete(action.timer);
        return this.#handle(action.timer, {}, node);
      case "crash":
        this.#crashes++;
        this.#instances[node] = null;
        return this.#timers[node]!.clear();
      case "restart": {
        const disk = onDisk(this.#disks[node]);
        this.#timers[node] = new Set();
        this.#instances[node] = Object.assign(new this.#Class(), disk);
        if ("onStart" in this.#instances[node]) this.#handle("start");
      }
    }
  }

  /** A node that is down loses its input. */
  #handle(kind: string, ...input: unknown[]): void {
    const instance = this.#instances[this.#running];
    if (!instance) return;
    Reflect.apply(instance[`on${kind[0]!.toUpperCase()}${kind.slice(1)}`] as () => void, instance, input);
  }
}

/** A run, with its world or, if its last step throws, null. */
export interface Visit {
  readonly run: readonly Action[];
  readonly world: World | null;
}

/**
 * Visits every prefix of every run. If the nodes are `isolated`, which means that they share no variables, it visits only one
 * of the runs in which each node has the same inputs in the same order.
 */
export function* explore(module: Module, setup: Setup, isolated: boolean): Generator<Visit> {
  const seen = new Set<string>();
  const stack: (readonly Action[])[] = [[]];
  for (let run = stack.pop(); run; run = stack.pop()) {
    if (isolated && seen.size === seen.add(historiesOf(run)).size) continue;
    let world: World | null = null;
    try {
      world = new World(module, setup, run);
    } catch (error) {
      if (error instanceof Fork) {
        const last = run.at(-1)!;
        for (let choice = 0; choice < error.options; choice++) {
          stack.push([...run.slice(0, -1), { ...last, choices: [...(last.choices ?? []), choice] }]);
        }
        continue;
      }
    }
    yield { run, world };
    for (const action of world?.enabled() ?? []) stack.push([...run, action]);
  }
}

function historiesOf(run: readonly Action[]): string {
  const byNode = run.toSorted((a, b) => a.node - b.node);
  return JSON.stringify(
    byNode.map((action) => ({ ...action, index: undefined })),
    (key, value: unknown) => (key === "fields" ? undefined : value),
  );
}
