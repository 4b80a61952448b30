import {
  specificationOf,
  type AnyCall,
  type AnySpecification,
  type ObjectName,
} from "../engine/history/index.ts";
import type { Random } from "../protocols/core/index.ts";
import type { Servers } from "../tools/protocol-file/servers.ts";

/** Generates the commands that clients send. */
export interface Workload {
  /** The object's name in `paxoslab history`, or null if that command does not know it. */
  readonly object: ObjectName | null;
  /** Translates a call into the specification's operations and results, if the protocol uses different ones. */
  readonly seen?: (call: AnyCall) => AnyCall;
  readonly specification: (calls: readonly AnyCall[]) => AnySpecification;
  /** The next command of a client. */
  next(random: Random): unknown;
  /** The final reads, made after all faults have healed, which reveal whether anything was lost. */
  lastReads(): readonly unknown[];
}

/** The prefixes of account names and keys. */
const namePrefixes = ["Bandra", "Kurla", "Andheri", "Dadar", "Colaba", "Worli"];

/** A long history of one object is slow to check, so each object is replaced by a new one after this many commands. */
const commandsPerObject = 150;

/** A workload of bank accounts. The amounts differ, so that a balance reveals which deposits it includes. */
export function ledgerWorkload(): Workload {
  const names = new ObjectNames(namePrefixes);
  return {
    object: "ledger",
    specification: (calls) => specificationOf("ledger", calls),
    next(random) {
      const { name: account, isNew } = names.next(random);
      const amount = random.integer(1, 1_000_000);
      if (isNew) return { kind: "open", account, amount };
      // Most commands are writes, which could be lost. Every balance is read at the end.
      const kind = random.pick([
        "deposit",
        "deposit",
        "deposit",
        "deposit",
        "withdraw",
        "withdraw",
        "balance",
      ]);
      return kind === "balance" ? { kind, account } : { kind, account, amount };
    },
    lastReads: () => names.all.map((account) => ({ kind: "balance", account })),
  };
}

/** A key-value workload. No value is written twice, so that each get identifies the put that it observed. */
export function keyValueWorkload(): Workload {
  const names = new ObjectNames(namePrefixes);
  /** The value most recently submitted for each key. */
  const latest = new Map<string, string>();
  let puts = 0;
  return {
    object: "key-value",
    specification: () => specificationOf("key-value"),
    next(random) {
      const { name: key, isNew } = names.next(random);
      const kind = isNew ? "put" : random.pick(["put", "get", "get", "cas"]);
      if (kind === "get") return { kind, key };
      const expected = latest.get(key) ?? null;
      const value = String(puts++);
      latest.set(key, value);
      return kind === "put" ? { kind, key, value } : { kind, key, expected, value };
    },
    lastReads: () => names.all.map((key) => ({ kind: "get", key })),
  };
}

/**
 * A workload of puts, appends and gets. Most writes are appends, so that a get reveals any that were lost or repeated. The puts
 * keep the values short.
 */
export function appendWorkload(): Workload {
  const names = new ObjectNames(namePrefixes);
  let writes = 0;
  return {
    object: "key-value",
    specification: () => specificationOf("key-value"),
    next(random) {
      const { name: key } = names.next(random);
      const kind = random.pick(["put", "append", "append", "append", "append", "get", "get", "get"]);
      return kind === "get" ? { kind, key } : { kind, key, value: `${writes++};` };
    },
    lastReads: () => names.all.map((key) => ({ kind: "get", key })),
  };
}

/** Hands out object names, each of which is used for a while and then replaced by a new one. */
class ObjectNames {
  readonly all: string[] = [];
  readonly #prefixes: readonly string[];
  readonly #current: { name: string; uses: number }[];

  constructor(prefixes: readonly string[]) {
    this.#prefixes = prefixes;
    this.#current = prefixes.map(() => ({ name: "", uses: 0 }));
  }

  next(random: Random): { readonly name: string; readonly isNew: boolean } {
    const index = random.integer(0, this.#prefixes.length - 1);
    const current = this.#current[index]!;
    const isNew = current.uses === 0;
    if (isNew) {
      current.name = `${this.#prefixes[index]} ${1 + Math.floor(this.all.length / this.#prefixes.length)}`;
      while (this.all.includes(current.name)) current.name += "'";
      this.all.push(current.name);
    }
    current.uses = (current.uses + 1) % commandsPerObject;
    return { name: current.name, isNew };
  }
}

/** For each specification, the field that can take any value. Unique values reveal which write a result observed. */
const valueFields: Readonly<Record<string, { readonly object?: ObjectName; readonly field: string }>> = {
  register: { object: "register", field: "value" },
  "key-value map": { object: "key-value", field: "value" },
  "FIFO queue": { field: "item" },
  consensus: { field: "value" },
};

type Command = Readonly<Record<string, unknown>>;

/** A workload that repeats the commands of a protocol file's clients, on the same objects but with unique values. */
export function customWorkload({ commands, specification, operationOf, resultOf }: Servers): Workload {
  const { object = null, field = "" } = valueFields[specification.name] ?? {};
  const samples = commands as readonly Command[];
  // Every kind of command is equally likely.
  const kinds = [...Map.groupBy(samples, ({ kind }) => kind).values()];
  let count = 0;
  const withFreshValue = (sample: Command): Command =>
    field in sample ? { ...sample, [field]: freshValue(sample[field], ++count) } : sample;
  const isRead = (command: Command): boolean =>
    specification.isReadOnly?.(operationOf(command), null) === true;
  const queues = new QueueLengths(specification.name === "FIFO queue" ? samples : []);
  return {
    object,
    specification: () => specification,
    seen: (call: AnyCall) => ({
      ...call,
      operation: operationOf(call.operation),
      ...(call.returnedAt !== null && { result: resultOf(call.result) }),
    }),
    next: (random) => withFreshValue(queues.keepMinLength(random.pick(random.pick(kinds)))),
    lastReads() {
      const reads = samples.filter(isRead).map((read) => [JSON.stringify(read), read] as const);
      if (reads.length > 0) return [...new Map(reads).values()];
      return queues.draining() ?? samples.map(withFreshValue);
    },
  };
}

/** The minimum length of a queue. A dequeue from an empty queue would make a long history too expensive to check. */
const minQueueLength = 50;

/** Tracks the length of each queue, as implied by the commands generated so far. */
class QueueLengths {
  readonly #samples: readonly Command[];
  readonly #items = new Map<unknown, number>();

  constructor(samples: readonly Command[]) {
    this.#samples = samples;
  }

  /** Returns the command, or an enqueue instead if a dequeue would make the queue too short. */
  keepMinLength(command: Command): Command {
    const { kind, queue } = command;
    const items = this.#items.get(queue) ?? 0;
    const adding = this.#samples.find((other) => other["kind"] === "enqueue" && other["queue"] === queue);
    const chosen = kind === "dequeue" && items < minQueueLength ? (adding ?? command) : command;
    this.#items.set(queue, items + (chosen["kind"] === "enqueue" ? 1 : -1));
    return chosen;
  }

  /** The dequeues that empty all queues, or null if there are none. */
  draining(): readonly Command[] | null {
    const taking = new Map(
      this.#samples.filter(({ kind }) => kind === "dequeue").map((command) => [command["queue"], command]),
    );
    const all = [...taking].flatMap(([queue, command]) => {
      const items = this.#items.get(queue) ?? 0;
      this.#items.set(queue, items - 1);
      return Array.from({ length: Math.max(0, items) }, () => command);
    });
    return all.length === 0 ? null : all;
  }
}

/** A unique value of the same type as the sample. */
function freshValue(sample: unknown, index: number): unknown {
  return typeof sample === "number" ? index : typeof sample === "string" ? String(index) : sample;
}
