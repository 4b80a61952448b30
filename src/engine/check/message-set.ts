import { Search } from "./engine/search.ts";
import { pathEndAt } from "./engine/state-store.ts";
import type { MessageSetSpec } from "../../protocols/core/index.ts";
import { violationOf } from "./guards.ts";
import type { Limits, Ending } from "./report.ts";
import { PairMap, Interner } from "./engine/collections.ts";
import type { NumberedStep, Sink, Space } from "./engine/space.ts";

export type MessageSetStep<Message> =
  | { readonly kind: "react"; readonly process: number; readonly message: Message }
  | { readonly kind: "say"; readonly message: Message };

export interface MessageSetReport<Message> {
  /** The number of distinct states reached, including the initial state. */
  readonly states: number;
  /** As in {@link Report}. */
  readonly generated: number;
  /** As in {@link Report}: 1 if there is only the initial state. */
  readonly depth: number;
  readonly ended: Ending;
  readonly violation: {
    readonly property: string;
    readonly problem: string;
    readonly script: readonly MessageSetStep<Message>[];
  } | null;
  readonly bytes: number;
}

/** A search in progress, used like an {@link Explorer}. */
export interface MessageSetExplorer<Message> {
  /** Expands up to this many more states. Returns whether states are left. */
  advance(states: number): boolean;
  /** The results so far. */
  report(): MessageSetReport<Message>;
}

/** Creates a search. No state is expanded before the first call of `advance`. */
export function messageSetExplorer<Process, Message>(
  spec: MessageSetSpec<Process, Message>,
  limits: Limits = {},
): MessageSetExplorer<Message> {
  const space = new MessageSetSpace(spec);
  /** The first violation. Its script is reconstructed on demand. */
  let found: (() => MessageSetReport<Message>["violation"]) | null = null;
  const search: Search<MessageSetStep<Message>> = new Search(space, limits, {
    onExpanded(vector, length, state) {
      const messages = space.messages(vector, length);
      for (const property of spec.properties) {
        const problem = violationOf(property, messages);
        if (problem === null || found !== null) continue;
        found = () => ({ property: property.name, problem, script: search.scriptTo(pathEndAt(state)) });
        search.ended = "violation";
      }
    },
  });
  return {
    advance: (states) => search.advance(states),
    report() {
      const { states, depth, ended, bytes, generated } = search;
      return { states, generated, depth, ended, bytes, violation: found?.() ?? null };
    },
  };
}

/** The result of a process handling a message, as ids. */
interface Outcome {
  readonly process: number;
  readonly send: readonly number[];
}

/**
 * A vector has an id for each process, then the sorted messages. Each reaction of a process to a message is computed
 * once.
 */
class MessageSetSpace<Process, Message> implements Space<MessageSetStep<Message>> {
  readonly #spec: MessageSetSpec<Process, Message>;
  readonly #count: number;
  readonly #processes: readonly Interner<Process>[];
  readonly #messages = new Interner<Message>();
  readonly #known: readonly PairMap[];
  readonly #outcomes: (Outcome | null)[] = [];
  #candidate = new Int32Array(64);

  constructor(spec: MessageSetSpec<Process, Message>) {
    this.#spec = spec;
    this.#count = spec.processes.length;
    this.#processes = spec.processes.map(() => new Interner());
    this.#known = spec.processes.map(() => new PairMap());
  }

  get bytes(): number {
    return [...this.#processes, ...this.#known, this.#messages].reduce((sum, { bytes }) => sum + bytes, 0);
  }

  begin(sink: Sink): void {
    const vector = Int32Array.from(this.#spec.processes, (process, index) =>
      this.#processes[index]!.id(process),
    );
    sink.offer(vector, vector.length, 0, 0);
  }

  expand(vector: Int32Array, length: number, sink: Sink): void {
    for (let process = 0; process < this.#count; process++) {
      for (let slot = this.#count; slot < length; slot++) {
        const outcome = this.#outcome(process, vector[process]!, vector[slot]!);
        if (outcome !== null) this.#offer(vector, length, process, outcome, vector[slot]!, sink);
      }
    }
    for (const said of this.#spec.say(this.messages(vector, length))) {
      const message = this.#messages.id(said);
      const outcome = { process: vector[0]!, send: [message] };
      this.#offer(vector, length, 0, outcome, message, sink, this.#count);
    }
  }

  script(steps: readonly NumberedStep[]): readonly MessageSetStep<Message>[] {
    return steps.map(({ actionCode, actionId }) => {
      const message = this.#messages.value(actionId);
      return actionCode < this.#count
        ? { kind: "react", process: actionCode, message }
        : { kind: "say", message };
    });
  }

  /** The messages of a state. */
  messages(vector: Int32Array, length: number): readonly Message[] {
    const messages: Message[] = [];
    for (let slot = this.#count; slot < length; slot++) messages.push(this.#messages.value(vector[slot]!));
    return messages;
  }

  #outcome(process: number, state: number, message: number): Outcome | null {
    const known = this.#known[process]!.get(state, message);
    if (known >= 0) return this.#outcomes[known]!;
    const interner = this.#processes[process]!;
    const reaction = this.#spec.react(interner.value(state), this.#messages.value(message), process);
    const outcome = reaction && {
      process: interner.id(reaction.process),
      send: reaction.send.map((sent) => this.#messages.id(sent)),
    };
    this.#known[process]!.add(state, message, this.#outcomes.push(outcome) - 1);
    return outcome;
  }

  /** Skips steps that change nothing. */
  #offer(
    vector: Int32Array,
    length: number,
    process: number,
    outcome: Outcome,
    actionId: number,
    sink: Sink,
    actionCode = process,
  ): void {
    if (length + outcome.send.length > this.#candidate.length)
      this.#candidate = new Int32Array(2 * (length + outcome.send.length));
    const candidate = this.#candidate;
    candidate.set(vector.subarray(0, length));
    candidate[process] = outcome.process;
    let end = length;
    for (const message of outcome.send) end = this.#insert(end, message);
    if (end === length && outcome.process === vector[process]) return;
    sink.offer(candidate, end, actionCode, actionId);
  }

  /** Inserts a message into the candidate's sorted set and returns the new length. */
  #insert(end: number, message: number): number {
    const candidate = this.#candidate;
    let position = end;
    while (position > this.#count && candidate[position - 1]! > message) position--;
    if (position > this.#count && candidate[position - 1] === message) return end;
    candidate.copyWithin(position + 1, position, end);
    candidate[position] = message;
    return end + 1;
  }
}
