import type { NodeId, ProtocolTypes, Scheduled } from "../../protocols/core/index.ts";
import type { Pending } from "./event-queue.ts";
import { validateAction } from "./setup.ts";
import Line from "yocto-queue";

/** The `order` of scheduled entries: they come before all other events of the same time. */
export const scheduleOrder = -1;

/**
 * Reads a schedule lazily in chronological order, so that a generated schedule of a million requests needs little
 * memory.
 */
export class ScheduleReader<V extends ProtocolTypes> {
  readonly #entries: Iterator<Scheduled<V>>;
  readonly #nodes: number;
  /** Entries that were read ahead. */
  readonly #seen = new Line<Scheduled<V>>();
  #isOver = false;
  #last = 0;
  /** Whether the schedule is an array: reading ahead then has no side effects. */
  readonly #isList: boolean;

  /**
   * @param schedule a validated array in any order, or a chronological iterable whose entries are validated as they are
   *   read.
   */
  constructor(schedule: Iterable<Scheduled<V>>, nodes: number) {
    this.#isList = Array.isArray(schedule);
    const inOrder = Array.isArray(schedule) ? sorted<V>(schedule) : schedule;
    this.#entries = inOrder[Symbol.iterator]();
    this.#nodes = nodes;
  }

  /** Whether every entry has been consumed. */
  get isOver(): boolean {
    return this.#isOver && this.#seen.size === 0;
  }

  /** The next entry; null at the end. */
  next(): Pending<V> | null {
    const entry = this.#seen.dequeue() ?? this.#take();
    if (entry === null) return null;
    const { at, action } = entry;
    validateAction(entry, this.#nodes);
    if (at < this.#last) {
      throw new RangeError(
        `A ${action.kind} at ${at} is scheduled after an entry at ${this.#last}; ` +
          `a schedule that is not an array must be in chronological order.`,
      );
    }
    this.#last = at;
    return asPending(entry, scheduleOrder);
  }

  /**
   * The remaining entries. For a generated schedule it returns at most 100,000, and null unless `mayLookAhead`, because
   * its entries may depend on what happens in the meantime.
   */
  rest(mayLookAhead: boolean): readonly Scheduled<V>[] | null {
    if (!this.#isList && !this.#isOver && !mayLookAhead) return null;
    while (this.#isList || this.#seen.size < 100_000) {
      const entry = this.#take();
      if (entry === null) break;
      this.#seen.enqueue(entry);
    }
    return [...this.#seen];
  }

  #take(): Scheduled<V> | null {
    if (this.#isOver) return null;
    const entry = this.#entries.next();
    this.#isOver = entry.done === true;
    return entry.done === true ? null : entry.value;
  }
}

export function asPending<V extends ProtocolTypes>(
  { at, action, waitsFor }: Scheduled<V>,
  order: number,
): Pending<V> {
  return action.kind === "request"
    ? { at, order, kind: "request", node: action.node, request: action.request, waitsFor }
    : { at, order, kind: "fault", fault: action };
}

function sorted<V extends ProtocolTypes>(schedule: readonly Scheduled<V>[]): readonly Scheduled<V>[] {
  const isInOrder = schedule.every(({ at }, index) => index === 0 || schedule[index - 1]!.at <= at);
  return isInOrder ? schedule : schedule.toSorted((a, b) => a.at - b.at);
}

/** Fault-injection rules that each trigger on their `nth` match. */
export class CountedRules<Rule extends { readonly nth?: number }, What> {
  readonly #counted: readonly { readonly rule: Rule; seen: number }[];
  readonly #matches: (rule: Rule, node: NodeId, what: What) => boolean;

  constructor(
    rules: readonly Rule[] | undefined,
    matches: (rule: Rule, node: NodeId, what: What) => boolean,
  ) {
    this.#counted = (rules ?? []).map((rule) => ({ rule, seen: 0 }));
    this.#matches = matches;
  }

  /** Counts an event against every rule, and returns the rule that it triggers, if any. */
  trigger(node: NodeId, what: What): Rule | undefined {
    let triggered: Rule | undefined;
    for (const counted of this.#counted) {
      const { rule } = counted;
      if (this.#matches(rule, node, what) && ++counted.seen === (rule.nth ?? 1)) triggered = rule;
    }
    return triggered;
  }
}
