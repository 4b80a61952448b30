/** Plays back a run of a protocol that has no phrasebook, such as a student's own, with all of its data. */
import {
  endOfStep,
  isEffect,
  describeTrace,
  type EffectEvent,
  type StepTaken,
  type Trace,
  type TraceEvent,
} from "../../engine/sim/index.ts";
import {
  formatDuration,
  type Effect,
  type NodeId,
  type Phrasebook,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import type {
  BrokenRule,
  Debug,
  DetailLine,
  ShownMessage,
  Move,
  Playback,
  PlayerCard,
  Sent,
  StepDetails,
} from "../playback/data.ts";
import { childrenOf, formatTree, type Tree } from "../playback/trees.ts";
import { kindOf, shortened } from "../words.ts";
import { Anomalies } from "./anomalies.ts";
import { moveKinds } from "./steps.ts";
import { TreeTable } from "./tree-table.ts";

export interface DebugRun<V extends ProtocolTypes> {
  /** What goes wrong, in one sentence. */
  readonly title: string;
  readonly trace: Trace<V>;
  /** The steps that `onStep` reported. Their states must not have been modified since. */
  readonly steps: readonly StepTaken<V>[];
  /** The lines that each of `steps` printed. One further entry belongs to a last step that threw and was not reported. */
  readonly printed?: readonly (readonly string[])[];
  /** The nodes whose state and disk are shown. Default: all. */
  readonly inspected?: readonly NodeId[];
  /** The index in the trace of the event at which the run fails. Default: the last one. */
  readonly failingEvent?: number;
  /** Names `failingEvent` if it is only the place to start reading, as in a run that makes no progress. */
  readonly landmark?: string;
  /** Marks the step at which the player opens. `stepOf` gives the number of the step that contains an event of the trace. */
  readonly mark?: (
    stepOf: (event: number) => number,
  ) => Pick<Debug, "cause"> & { readonly broken?: BrokenRule };
  /** A remark shown below the player. */
  readonly note?: string;
}

/**
 * Builds a playback for debugging a failing run of any length. No step is left out, and each has its whole input, its
 * effects, the lines that it printed, and the changes to its node's state and disk.
 */
export function debugPlaybackOf<V extends ProtocolTypes>(run: DebugRun<V>): Playback {
  return new DebugBuilder(run).build();
}

const [up, down] = [0, 1];
const cards: readonly PlayerCard[] = [
  { role: "", isUp: true, disk: [], memory: [] },
  { role: "is down", isUp: false, disk: [], memory: [] },
];

const labelOf = (message: unknown): string => shortened(kindOf(message), 32);

/** The fields of a message other than its kind. Each is shortened separately, so that a long log does not hide a term. */
function fieldsOf(message: Tree): string {
  if (typeof message === "string" || message.type !== "Object") return ` ${formatTree(message, 60)}`;
  const fields = [...childrenOf(message)].filter(([key]) => key !== "kind");
  const shown = fields.slice(0, 10).map(([key, value]) => `${key}: ${formatTree(value, 140)}`);
  return fields.length === 0 ? "" : ` {${shown.join(", ")}${shown.length < fields.length ? ", …" : ""}}`;
}

class DebugBuilder<V extends ProtocolTypes> {
  readonly #run: DebugRun<V>;
  readonly #anomalies: Anomalies<V>;
  readonly #trees = new TreeTable();
  readonly #letters = new Map<string, number>();
  readonly #moves: Move[] = [];
  /** The index in `steps` of the step that each input event started. */
  readonly #stepIndices: ReadonlyMap<number, number>;
  readonly #inspected: readonly NodeId[];
  /** The latest state and disk of each node, once it has one. */
  readonly #latest = { state: new Map<NodeId, Tree>(), disk: new Map<NodeId, Tree>() };
  /** For each message id, the index of the move that sent it. */
  readonly #sentIn = new Map<number, number>();
  readonly #crashed = new Set<NodeId>();
  readonly #timers = new Map<NodeId, ReadonlySet<string>>();

  constructor(run: DebugRun<V>) {
    const { trace, steps, inspected = [...trace.names.keys()] } = run;
    this.#run = run;
    this.#anomalies = new Anomalies(trace, steps);
    this.#inspected = inspected;
    const lastInput = trace.events.findLastIndex(({ kind }) =>
      ["start", "deliver", "timer", "request"].includes(kind),
    );
    this.#stepIndices = new Map([
      [lastInput, steps.length],
      ...steps.map(({ event }, index) => [event, index] as const),
    ]);
  }

  build(): Playback {
    const { title, trace, note, landmark, mark, failingEvent = Infinity } = this.#run;
    const texts = new Map(describeTrace(trace, this.#phrases()).map(({ from, text }) => [from, text]));
    const steps: number[] = [];
    for (let from = 0, to; from < trace.events.length; from = to) {
      to = endOfStep(trace.events, from);
      this.#add(from, to, texts.get(from));
      while (steps.length < to) steps.push(this.#moves.length);
    }
    const stepOf = (event: number): number => steps[event] ?? this.#moves.length;
    const { cause, broken } = mark?.(stepOf) ?? {};
    return {
      title,
      lanes: trace.names,
      others: 0,
      you: null,
      cards,
      letters: [...this.#letters.keys()].map((text): ShownMessage => ({ text })),
      values: [],
      beginning: trace.names.map(() => up),
      situations: [...this.#moves.map((move) => ({ moves: [move] })), { moves: [] }],
      debug: {
        trees: this.#trees.table,
        inspected: this.#inspected,
        failingStep: stepOf(failingEvent),
        ...(landmark !== undefined && { landmark }),
        ...(cause && { cause }),
      },
      ...(broken && { breach: broken }),
      ...(note !== undefined && { note }),
    };
  }

  /** A message shows its fields where it arrives, and only its kind where it is sent. */
  #phrases(): Partial<Phrasebook<V>> {
    const brief = (data: unknown): string => formatTree(this.#trees.treeOf(data), 60);
    return {
      label: (message) => `“${labelOf(message)}”`,
      letter: (message) => `“${labelOf(message)}”${fieldsOf(this.#trees.treeOf(message))}`,
      wish: (request) => `for ${brief(request)}`,
      decision: (decision) => `decides ${brief(decision)}`,
    };
  }

  #add(from: number, to: number, text: string | undefined): void {
    const { trace } = this.#run;
    const [first, ...effects] = trace.events.slice(from, to) as [TraceEvent<V>, ...TraceEvent<V>[]];
    const lane = "node" in first ? first.node : null;
    // The narration leaves out only a first start without effects, which matters if it sets a state that is shown.
    if (text === undefined && (lane === null || !this.#inspected.includes(lane))) return;
    const sends = this.#sendsIn(effects);
    const arrival = this.#arrivalOf(first);
    const step = this.#moves.length + 1;
    const numbers = arrival.sentIn === undefined ? undefined : { step, sentIn: arrival.sentIn + 1 };
    const sentence = this.#anomalies.annotate(text ?? `${trace.names[lane!]} starts.`, from, numbers);
    const disk = first.kind === "start" ? first.persisted : null;
    this.#moves.push({
      to: step,
      text:
        disk === null ? sentence : `${sentence} The disk held ${formatTree(this.#trees.treeOf(disk), 240)}.`,
      lane,
      kind: moveKinds[first.kind] ?? "network",
      ...arrival,
      ...(sends.length > 0 && { sends }),
      ...this.#crashOrRestart(first),
      details: this.#detailsOf(from, first, effects),
    });
  }

  #sendsIn(effects: readonly TraceEvent<V>[]): readonly Sent[] {
    const lost = lostIn(effects);
    return effects.flatMap((event) => {
      if (event.kind !== "send") return [];
      this.#sentIn.set(event.id, this.#moves.length);
      if (event.to === event.node) return [];
      return [
        {
          to: event.to,
          letter: this.#letter(event.message),
          ...(lost.has(event.id) && { isLost: true as const }),
        },
      ];
    });
  }

  #arrivalOf(event: TraceEvent<V>): Pick<Move, "hears" | "loses" | "sentIn"> {
    if (event.kind !== "deliver" && event.kind !== "drop") return {};
    const [letter, sentIn] = [this.#letter(event.message), this.#sentIn.get(event.id)];
    return {
      ...(event.kind === "deliver"
        ? { hears: { from: event.from, letter } }
        : { loses: { from: event.node, to: event.to, letter } }),
      ...(sentIn !== undefined && { sentIn }),
    };
  }

  #crashOrRestart(event: TraceEvent<V>): Pick<Move, "mark" | "cards"> {
    if (event.kind === "start" && this.#crashed.delete(event.node))
      return { mark: "restarts", cards: [[event.node, up]] };
    if (event.kind !== "crash") return {};
    this.#crashed.add(event.node);
    return { mark: "crashes", cards: [[event.node, down]] };
  }

  #letter(message: unknown): number {
    const text = labelOf(message);
    if (!this.#letters.has(text)) this.#letters.set(text, this.#letters.size);
    return this.#letters.get(text)!;
  }

  #detailsOf(index: number, first: TraceEvent<V>, events: readonly TraceEvent<V>[]): StepDetails {
    const at = this.#stepIndices.get(index) ?? -1;
    const [taken, printed = []] = [this.#run.steps[at], this.#run.printed?.[at]];
    const input = "message" in first ? first.message : "request" in first ? first.request : undefined;
    const [done, lost] = [events.filter(isEffect), lostIn(events)];
    // A crash or a violation may cut a step short.
    const undone = taken?.transition.effects.slice(done.length) ?? [];
    const effects = [
      ...done.map((effect) =>
        this.#describe(effect, effect.kind === "send" && lost.has(effect.id) ? " (lost)" : ""),
      ),
      ...undone.map((effect) => this.#describe(effect, " (not performed)")),
    ];
    const write = done.findLast((effect) => effect.kind === "persist");
    return {
      at: first.at,
      ...(input !== undefined && { input: this.#store(input) }),
      ...(effects.length > 0 && { effects }),
      ...(printed.length > 0 && { printed }),
      ...(taken && this.#change("state", taken.node, taken.transition.state)),
      ...(write
        ? this.#change("disk", write.node, write.value)
        : first.kind === "start" && this.#change("disk", first.node, first.persisted)),
      ...this.#timersAfter(first, done),
    };
  }

  #timersAfter(first: TraceEvent<V>, effects: readonly EffectEvent<V>[]): Pick<StepDetails, "timers"> {
    if (!("node" in first) || !this.#inspected.includes(first.node)) return {};
    const before = this.#timers.get(first.node) ?? new Set();
    const running = new Set(first.kind === "crash" ? [] : before);
    if (first.kind === "timer") running.delete(first.timer);
    for (const effect of effects) {
      if (effect.kind === "set-timer") running.add(effect.timer);
      if (effect.kind === "cancel-timer") running.delete(effect.timer);
    }
    this.#timers.set(first.node, running);
    const isSame = running.size === before.size && [...running].every((timer) => before.has(timer));
    return isSame ? {} : { timers: [...running].toSorted() };
  }

  #change(part: "state" | "disk", node: NodeId, data: unknown): Pick<StepDetails, "state" | "disk"> {
    if (!this.#inspected.includes(node)) return {};
    const after = this.#trees.treeOf(data);
    const changes = this.#trees.changes(this.#latest[part].get(node) ?? "null", after);
    this.#latest[part].set(node, after);
    return changes.length === 0 ? {} : { [part]: changes };
  }

  #describe(effect: Effect<V> | EffectEvent<V>, remark: string): DetailLine {
    switch (effect.kind) {
      case "send":
        return [
          `send to ${this.#run.trace.names[effect.to] ?? effect.to}${remark}`,
          this.#store(effect.message),
        ];
      case "decide":
        return [`decide${remark}`, this.#store(effect.decision)];
      case "persist":
        return [`persist${remark}`];
      case "set-timer":
        return [
          `set timer “${effect.timer}”${typeof effect.after === "number" ? ` to ${formatDuration(effect.after)}` : ""}${remark}`,
        ];
      case "cancel-timer":
        return [`cancel timer “${effect.timer}”${remark}`];
    }
  }

  #store(data: unknown): number {
    return this.#trees.store(this.#trees.treeOf(data));
  }
}

const lostIn = <V extends ProtocolTypes>(events: readonly TraceEvent<V>[]): ReadonlySet<number> =>
  new Set(events.flatMap((event) => (event.kind === "drop" ? [event.id] : [])));
