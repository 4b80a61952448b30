import type {
  Model,
  NodeId,
  ScriptAction,
  StartCrash,
  SystemState,
  ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { mayCrash, namesOf } from "../../../protocols/core/index.ts";
import { copy } from "../engine/collections.ts";
import type { Core } from "../engine/core.ts";
import { SearchTables, startNodes, type Beginning } from "../engine/search-tables.ts";
import { isAnswer, isOutside, type StepResult } from "../engine/step-result.ts";
import { type NumberedStep, type Sink, type Space } from "../engine/space.ts";
import { crashStride, outcomeStride, startCrashCode, stepKind } from "../engine/step-kind.ts";
import type { Report } from "../report.ts";
import { Agenda } from "./agenda.ts";
import {
  NumberTable,
  pacesAt,
  scriptOf,
  slotsAfter,
  timedStep,
  viewOf,
  choosePaces,
} from "./timed-vector.ts";
import type { Change, Input, Moment, TimedTables } from "./timed-vector.ts";
import { boundsIn, pacesOf, shownAt, defaultTicks, type Bounds } from "./clocks.ts";

/**
 * The state space of a model with `time`. It implements ../reference/time.ts on interned ids.
 *
 * A vector is `[hosts…, monitor state, budget, clock paces, absolute time, agenda…]`. The times in the {@link Agenda}
 * are relative, so if nothing reads a clock, the absolute time is omitted and an infinite run needs only finitely many
 * states. Waiting is not a step of its own: each step consists of a wait followed by an event.
 */
export class TimedSpace<V extends ProtocolTypes> implements Space<ScriptAction<V>>, TimedTables<V> {
  readonly tables: SearchTables<V>;
  /** Always false, because only liveness checks read it, and they do not support `time`. */
  readonly isQuiescent = false;
  readonly #model: Model<V>;
  readonly #bounds: Bounds;
  readonly #tracksTime: boolean;
  readonly paces: readonly (readonly number[])[];
  readonly numbers = new NumberTable();
  /** The agendas of the state being expanded and of its successor. */
  readonly #agenda: Agenda<V>;
  readonly #after: Agenda<V>;
  readonly #slots: ReturnType<typeof slotsAfter>;
  #next = new Int32Array(64); // The buffer for the successor.
  readonly #head: Int32Array;
  readonly #hosts: Int32Array;
  /** The step being computed, for error reports. */
  current: NumberedStep = { actionCode: 0, actionId: 0 };

  /** @param tracksTime whether states include the absolute time, which is necessary if a step reads its clock. */
  constructor(model: Model<V>, tracksTime: boolean, core?: Core) {
    const { listeners: _, ...rest } = model;
    const bounds = boundsIn(model.time!);
    const isEndless = tracksTime && bounds.until === Infinity;
    this.#model = rest;
    this.#bounds = isEndless ? { ...bounds, until: defaultTicks * bounds.tick } : bounds;
    this.#tracksTime = tracksTime;
    this.paces = pacesOf(namesOf(model).length, bounds);
    this.tables = new SearchTables(this.#model, core);
    this.#head = new Int32Array(this.tables.base);
    this.#hosts = new Int32Array(this.tables.nodes);
    this.#slots = slotsAfter(this.tables.base);
    this.#agenda = new Agenda(this.tables, this.#bounds);
    this.#after = new Agenda(this.tables, this.#bounds);
  }

  get bytes(): number {
    return this.tables.bytes + this.numbers.bytes;
  }

  /** Whether the model has read a clock although states omit the absolute time. */
  get isTooCoarse(): boolean {
    return !this.#tracksTime && (this.tables.stepper.hasReadClock || this.tables.rules.readsTime);
  }

  /** The fields of the report that depend on the kind of space. Clocks advance here, so a step may read them. */
  report(): Pick<Report<V>, "until" | "offTick" | "deadMessages" | "readsClock" | "readsMessages"> {
    const { until } = this.#bounds;
    return {
      ...(until < Infinity && { until }),
      ...(this.#after.offTick.size > 0 && { offTick: [...this.#after.offTick] }),
      deadMessages: "kept",
      readsClock: false,
      ...(this.tables.rules.readsMessages && { readsMessages: true }),
    };
  }

  begin(sink: Sink): void {
    this.#start(this.paces.length === 1 ? 1 : 0, sink);
  }

  /**
   * Starts all nodes.
   * @param paces the 1-based index of the clock paces, or 0 before they have been chosen.
   * @param crashes the starts that are cut short. The last one is the step that is offered.
   */
  #start(paces: number, sink: Sink, crashes: readonly StartCrash[] = []): void {
    const { base, budgetSlot, monitorSlot } = this.tables;
    const vector = new Int32Array(this.#slots.agenda);
    const moment = { vector, timestamp: 0, wait: 0, sink };
    vector[this.#slots.paces] = paces;
    const { results, monitorState, budget, sometimesBits, broken } = this.#beginning(moment, crashes);
    vector[monitorSlot] = monitorState;
    if (paces > 0) vector[budgetSlot] = budget;
    this.#after.clear();
    for (const [node, result] of results.entries()) {
      vector[node] = result.host;
      if (paces > 0) this.#schedule(moment, node, result);
    }
    const crash = crashes.at(-1);
    const step = crash && timedStep(this, moment, startCrashCode(crash), crash.node);
    this.#offer(moment, step ?? { actionCode: choosePaces, actionId: paces }, vector.subarray(0, base));
    if (sometimesBits !== 0) sink.satisfied(sometimesBits);
    if (broken !== null) sink.broken(broken.property, broken.problem);
  }

  #beginning(moment: Moment, crashes: readonly StartCrash[]): Beginning {
    const step = (host: number, start: number): readonly StepResult[] =>
      this.#ask(moment, stepKind.restart, start, host);
    return startNodes(this.#model, this.tables, step, crashes);
  }

  expand(vector: Int32Array, length: number, sink: Sink): void {
    const { budgets, budgetSlot } = this.tables;
    const [paces, budget] = [vector[this.#slots.paces]!, vector[budgetSlot]!];
    if (paces === 0) {
      for (const index of this.paces.keys()) this.#start(index + 1, sink);
      return;
    }
    const earlier = budgets.startCrashes(budget);
    if (earlier !== undefined) {
      for (const { crash } of this.#beginning({ vector, timestamp: 0, wait: 0, sink }, earlier).next)
        this.#start(paces, sink, [...earlier, crash]);
      return this.expand(vector.with(budgetSlot, budgets.started(budget)), length, sink);
    }
    if (!this.tables.rules.isWithin(this.hostsOf(vector), () => this.view(vector.slice(0, length))))
      return sink.outside();
    const { tick, until } = this.#bounds;
    const timestamp = this.numbers.value(vector[this.#slots.timestamp]!);
    this.#agenda.read(vector, this.#slots.agenda, length, this.numbers);
    for (let wait = 0; ;) {
      const moment = { vector, timestamp, wait, sink };
      const mayWait = this.#takeDueEvents(moment);
      this.#takeRequestsAndCrashes(moment);
      if (!mayWait) return;
      const turn = this.#agenda.nextChangeAfter(wait);
      // Nothing changes by waiting any longer.
      if (turn === Infinity && !this.#tracksTime) return;
      wait = Math.min(wait + tick, turn);
      if (timestamp + wait > until) return;
    }
  }

  /** Offers every delivery and timer that is due now. Returns whether time may advance further. */
  #takeDueEvents(moment: Moment): boolean {
    const { budgets, budgetSlot, events, hosts, kind } = this.tables;
    const { earliest, latest, size } = this.#agenda;
    const { vector, wait } = moment;
    const budget = vector[budgetSlot]!;
    const { duplication, loss } = budgets.faults(budget);
    let mayWait = true;
    for (let index = 0; index < size; index++) {
      if (earliest[index]! > wait || !this.#agenda.isFirst(index)) continue;
      const event = this.#agenda.events[index]!;
      const node = events.node[event]!;
      const isMessage = events.link[event]! >= 0;
      if (!isMessage && !this.#agenda.isNextTimer(index)) continue;
      const host = vector[node]!;
      const isUp = hosts.isUp[host]!;
      if (isUp) {
        const code = isMessage ? stepKind.deliver : stepKind.timer;
        this.#takeInput(moment, { code, event, consumed: isMessage && kind === "set" ? -1 : index, budget });
      }
      if (isUp && isMessage && duplication > 0) {
        const after = budgets.spend(budget, "duplication");
        this.#takeInput(moment, { code: stepKind.duplicate, event, consumed: -1, budget: after });
      }
      if (latest[index] === wait) mayWait = false;
      if (isMessage && (isUp ? loss > 0 : kind !== "set")) {
        this.#after.copyAdvanced(this.#agenda, wait, index);
        const change = { node, host, budget: isUp ? budgets.spend(budget, "loss") : budget };
        this.#offerChanged(moment, timedStep(this, moment, stepKind.drop, event), change);
      }
    }
    return mayWait;
  }

  #takeRequestsAndCrashes(moment: Moment): void {
    const { budgets, budgetSlot, events, hosts, nodes } = this.tables;
    const { vector, wait } = moment;
    const budget = vector[budgetSlot]!;
    for (const { event, after } of budgets.submissions(budget)) {
      const isUp = hosts.isUp[vector[events.node[event]!]!]!;
      if (isUp) this.#takeInput(moment, { code: stepKind.request, event, consumed: -1, budget: after });
    }
    for (let node = 0; node < nodes; node++) {
      const host = vector[node]!;
      for (const event of hosts.restarts[host]!)
        this.#takeInput(moment, { code: stepKind.restart, event, consumed: -1, budget });
      if (budgets.faults(budget).crashes === 0 || !hosts.isUp[host]! || !mayCrash(this.#model, node))
        continue;
      this.#after.copyAdvanced(this.#agenda, wait, -1);
      this.#after.cancelTimers(node);
      const change = { node, host: hosts.crashed(host), budget: budgets.spend(budget, "crashes") };
      this.#offerChanged(moment, timedStep(this, moment, stepKind.crash, node), change);
    }
  }

  /** Gives a node an input, and offers each outcome both completed and interrupted by a crash after each effect. */
  #takeInput(moment: Moment, input: Input): void {
    const { budgets, events } = this.tables;
    const { code, event } = input;
    const mayBeCut = budgets.faults(input.budget).crashes > 0;
    let actionCode = code;
    for (const result of this.#ask(moment, code, event, moment.vector[events.node[event]!]!)) {
      this.#take(moment, { ...input, code: actionCode }, result);
      const crashVariants = mayBeCut ? result.crashVariants.length : 0;
      for (let done = 1; done <= crashVariants; done++) {
        const budget = budgets.spend(input.budget, "crashes");
        this.#take(
          moment,
          { ...input, code: actionCode + crashStride * done, budget },
          result.crashVariants[done - 1]!,
        );
      }
      actionCode += outcomeStride;
    }
  }

  #take(moment: Moment, { code, event, consumed, budget }: Input, result: StepResult): void {
    const { budgets, events, kind, monitorSlot, monitors } = this.tables;
    const { vector, wait, sink } = moment;
    const node = events.node[event]!;
    const { flags, host, label, sometimesBits } = result;
    const after = (flags & isAnswer) === 0 ? budget : budgets.answered(budget, node);
    if ((flags & isOutside) !== 0) return sink.outside();
    const monitorState = monitors.after(vector[monitorSlot]!, label);
    const { broken } = monitors;
    const step = timedStep(this, moment, code, event);
    this.#after.copyAdvanced(this.#agenda, wait, consumed);
    const hasScheduled = this.#schedule(moment, node, result);
    if (code % crashStride === stepKind.request) budgets.afterRequests.add(after);
    const whole = code % outcomeStride;
    const stays = whole === stepKind.duplicate || (whole === stepKind.deliver && kind === "set");
    const isSame =
      !hasScheduled && host === vector[node] && monitorState === vector[monitorSlot] && after === budget;
    if (stays && isSame) sink.known?.(step.actionCode, step.actionId, 0);
    else this.#offerChanged(moment, step, { node, host, budget: after, monitorState });
    if (sometimesBits !== 0) sink.satisfied(sometimesBits);
    if (broken !== null) sink.broken(broken.property, broken.problem);
  }

  /** Adds a step's messages and timers to the successor's agenda. Returns whether anything changed. */
  #schedule({ vector }: Moment, node: NodeId, result: StepResult): boolean {
    const hasSent = this.#after.addMessages(result);
    if (!this.tables.hosts.isUp[result.host]!) this.#after.cancelTimers(node);
    return (
      (this.#model.timers !== "off" && this.#after.setTimers(result, pacesAt(this, vector)[node]!)) || hasSent
    );
  }

  /** The outcomes of an event at a host, at the current reading of its clock. */
  #ask(moment: Moment, code: number, event: number, host: number): readonly StepResult[] {
    const { events, steps } = this.tables;
    const { vector, timestamp, wait } = moment;
    this.current = timedStep(this, moment, code, event);
    return steps.at(shownAt(timestamp + wait, pacesAt(this, vector)[events.node[event]!]!), host, event);
  }

  #offerChanged(moment: Moment, step: NumberedStep, { node, host, budget, monitorState }: Change): void {
    const { base, budgetSlot, monitorSlot } = this.tables;
    const next = copy(moment.vector, this.#head, base);
    next[node] = host;
    next[budgetSlot] = budget;
    if (monitorState !== undefined) next[monitorSlot] = monitorState;
    this.#offer(moment, step, next);
  }

  /** Offers the state that begins with `head`, with the agenda after the step. */
  #offer(
    { vector, timestamp, wait, sink }: Moment,
    { actionCode, actionId }: NumberedStep,
    head: Int32Array,
  ): void {
    const slots = this.#slots;
    const room = slots.agenda + 3 * this.#after.size;
    if (this.#next.length < room) this.#next = new Int32Array(2 * room);
    const next = copy(head, this.#next, head.length);
    next[slots.paces] = vector[slots.paces]!;
    next[slots.timestamp] = this.numbers.id(this.#tracksTime ? timestamp + wait : 0);
    const length = this.#after.write(next, slots.agenda, this.numbers);
    sink.offer(next, length, actionCode, actionId);
    const { rules } = this.tables;
    if (!rules.hasInvariants) return;
    const broken = rules.broken(this.hostsOf(next), () => this.view(next.slice(0, length)));
    if (broken !== null) sink.broken(broken.property, broken.problem);
  }

  hostsOf(vector: Int32Array): Int32Array {
    return copy(vector, this.#hosts, this.#hosts.length); // The array is reused by the next call.
  }

  script(steps: readonly NumberedStep[]): readonly ScriptAction<V>[] {
    return scriptOf(this, steps);
  }

  view(vector: Int32Array): SystemState<V> {
    return viewOf(this, vector);
  }
}
