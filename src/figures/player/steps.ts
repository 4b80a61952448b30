import {
  formatDuration,
  type NodeId,
  type Phrasebook,
  type Time,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { describeTrace, type StepTaken, type Trace, type TraceEvent } from "../../engine/sim/index.ts";
import { isNarratedStart, type NodeSnapshot } from "../playback/cards.ts";
import type { Move, Sent } from "../playback/data.ts";
import { pictureIn } from "../playback/pictures.ts";
import type { Milestone } from "../space-time/view.ts";
import { defaultLabels, kindOf, labelsFromPhrases, nameIn } from "../words.ts";
import { capitalise, formatCount, formatList } from "../../text/index.ts";
import { Anomalies } from "./anomalies.ts";
import { requestMark } from "./request-mark.ts";
import type { Store } from "./store.ts";
import { lastWrite } from "./turns.ts";

/** A trace with the state transitions of its nodes. `steps` is empty if only the trace is available. */
export interface TracedRun<V extends ProtocolTypes> {
  readonly trace: Trace<V>;
  readonly steps: readonly StepTaken<V>[];
}

/** A move that is not yet linked to its target situation. */
export interface Step {
  readonly move: Omit<Move, "to">;
  /** The index of its first event in the trace. */
  readonly event: number;
}

export interface StepOptions<V extends ProtocolTypes> {
  readonly store: Store<V>;
  readonly phrases: Partial<Phrasebook<V>>;
  /** The lane of each node that is drawn. */
  readonly lanes: ReadonlyMap<NodeId, number>;
  /** The indices of events that must become steps even if they have no effect. */
  readonly kept: ReadonlySet<number>;
  /** Global events that no node observes, such as a value being chosen. */
  readonly milestones: readonly Milestone[];
  readonly marksAnomalies?: boolean;
  /** Whether every sentence of the full narration becomes a step. */
  readonly showsEveryStep?: boolean;
  /** Whether each step begins with its time. */
  readonly isDated?: boolean;
  /** The brief narration of the run, if the caller has already computed it. */
  readonly sentences?: ReturnType<typeof describeTrace>;
}

/**
 * Converts a run to the steps that the player shows. Each sentence of the brief narration covers an input or fault
 * together with its effects, and becomes a step unless it is uneventful or happens at a node that is not drawn.
 *
 * Invariant: skipped events still update the node states, and the change appears on the card of a step that is shown.
 * For example, a proposer's prepare request to itself gets no step, but the step that sent it shows and tells of the promise.
 */
export function stepsOf<V extends ProtocolTypes>(
  run: TracedRun<V>,
  options: StepOptions<V>,
): readonly Step[] {
  return new StepBuilder(run, options).all();
}

/** The card of a node before its first step, which may be its start if every step is shown. */
export function initialCard<V extends ProtocolTypes>(
  { steps }: TracedRun<V>,
  node: NodeId,
  store: Store<V>,
  showsEveryStep = false,
): number {
  const start = steps.find((step) => step.node === node);
  if (start === undefined) return store.card({ isUp: true, state: null, disk: null }, node);
  const { input, transition } = start;
  const found = input.kind === "start" ? input.persisted : null;
  if (showsEveryStep && isNarratedStart(start))
    return store.card({ isUp: true, state: start.before, disk: found }, node);
  return store.card(
    { isUp: true, state: transition.state, disk: lastWrite(transition)?.value ?? found },
    node,
  );
}

class StepBuilder<V extends ProtocolTypes> {
  readonly #run: TracedRun<V>;
  readonly #options: StepOptions<V>;
  readonly #taken: ReadonlyMap<number, StepTaken<V>>;
  readonly #nodes: NodeSnapshot<V>[];
  readonly #steps: Step[] = [];
  /** The index just past the events of the last narrated input or fault. */
  #lastEnd = 0;
  /** The nodes that changed since the last shown step, by lane. */
  readonly #changed = new Map<number, NodeId>();
  /** For each lane, counts by kind of the messages received from undrawn nodes since its last step. */
  readonly #skippedDeliveries = new Map<number, Map<string, number>>();

  constructor(run: TracedRun<V>, options: StepOptions<V>) {
    this.#run = run;
    this.#options = options;
    this.#taken = new Map(run.steps.map((step) => [step.event, step]));
    this.#nodes = run.trace.names.map(() => ({ isUp: true, state: null, disk: null }));
  }

  all(): readonly Step[] {
    const { trace } = this.#run;
    const anomalies = this.#options.marksAnomalies ? new Anomalies(trace, this.#run.steps) : null;
    const { phrases, showsEveryStep, isDated } = this.#options;
    const sentences =
      this.#options.sentences ?? describeTrace(trace, phrases, showsEveryStep ? "full" : "brief");
    let end = 0;
    for (const { at, text, from, to } of sentences) {
      // A stalled run ends with an explanation that covers no event.
      if (from >= trace.events.length) break;
      // Events that the narration skips may still change a node's state.
      this.#applyEvents(end, from);
      end = Math.max(end, to);
      const first = trace.events[from]!;
      const date = isDated ? `${formatDuration(at)}: ` : "";
      if (first.kind === "drop" && from < this.#lastEnd && !showsEveryStep) this.#addLoss(text, first);
      else this.#add(first, date + (anomalies?.annotate(text, from) ?? text), from, to);
    }
    for (const { at, words } of this.#options.milestones) this.#addMilestone(at, words);
    return this.#steps;
  }

  #addMilestone(at: Time, words: string): void {
    const index = this.#steps.findLastIndex(({ event }) => this.#run.trace.events[event]!.at <= at);
    const step = this.#steps[index];
    if (step !== undefined) this.#steps[index] = { ...step, move: { ...step.move, milestone: words } };
  }

  #add(first: TraceEvent<V>, text: string, from: number, to: number): void {
    this.#lastEnd = to;
    this.#applyEvents(from, to);
    const lane = this.#laneOf(first);
    if (lane === undefined) return;
    const effects = this.#run.trace.events.slice(from + 1, to);
    const sends = this.#sendsIn(effects);
    const mark = this.#markOf(first, effects);
    const isKept =
      this.#options.showsEveryStep || this.#options.kept.has(from) || isBindingAnswer(first, effects);
    if (!isKept && sends.length === 0 && mark === undefined && this.#isSkippable(first, from)) {
      this.#countSkipped(first, lane);
      if (first.kind === "deliver" && first.from === first.node)
        this.#joinToLast(lane, this.#describeOwnAnswer(first.node, effects));
      return;
    }
    const cards = [...this.#changed].map(([of, node]) => [of, this.#card(node)] as const);
    this.#changed.clear();
    this.#steps.push({
      event: from,
      move: {
        text: this.#describeSkipped(lane) + text,
        lane,
        kind: moveKinds[first.kind] ?? "network",
        ...(first.kind === "deliver" && {
          hears: { from: this.#options.lanes.get(first.from) ?? null, letter: this.#messageIndex(first) },
        }),
        ...(first.kind === "drop" && this.#loss(first)),
        ...(sends.length > 0 && { sends }),
        ...(mark !== undefined && { mark }),
        ...(cards.length > 0 && { cards }),
      },
    });
  }

  /** Attaches a message that is dropped on sending to the step that sent it. */
  #addLoss(text: string, drop: TraceEvent<V> & { readonly kind: "drop" }): void {
    const last = this.#steps.at(-1);
    if (last === undefined || !this.#options.lanes.has(drop.to) || !this.#options.lanes.has(drop.node))
      return;
    // The step's own text already describes the message's content.
    const loss = text.replace(/^.* is lost/, `The message to ${this.#run.trace.names[drop.to]} is lost`);
    const losses = last.move.loss === undefined ? loss : `${last.move.loss} ${loss}`;
    this.#steps[this.#steps.length - 1] = { ...last, move: { ...last.move, loss: losses } };
  }

  /** Applies a range of events to the node states. */
  #applyEvents(from: number, to: number): void {
    for (let event = from; event < to; event++) {
      const traceEvent = this.#run.trace.events[event]!;
      if (!("node" in traceEvent)) continue;
      const before = this.#nodes[traceEvent.node]!;
      const after = this.#after(before, traceEvent, event);
      if (after === before) continue;
      this.#nodes[traceEvent.node] = after;
      const lane = this.#options.lanes.get(traceEvent.node);
      if (lane !== undefined) this.#changed.set(lane, traceEvent.node);
    }
  }

  #after(before: NodeSnapshot<V>, event: TraceEvent<V>, index: number): NodeSnapshot<V> {
    switch (event.kind) {
      case "start":
      case "deliver":
      case "timer":
      case "request": {
        const step = this.#taken.get(index);
        const disk = event.kind === "start" ? event.persisted : before.disk;
        return { isUp: true, state: step?.transition.state ?? before.state, disk };
      }
      case "persist":
        return { ...before, disk: event.value };
      case "crash":
        return { ...before, isUp: false, state: null };
      default:
        return before;
    }
  }

  #laneOf(event: TraceEvent<V>): number | null | undefined {
    if (!("node" in event)) return null;
    return this.#options.lanes.get(event.node);
  }

  /**
   * Whether an event can be skipped, such as a self-message, an input without effect or a message from an undrawn node.
   */
  #isSkippable(first: TraceEvent<V>, from: number): boolean {
    if (first.kind === "drop") return !this.#options.lanes.has(first.to);
    if (first.kind === "start")
      return !this.#run.trace.events.slice(0, from).some(({ kind }) => kind === "crash");
    if (this.#run.trace.seed === null) return false;
    if (first.kind === "timer") return this.#changesNothing(from);
    if (first.kind !== "deliver") return false;
    return first.from === first.node || !this.#options.lanes.has(first.from) || this.#changesNothing(from);
  }

  #changesNothing(event: number): boolean {
    const step = this.#taken.get(event);
    return step !== undefined && step.transition.state === step.before;
  }

  /** Merges the effect of a self-message into the node's previous step, and adds `remark` to its narration. */
  #joinToLast(lane: number | null, remark: string): void {
    const index = this.#steps.findLastIndex(({ move }) => move.lane === lane);
    const node = lane === null ? undefined : this.#changed.get(lane);
    if (lane === null || node === undefined || index === -1) return;
    this.#changed.delete(lane);
    const step = this.#steps[index]!;
    const others = (step.move.cards ?? []).filter(([of]) => of !== lane);
    const cards = [...others, [lane, this.#card(node)] as const];
    this.#steps[index] = { ...step, move: { ...step.move, text: step.move.text + remark, cards } };
  }

  /** Narrates a promise or a vote that a node gives to itself, since that is part of a quorum like any other. */
  #describeOwnAnswer(node: NodeId, effects: readonly TraceEvent<V>[]): string {
    const { names } = this.#run.trace;
    const answer = effects.find((event) => event.kind === "send");
    if (answer === undefined) return "";
    // Without a disk, only the sheet's lens can tell that an answer is binding.
    const [meaning] = pictureIn(this.#options.phrases)?.sheet?.read(answer.message) ?? [];
    const isBinding = meaning?.kind === "promise" || meaning?.kind === "vote";
    if (!isBinding && !effects.some(({ kind }) => kind === "persist")) return "";
    const act = this.#options.phrases.act?.(answer.message, nameIn(names));
    return act === undefined ? "" : ` ${capitalise(names[node]!)} itself ${act}.`;
  }

  #countSkipped(first: TraceEvent<V>, lane: number | null): void {
    if (first.kind !== "deliver" || lane === null || this.#options.lanes.has(first.from)) return;
    const counts = this.#skippedDeliveries.get(lane) ?? new Map<string, number>();
    const kind = kindOf(first.message);
    this.#skippedDeliveries.set(lane, counts.set(kind, (counts.get(kind) ?? 0) + 1));
  }

  #describeSkipped(lane: number | null): string {
    const counts = lane === null ? undefined : this.#skippedDeliveries.get(lane);
    if (counts === undefined) return "";
    this.#skippedDeliveries.delete(lane!);
    const list = [...counts].map(([kind, times]) => formatCount(times, `“${kind}” message`));
    return `After ${formatList(list)} from nodes that are not shown: `;
  }

  #sendsIn(effects: readonly TraceEvent<V>[]): readonly Sent[] {
    const drops = this.#options.showsEveryStep ? [] : effects.filter((event) => event.kind === "drop");
    const lost = new Set(drops.map(({ id }) => id));
    return effects.flatMap((event): readonly Sent[] => {
      if (event.kind !== "send" || event.to === event.node) return [];
      const to = this.#options.lanes.get(event.to);
      if (to === undefined) return [];
      return [
        { to, letter: this.#messageIndex(event), ...(lost.has(event.id) && { isLost: true as const }) },
      ];
    });
  }

  #card(node: NodeId): number {
    return this.#options.store.card(this.#nodes[node]!, node);
  }

  #messageIndex({ message }: { readonly message: V["message"] }): number {
    return this.#options.store.letter(message);
  }

  #loss(drop: TraceEvent<V> & { readonly kind: "drop" }): Pick<Move, "loses"> {
    const [from, to] = [this.#options.lanes.get(drop.node), this.#options.lanes.get(drop.to)];
    return from === undefined || to === undefined
      ? {}
      : { loses: { from, to, letter: this.#messageIndex(drop) } };
  }

  #hasCrashed(start: TraceEvent<V> & { readonly kind: "start" }): boolean {
    const { events } = this.#run.trace;
    return events
      .slice(0, events.indexOf(start))
      .some((event) => event.kind === "crash" && event.node === start.node);
  }

  #markOf(first: TraceEvent<V>, effects: readonly TraceEvent<V>[]): string | undefined {
    const { names } = this.#run.trace;
    const words = { ...defaultLabels, ...labelsFromPhrases(this.#options.phrases, names) };
    const decisions = effects.flatMap((event) =>
      event.kind === "decide" ? [words.decision(event.decision)] : [],
    );
    if (decisions.length > 1) return `${decisions.at(-1)} (+${decisions.length - 1})`;
    if (decisions.length === 1) return decisions[0];
    if (first.kind === "crash") return "crashes";
    if (first.kind === "start" && this.#options.showsEveryStep)
      return this.#hasCrashed(first) ? "restarts" : "starts";
    if (first.kind === "start") return this.#steps.length === 0 ? undefined : "restarts";
    return first.kind === "request"
      ? requestMark(first, this.#options.phrases, this.#run.trace.names)
      : undefined;
  }
}

/**
 * Whether a node persists state and replies to the sender, as it does for a promise or a vote. Such a step is shown even
 * if the sender is not drawn.
 */
const isBindingAnswer = <V extends ProtocolTypes>(first: TraceEvent<V>, effects: readonly TraceEvent<V>[]) =>
  first.kind === "deliver" &&
  first.from !== first.node &&
  effects.some(({ kind }) => kind === "persist") &&
  effects.some((event) => event.kind === "send" && event.to === first.from);

export const moveKinds: Partial<Record<TraceEvent["kind"], Move["kind"]>> = {
  deliver: "message",
  request: "request",
  timer: "timer",
  crash: "crash",
  pause: "crash",
  start: "restart",
  resume: "restart",
  drop: "loss",
};
