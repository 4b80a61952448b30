import { canonicalKey, type Candidate, type Shortcut } from "./specification.ts";

/** An operation of a transaction on the list at one key. */
export interface ListStep {
  readonly key: string;
  readonly appends?: unknown;
  /** The whole list that was read, if the result is known. */
  readonly reads?: readonly unknown[];
}

/** The transaction that appended an element, and the index of that operation within the transaction. */
interface Append {
  readonly by: Candidate;
  readonly stepIndex: number;
}

/** All appends and reads of one key. */
interface List {
  readonly appends: Map<unknown, Append>;
  readonly reads: Read[];
}

interface Read {
  readonly by: Candidate;
  readonly elements: readonly unknown[];
  /** The number of elements at the end that the reading transaction appended itself. */
  readonly own: number;
}

/**
 * Linearizes transactions that append to and read lists without a search, provided that each element is appended once. A
 * read reveals the order in which its elements were appended, and that all others came later, so an order exists if the
 * resulting precedence graph is acyclic. (Kingsbury and Alvaro, *Elle: Inferring Isolation Anomalies from Experimental
 * Observations*, 2020.)
 *
 * A pending transaction has taken effect if one of its elements was read.
 *
 * @param stepsOf - returns null for a transaction that does anything else.
 */
export function orderOfTransactions(stepsOf: (call: Candidate) => readonly ListStep[] | null): Shortcut {
  return (calls) => {
    const lists = listsIn(calls, stepsOf);
    if (typeof lists === "string") return lists;
    const happened = new Set(calls.filter(({ isRequired }) => isRequired));
    for (const { appends, reads } of lists) {
      for (const { elements } of reads) {
        for (const element of elements) {
          const append = appends.get(element);
          if (append === undefined) return "impossible";
          happened.add(append.by);
        }
      }
    }
    const precedence = new Precedence([...happened]);
    return lists.every((list) => addListEdges(list, happened, precedence))
      ? (precedence.order() ?? "impossible")
      : "impossible";
  };
}

function listsIn(
  calls: readonly Candidate[],
  stepsOf: (call: Candidate) => readonly ListStep[] | null,
): readonly List[] | "impossible" | "does not apply" {
  const lists = new Map<string, List>();
  let isImpossible = false;
  for (const call of calls) {
    const steps = stepsOf(call);
    if (steps === null || (call.isRequired && call.observed === null)) return "does not apply";
    const appended = new Map<string, unknown[]>();
    for (const [stepIndex, step] of steps.entries()) {
      const { key } = step;
      if (!lists.has(key)) lists.set(key, { appends: new Map(), reads: [] });
      if (!appended.has(key)) appended.set(key, []);
      const [{ appends, reads }, own] = [lists.get(key)!, appended.get(key)!];
      if ("appends" in step) {
        const element = canonicalKey(step.appends);
        if (appends.has(element)) return "does not apply";
        appends.set(element, { by: call, stepIndex });
        own.push(element);
      }
      if (step.reads === undefined) continue;
      const elements = step.reads.map(canonicalKey);
      const first = elements.length - own.length;
      if (first < 0 || own.some((element, index) => elements[first + index] !== element)) isImpossible = true;
      reads.push({ by: call, elements, own: own.length });
    }
  }
  return isImpossible ? "impossible" : [...lists.values()];
}

/** Adds the precedence edges that follow from one list. Returns false if its reads contradict each other. */
function addListEdges(
  { appends, reads }: List,
  happened: ReadonlySet<Candidate>,
  precedence: Precedence,
): boolean {
  if (reads.length === 0) return true;
  const longest = reads.reduce((one, other) => (other.elements.length > one.elements.length ? other : one));
  const { elements } = longest;
  const known = new Set(elements);
  if (known.size < elements.length) return false;
  const line = elements.map((element) => appends.get(element)!);
  for (let next = 1; next < line.length; next++) {
    const [one, other] = [line[next - 1]!, line[next]!];
    if (one.by === other.by && one.stepIndex > other.stepIndex) return false;
    precedence.add(one.by, other.by);
  }

  /** The transactions that read the whole list or appended its last element. */
  const last = new Set(line.slice(-1).map(({ by }) => by));
  for (const read of reads) {
    const { length } = read.elements;
    if (read.elements.some((element, index) => element !== elements[index])) return false;
    const others = length - read.own;
    if (line.slice(0, others).some(({ by }) => by === read.by)) return false;
    if (others > 0) precedence.add(line[others - 1]!.by, read.by);
    if (length < line.length) precedence.add(read.by, line[length]!.by);
    else last.add(read.by);
  }

  const unread = [...appends].filter(([element, { by }]) => !known.has(element) && happened.has(by));
  const end = line.at(-1);
  if (unread.some(([, { by, stepIndex }]) => by === end?.by && stepIndex < end.stepIndex)) return false;
  return precedence.addAll(last, new Set(unread.map(([, { by }]) => by)));
}

/** The precedence graph of the calls. It starts with the real-time edges, from each return to all later invocations. */
class Precedence {
  readonly #calls: readonly Candidate[];
  readonly #numbers: ReadonlyMap<Candidate, number>;
  /**
   * The successors of each vertex. Besides the calls, there are auxiliary vertices that keep the number of edges linear.
   */
  readonly #later: number[][];

  constructor(calls: readonly Candidate[]) {
    this.#calls = calls;
    this.#numbers = new Map(calls.map((call, number) => [call, number]));
    this.#later = calls.map(() => []);
    this.#addTime();
  }

  /** Adds a vertex for each return, which follows the earlier returns and precedes all later invocations. */
  #addTime(): void {
    const byReturn = this.#calls.toSorted((a, b) => a.until - b.until);
    const byInvocation = this.#calls.toSorted((a, b) => a.from - b.from);
    let returned = 0;
    let moment: number | null = null;
    for (const call of byInvocation) {
      for (; byReturn[returned]!.until < call.from; returned++) {
        const next = this.#moment();
        if (moment !== null) this.#later[moment]!.push(next);
        this.#later[this.#numbers.get(byReturn[returned]!)!]!.push(next);
        moment = next;
      }
      if (moment !== null) this.#later[moment]!.push(this.#numbers.get(call)!);
    }
  }

  #moment(): number {
    return this.#later.push([]) - 1;
  }

  add(one: Candidate, other: Candidate): void {
    if (one !== other) this.#later[this.#numbers.get(one)!]!.push(this.#numbers.get(other)!);
  }

  /** Makes every call in `first` precede every call in `others`. Returns false if two calls are in both sets. */
  addAll(first: ReadonlySet<Candidate>, others: ReadonlySet<Candidate>): boolean {
    const both = [...first].filter((call) => others.has(call));
    if (both.length > 1) return false;
    const between = this.#moment();
    for (const call of first) if (!others.has(call)) this.#later[this.#numbers.get(call)!]!.push(between);
    for (const call of others) {
      this.#later[between]!.push(this.#numbers.get(call)!);
      for (const one of both) this.add(one, call);
    }
    return true;
  }

  /** A topological order of the calls (Kahn's algorithm), or null if the graph has a cycle. */
  order(): readonly Candidate[] | null {
    const missing = new Int32Array(this.#later.length);
    for (const later of this.#later) for (const number of later) missing[number]!++;
    const ready = [...missing.keys()].filter((number) => missing[number] === 0);
    // The list grows during the loop.
    for (const number of ready) {
      for (const next of this.#later[number]!) if (--missing[next]! === 0) ready.push(next);
    }
    if (ready.length < this.#later.length) return null;
    return ready.filter((number) => number < this.#calls.length).map((number) => this.#calls[number]!);
  }
}
