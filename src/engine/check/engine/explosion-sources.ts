import { type ProtocolTypes, namesOf, type Model } from "../../../protocols/core/index.ts";
import type { StateSource } from "../report.ts";
import { isRecord } from "../../../text/index.ts";
import { Interner, IntList, PairMap, VectorTable } from "./collections.ts";
import type { Event } from "./hosts.ts";
import type { SearchTables } from "./search-tables.ts";

/** How many sources to report, and the minimum factor by which each must multiply the states. */
const maxSources = 5;
const minFactor = 1.1;

/** Limits on the sample: bytes of node states, and messages in flight. */
const maxBytes = 2 ** 22;
const maxMessages = 500_000;

/** A component to erase from all states. */
interface Component {
  /** See {@link Aspects}. */
  readonly aspects?: readonly string[];
  /** The index of the property whose monitor state to erase. */
  readonly memory?: number;
  /** Messages of this kind. */
  readonly kind?: string;
  readonly messages?: boolean;
  readonly budget?: boolean;
}

/**
 * Finds the sources of state explosion. For each component of a state, it counts how many distinct states remain when
 * that component is erased from all of them.
 * @param sample a prefix of the search's states, in order of discovery.
 */
export function findExplosionSources<V extends ProtocolTypes>(
  model: Model<V>,
  tables: SearchTables<V>,
  sample: readonly Int32Array[],
): readonly StateSource[] {
  const states = limitSample(tables, sample);
  const { events } = tables;
  const aspects = new Aspects(model, tables, states);
  const without = distinctStateCounter(tables, states, aspects);
  const kinds = new Set(events.values.filter(({ kind }) => kind === "message").map(kindOfMessage));
  const unanswered = unansweredKinds(tables, states, aspects);
  const source = (part: string, omitted: Component): StateSource => ({
    part,
    times: states.length / without(omitted),
  });
  const ofKind = (name: string): StateSource => {
    const changed = unanswered.get(name);
    if (changed === undefined) return source(`${name} messages in flight`, { kind: name });
    const part = `${name} messages in flight, and what they change: ${changed.join(", ")}`;
    // A reply that goes to one proposer or another is not a broadcast, so look for one step that has several receivers.
    const isSought = (message: number): boolean =>
      !tables.listeners.isListener[events.node[message]!] && kindOfMessage(events.value(message)) === name;
    const isBroadcast = tables.handlers.sent.some(
      (messages) =>
        new Set(messages.filter((id) => id >= 0 && isSought(id)).map((id) => events.node[id])).size > 1,
    );
    return {
      ...source(part, { kind: name, aspects: changed }),
      ...(isBroadcast && { advice: fewerMessages(name) }),
    };
  };
  return [
    source("all messages in flight", { messages: true }),
    ...[...kinds].map(ofKind),
    source("the remaining requests and faults", { budget: true }),
    ...(model.properties ?? []).map(({ name }, memory) => source(`the memory of "${name}"`, { memory })),
    ...aspects.varied.map((aspect) => source(aspects.name(aspect), { aspects: [aspect] })),
  ]
    .filter(({ times }) => times >= minFactor)
    .sort((a, b) => b.times - a.times)
    .slice(0, maxSources);
}

/** Returns a function that counts how many of these states remain distinct without a component. */
function distinctStateCounter<V extends ProtocolTypes>(
  { nodes, monitorSlot, budgetSlot, events, locals, monitors }: SearchTables<V>,
  states: readonly Int32Array[],
  aspects: Aspects<V>,
): (omitted: Component) => number {
  const texts = new Interner<string>();
  const kindOf = memoised((message) => texts.id(kindOfMessage(events.value(message))));
  const lists = new VectorTable();
  const wholes: Int32Array[] = [];
  const kept = new IntList();
  return ({
    aspects: omitted = [],
    memory = -1,
    kind: name,
    budget = false,
    messages = false,
  }: Component): number => {
    const kind = name === undefined ? -1 : texts.id(name);
    const hostParts = memoised((host) => texts.id(aspects.text(host, omitted)));
    const messageParts = memoised((local) => {
      if (messages) return 0;
      const whole = (wholes[local] ??= locals.whole(local));
      kept.length = 0;
      for (let at = 1; at < whole.length; at++) if (kindOf(whole[at]!) !== kind) kept.push(whole[at]!);
      return lists.id(kept.cells, kept.length);
    });
    const memories = memoised((id) =>
      lists.id(Int32Array.from(monitors.partsOf(id).filter((_, at) => at !== memory))),
    );
    const left = new VectorTable();
    const rest = new Int32Array(2 * nodes + 2);
    for (const vector of states) {
      for (let node = 0; node < nodes; node++) {
        rest[2 * node] = hostParts(locals.host(vector[node]!));
        rest[2 * node + 1] = messageParts(vector[node]!);
      }
      rest[2 * nodes] = memories(vector[monitorSlot]!);
      rest[2 * nodes + 1] = budget ? 0 : vector[budgetSlot]!;
      left.id(rest);
    }
    return left.size;
  };
}

/** The longest prefix of these states that fits the sample's limits. */
function limitSample<V extends ProtocolTypes>(
  { hosts, locals, nodes }: SearchTables<V>,
  states: readonly Int32Array[],
): readonly Int32Array[] {
  const maxHosts = (maxBytes * hosts.size) / hosts.bytes;
  const seen = new Set<number>();
  let messages = 0;
  const end = states.findIndex((vector) => {
    for (const local of vector.subarray(0, nodes)) {
      seen.add(locals.host(local));
      messages += locals.messages(local);
    }
    return seen.size > maxHosts || messages > maxMessages;
  });
  return end < 0 ? states : states.slice(0, end + 1);
}

/**
 * The kinds of message to which no receiver ever replies, each with the aspects of the receiver that it changes. Such a message
 * is either still in flight or recorded in those aspects, so states merge only if both are erased together.
 */
function unansweredKinds<V extends ProtocolTypes>(
  { events, locals, nodes, steps }: SearchTables<V>,
  states: readonly Int32Array[],
  aspects: Aspects<V>,
): ReadonlyMap<string, readonly string[]> {
  const changed = new Map<string, Set<string>>();
  const answered = new Set<string>();
  const reached = new Set<number>();
  for (const vector of states) for (let node = 0; node < nodes; node++) reached.add(vector[node]!);
  const deliveries = new PairMap();
  for (const local of reached) {
    const whole = locals.whole(local);
    const host = whole[0]!;
    for (let at = 1; at < whole.length; at++) {
      const message = whole[at]!;
      if (deliveries.get(host, message) >= 0) continue;
      deliveries.add(host, message, 0);
      const kind = kindOfMessage(events.value(message));
      for (const result of steps.cached(host, message)) {
        if (result.sent.length > 0) answered.add(kind);
        if (answered.has(kind)) continue;
        for (const aspect of aspects.differences(host, result.host))
          changed.set(kind, (changed.get(kind) ?? new Set<string>()).add(aspect));
      }
    }
  }
  return new Map(
    [...changed].flatMap(([kind, changedAspects]) =>
      answered.has(kind) ? [] : [[kind, [...changedAspects]] as const],
    ),
  );
}

const fewerMessages = (kind: string): string =>
  `No node replies to ${kind}, yet every subset of these messages that has been delivered is a separate state of the exact search. ` +
  "If the protocol allows it, send them to one node instead of all, or to a separate node that only receives and is listed in `listeners`.";

/** Splits the sampled hosts into aspects: the disk, the timers, and each top-level field of the protocol state. */
class Aspects<V extends ProtocolTypes> {
  readonly #names: readonly string[];
  readonly #known = new Map<number, ReadonlyMap<string, number>>();
  readonly #ids = new Interner<unknown>();
  /** For each aspect, its values at each node. */
  readonly #values = new Map<string, Map<number, Set<number>>>();

  constructor(model: Model<V>, { hosts, locals, nodes }: SearchTables<V>, states: readonly Int32Array[]) {
    this.#names = namesOf(model);
    for (const vector of states) {
      for (let node = 0; node < nodes; node++) {
        const id = locals.host(vector[node]!);
        if (this.#known.has(id)) continue;
        const { isUp, disk, timers, state } = hosts.view(id);
        const fields: readonly (readonly [string, unknown])[] = isRecord(state)
          ? Object.entries(state).map(([key, value]: [string, unknown]) => [`\`${key}\``, value])
          : [["the state", state]];
        const all = [["", isUp], ["the disk", disk], ["the timers", timers], ...fields] as const;
        const aspects = new Map(all.map(([aspect, value]) => [aspect, this.#ids.id(value)]));
        this.#known.set(id, aspects);
        if (isUp) this.#note(node, aspects);
      }
    }
  }

  #note(node: number, aspects: ReadonlyMap<string, number>): void {
    for (const [aspect, value] of aspects) {
      const nodes = this.#values.get(aspect) ?? new Map<number, Set<number>>();
      this.#values.set(aspect, nodes.set(node, (nodes.get(node) ?? new Set()).add(value)));
    }
  }

  /** The names of the nodes at which an aspect takes more than one value. */
  #varyingNodes(aspect: string): readonly string[] {
    const varyingNodes = [...this.#values.get(aspect)!].filter(([, values]) => values.size > 1);
    return varyingNodes.map(([node]) => this.#names[node]!);
  }

  /** The aspects that take more than one value at some node. */
  get varied(): readonly string[] {
    return [...this.#values.keys()].filter(
      (aspect) => aspect !== "" && this.#varyingNodes(aspect).length > 0,
    );
  }

  name(aspect: string): string {
    const varyingNodes = this.#varyingNodes(aspect);
    return `${aspect} of ${varyingNodes.length <= 3 ? varyingNodes.join(", ") : `${varyingNodes.length} nodes`}`;
  }

  /** The aspects in which two hosts differ; none if one of them is not in the sample. */
  differences(host: number, other: number): readonly string[] {
    const [before, after] = [this.#known.get(host), this.#known.get(other)];
    if (before === undefined || after === undefined) return [];
    return [...after.keys()].filter((aspect) => before.get(aspect) !== after.get(aspect));
  }

  /** A key made of a host's aspects, excluding some of them. */
  text(host: number, without: readonly string[]): string {
    let text = "";
    for (const [aspect, value] of this.#known.get(host)!) {
      if (!without.includes(aspect)) text += `${value};`;
    }
    return text;
  }
}

/** The name by which messages are grouped: the message itself if it is a string, its `kind`, or else its fields or its type. */
function kindOfMessage<V extends ProtocolTypes>(event: Event<V>): string {
  const message: unknown = event.kind === "message" ? event.message : null;
  if (typeof message === "string") return `“${message}”`;
  if (Array.isArray(message)) return "array";
  if (typeof message !== "object" || message === null) return message === null ? "null" : typeof message;
  const { kind } = message as { readonly kind?: unknown };
  return typeof kind === "string" ? `“${kind}”` : `{ ${Object.keys(message).join(", ")} }`;
}

function memoised(work: (id: number) => number): (id: number) => number {
  const known = new Map<number, number>();
  return (id) => known.get(id) ?? known.set(id, work(id)).get(id)!;
}
