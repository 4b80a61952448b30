import {
  formatValue,
  type ProtocolTypes,
  constraintOf,
  faultsOf,
  namesOf,
  type Model,
} from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import type { SearchTables } from "./search-tables.ts";

/** Statistics of an exhaustive search. */
interface SearchStatistics {
  readonly states: number;
  /** Steps not taken because of `within`. */
  readonly outside: number;
}

/** Finds the parts of the model that no run exercised, and describes each in a sentence. */
export function findCoverageGaps<V extends ProtocolTypes>(
  model: GuardedModel<V>,
  tables: SearchTables<V>,
  searched?: SearchStatistics,
): readonly string[] {
  if (hasNoProperties(model)) {
    return ["Nothing was checked: the model has no `properties`, `invariants`, `eventually` or `sometimes`."];
  }
  if (searched?.states === 1) {
    const why =
      searched.outside > 0
        ? `\`${model.within ? "within" : "constraint"}\` ("${(model.within ?? constraintOf(model))!.name}") excludes every step`
        : "there are no requests, timers or messages";
    return [`No step was ever taken: ${why}.`];
  }
  return [
    ...(model.properties ?? []).flatMap(({ gap }) => gap() ?? []),
    ...unsubmittedRequests(model, tables),
    ...unusedFaults(model, tables),
  ];
}

const hasNoProperties = <V extends ProtocolTypes>(model: GuardedModel<V>): boolean =>
  [model.properties, model.invariants, model.stepInvariants, model.eventually, model.sometimes].every(
    (list) => list === undefined || list.length === 0,
  );

function unsubmittedRequests<V extends ProtocolTypes>(
  model: GuardedModel<V>,
  { budgets }: SearchTables<V>,
): readonly string[] {
  const { requests = [], requestOrder, within } = model;
  const reason =
    requestOrder === "one at a time"
      ? "; the previous request is never answered by a decision"
      : within === undefined
        ? ""
        : `; \`within\` ("${within.name}") excludes it`;
  return budgets.neverSubmitted.map((position) => {
    const { node, request } = requests[position]!;
    return `The request ${formatValue(request)} to node ${node} was never submitted${reason}.`;
  });
}

/** Reports message faults that the model allows but that never happened. Crashes need no such check: they are always possible. */
function unusedFaults<V extends ProtocolTypes>(
  model: GuardedModel<V>,
  { events }: SearchTables<V>,
): readonly string[] {
  const { loss, duplication } = faultsOf(model);
  const isSilent = events.link.every((link) => link < 0);
  return loss + duplication > 0 && isSilent
    ? [
        "No message was ever lost or duplicated, although `network` allows it, because no message is ever sent.",
      ]
    : [];
}

/** The number of values to sample from a long sequence. */
const samples = 800;
/** A field with fewer distinct sizes than this may well be bounded. */
const minDistinctSizes = 12;
/** The number of parts to inspect in each value, so that large states take no longer than small ones. */
const maxParts = 300;
/** The number of items to inspect at the end of an array. */
const maxItems = 16;
const maxKeys = 64;

/**
 * A search that never ends usually has an unbounded counter. This looks for a field that kept growing in node states,
 * monitor states and messages, and then at the number of messages in flight.
 * @param spread a sample of states, spread evenly over the search.
 * @param cache the findings of earlier calls. A list is scanned again once its length has doubled.
 */
export function findUnboundedGrowth<V extends ProtocolTypes>(
  model: Model<V>,
  tables: SearchTables<V>,
  spread: readonly Int32Array[],
  cache: GrowthCache = [],
): string | null {
  const { monitors, locals, nodes } = tables;
  const { states, messages } = reachableValues(tables);
  const rows: readonly (readonly [owner: string, values: readonly unknown[]])[] = [
    ...namesOf(model).map((name, node) => [name, states[node]!] as const),
    ...monitors.statesByProperty.map(
      (values, index) => [`the memory of "${model.properties![index]!.name}"`, values] as const,
    ),
    ["the messages", messages],
  ];
  for (const [row, [owner, values]] of rows.entries()) {
    const { length } = values;
    if (length >= 2 * (cache[row]?.length ?? 0)) cache[row] = { length, grown: growingField(values) };
    const { grown } = cache[row]!;
    if (grown === null) continue;
    const field = grown.path === "" ? `The state of ${owner}` : `\`${grown.path}\` of ${owner}`;
    return (
      `${field} keeps growing: it has reached ${grown.size.toLocaleString("en")}. ` +
      "If it is unbounded, leave it out or bound it with `within`."
    );
  }
  const inFlight = (vector: Int32Array): number =>
    vector.reduce((sum, local, slot) => (slot < nodes ? sum + locals.messages(local) : sum), 0);
  return networkGrowth(spread.map(inFlight));
}

/** The maximum number of local states to sample. */
const maxLocals = 20_000;

/**
 * The node states and messages that occur in real runs, in order of discovery. They are taken from the local states, because the
 * host and event tables also contain unreachable entries that the dead-message analysis has added.
 */
function reachableValues<V extends ProtocolTypes>({
  hosts,
  events,
  locals,
  nodes,
}: SearchTables<V>): {
  readonly states: readonly (readonly V["state"][])[];
  readonly messages: readonly V["message"][];
} {
  const states = Array.from({ length: nodes }, () => new Set<number>());
  const messages = new Set<number>();
  const { size } = locals;
  for (let local = 0; local < size; local += Math.ceil(size / maxLocals)) {
    const whole = locals.whole(local);
    const { node, isUp, state } = hosts.value(whole[0]!);
    if (isUp) states[node]!.add(state);
    for (let at = 1; at < whole.length; at++) messages.add(whole[at]!);
  }
  return {
    states: states.map((ids) => [...ids].map((id) => hosts.states.value(id))),
    messages: [...messages]
      .map((id) => events.value(id))
      .flatMap((event) => (event.kind === "message" ? [event.message] : [])),
  };
}

export type GrowthCache = { readonly length: number; readonly grown: GrowingField | null }[];

/** In a finite model, the number of messages in flight rarely takes this many distinct values. */
const minDistinctCounts = 24;

/** @param inFlight the number of messages in flight in each sampled state, in order of discovery. */
function networkGrowth(inFlight: readonly number[]): string | null {
  const grown = growingField(inFlight);
  if (grown === null || new Set(inFlight).size < minDistinctCounts) return null;
  return (
    `The number of messages in flight keeps growing: it has reached ${grown.size.toLocaleString("en")}. ` +
    'If the protocol retransmits whenever a timer fires, use `network: { kind: "set" }`, which keeps one copy of each message.'
  );
}

interface GrowingField {
  readonly path: string;
  readonly size: number;
}

/**
 * The sizes that one field takes over a sequence, and its nested fields. All items of an array count as one field,
 * `[]`.
 */
interface Field {
  readonly path: string;
  readonly depth: number;
  /** The largest size in each quarter of the sequence. */
  readonly largest: number[];
  readonly sizes: Set<number>;
  readonly inner: Map<string, Field>;
}

/** The outermost field whose largest value rises from each quarter of the sequence to the next. */
function growingField(values: readonly unknown[]): GrowingField | null {
  const stride = Math.max(1, Math.floor(values.length / samples));
  const row = values.filter((_, index) => index % stride === 0 || index === values.length - 1);
  const fields: Field[] = [];
  const fieldAt = (path: string, depth: number): Field => {
    fields.push({ path, depth, largest: [-1, -1, -1, -1], sizes: new Set(), inner: new Map() });
    return fields.at(-1)!;
  };
  const inside = ({ path, depth, inner }: Field, key: string): Field =>
    inner.get(key) ??
    inner.set(key, fieldAt(path === "" || key === "[]" ? path + key : `${path}.${key}`, depth + 1)).get(key)!;
  // The size of a number is its magnitude, and that of a string or array is its length.
  let partsLeft = 0;
  const measure = (data: unknown, field: Field, quarter: number): void => {
    // Fields in the top two levels are always measured, even after large siblings have used up the limit.
    if (partsLeft-- <= 0 && field.depth > 2) return;
    if (typeof data === "number" || typeof data === "string") {
      const size = typeof data === "number" ? Math.abs(data) : data.length;
      field.largest[quarter] = Math.max(field.largest[quarter]!, size);
      field.sizes.add(size);
    } else if (Array.isArray(data)) {
      measure(data.length, inside(field, "length"), quarter);
      for (const item of data.slice(-maxItems)) measure(item, inside(field, "[]"), quarter);
    } else if (typeof data === "object" && data !== null) {
      for (const key of Object.keys(data).slice(-maxKeys))
        measure(data[key as keyof object], inside(field, key), quarter);
    }
  };
  const whole = fieldAt("", 0);
  for (const [index, value] of row.entries()) {
    partsLeft = maxParts;
    measure(value, whole, Math.floor((4 * index) / row.length));
  }
  const [grown] = fields
    .filter(({ sizes, largest }) => sizes.size >= minDistinctSizes && isRising(largest))
    .sort((a, b) => a.path.split(".").length - b.path.split(".").length);
  return grown === undefined ? null : { path: grown.path, size: grown.largest[3]! };
}

const isRising = (largest: readonly number[]): boolean =>
  largest.every((size, index) => index === 0 || size > largest[index - 1]!);
