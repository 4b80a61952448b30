/** Finds what is unusual about the steps of a failing run, so that every view of the run points it out in the same words. */
import { endOfStep, isEffect, type StepTaken, type Trace } from "../../engine/sim/index.ts";
import type { Effect, NodeId, ProtocolTypes } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";

export const duplicateMark = "Duplicate:";

/** A message counts as late once this many steps have passed, even if nothing has overtaken it. */
const maxStepsInFlight = 10;

/** Events are referred to by their index in the trace, which must be whole: a single node's view has no message ids. */
export class Anomalies<V extends ProtocolTypes> {
  readonly #trace: Trace<V>;
  /** Each step, under the event that follows it. */
  readonly #stepBefore: ReadonlyMap<number, StepTaken<V>>;
  readonly #deliveries = new Map<number, Delivery>();

  /** @param steps reveal the effects that a crash has cut off, which the trace does not contain. */
  constructor(trace: Trace<V>, steps: readonly StepTaken<V>[]) {
    this.#trace = trace;
    this.#stepBefore = new Map(
      steps
        .filter(({ event }) => event < trace.events.length)
        .map((step) => [endOfStep(trace.events, step.event), step]),
    );
    const sends = new Map<number, number>();
    const delivered = new Set<number>();
    const lastCrash = new Map<NodeId, number>();
    const lastRestart = new Map<NodeId, number>();
    const lastStimulus = new Map<NodeId, number>();
    const newestOnLink = new Map<string, number>();
    for (const [index, event] of trace.events.entries()) {
      if (event.kind === "send") sends.set(event.id, index);
      if (event.kind === "crash") lastCrash.set(event.node, index);
      if (event.kind === "start" && lastCrash.has(event.node)) lastRestart.set(event.node, index);
      if (event.kind === "timer" || event.kind === "request") lastStimulus.set(event.node, index);
      if (event.kind !== "deliver") continue;
      const sent = sends.get(event.id) ?? index;
      const ends = [...new Set([event.from, event.node])];
      const since = (last: ReadonlyMap<NodeId, number>) =>
        ends.filter((node) => (last.get(node) ?? -1) > sent);
      const newest = Math.max(sent, newestOnLink.get(ends.join()) ?? sent);
      this.#deliveries.set(index, {
        isDuplicate: delivered.has(event.id),
        isOvertaken: newest > sent || since(lastStimulus).length > 0,
        restarted: since(lastRestart),
      });
      delivered.add(event.id);
      newestOnLink.set(ends.join(), newest);
    }
  }

  /**
   * Adds remarks to the sentence about the step that begins with `event`. An ordinary step keeps its sentence.
   *
   * @param numbers the numbers of this step and of the one that sent its message, if all views of the run agree on them.
   */
  annotate(text: string, event: number, numbers?: StepNumbers): string {
    const undone = this.cutOffBy(event);
    if (undone.length > 0) return `${text.replace(/\.$/, "")} before it can ${formatList(undone)}.`;
    const delivery = this.#deliveries.get(event);
    return [
      ...(delivery?.isDuplicate ? [duplicateMark] : []),
      text,
      ...(delivery ? this.#origin(delivery, numbers) : []),
    ].join(" ");
  }

  isDuplicate(event: number): boolean {
    return this.#deliveries.get(event)?.isDuplicate ?? false;
  }

  #origin({ isDuplicate, isOvertaken, restarted }: Delivery, numbers?: StepNumbers): readonly string[] {
    const names = restarted.map((node) => this.#name(node));
    const when = names.length === 0 ? [] : [`before ${formatList(names)} restarted`];
    const isUnusual = isDuplicate || isOvertaken || names.length > 0;
    if (numbers && (isUnusual || numbers.step - numbers.sentIn > maxStepsInFlight))
      when.unshift(`in step ${numbers.sentIn}`);
    return when.length === 0 ? [] : [`The message it received was sent ${when.join(", ")}.`];
  }

  /** If the event is a crash within a step, what the rest of that step would have done. */
  cutOffBy(event: number): readonly string[] {
    const taken = this.#stepBefore.get(event);
    if (taken === undefined) return [];
    const { events } = this.#trace;
    const next = events[event];
    if (next?.kind !== "crash" || next.node !== taken.node) return [];
    const done = events.slice(taken.event, event).filter(isEffect);
    const hasWritten = done.some(({ kind }) => kind === "persist");
    const undone = taken.transition.effects.slice(done.length);
    return [...new Set(undone.flatMap((effect) => this.#action(effect, taken.node, hasWritten)))];
  }

  /** Timers are left out, because a crash would have cleared them anyway. */
  #action(effect: Effect<V>, node: NodeId, hasWritten: boolean): readonly string[] {
    if (effect.kind === "send") return [`send to ${effect.to === node ? "itself" : this.#name(effect.to)}`];
    if (effect.kind === "persist") return [hasWritten ? "write to disk again" : "write to disk"];
    return effect.kind === "decide" ? ["decide"] : [];
  }

  #name(node: NodeId): string {
    return this.#trace.names[node] ?? `node ${node}`;
  }
}

interface Delivery {
  readonly isDuplicate: boolean;
  /** Since the message was sent, a later one has arrived on its link, or either end has had a timeout or a new request. */
  readonly isOvertaken: boolean;
  /** Which of the sender and the receiver have restarted since then. */
  readonly restarted: readonly NodeId[];
}

interface StepNumbers {
  readonly step: number;
  readonly sentIn: number;
}
