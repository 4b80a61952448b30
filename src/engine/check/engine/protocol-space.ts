import type {
  ScriptAction,
  ProtocolTypes,
  Model,
  StartCrash,
  SystemState,
} from "../../../protocols/core/index.ts";
import { unlessInterrupted } from "../interruption.ts";
import { outcomeAfter } from "../reference/semantics.ts";
import type { Core } from "./core.ts";
import { SinkDecorator, type NumberedStep, type Sink, type Space } from "./space.ts";
import {
  flatten,
  unflatten,
  decode,
  encode,
  SearchTables,
  startNodes,
  type Beginning,
  type EncodedState,
} from "./search-tables.ts";
import type { Analysis } from "./saved-format.ts";
import { firstPairs, LiveMessageAnalysis } from "./live-message-analysis.ts";
import { actionOf, startCrashCode, stepKind } from "./step-kind.ts";
import type { StepResult } from "./step-result.ts";
import { Successors } from "./successors.ts";
import type { Report } from "../report.ts";

const incompleteAnalysis =
  "The exact search kept all messages, because the analysis that finds dead ones did not finish. It follows each node in isolation, so a `within` that bounds ballots or terms can help even if no run exceeds it.";
const interruptedAnalysis =
  'The limit was reached before the first step, while the checker analysed which messages it can leave out. `deadMessages: "kept"` in the model skips that analysis.';

/**
 * The state space of a protocol with its network and faults. It implements the semantics of ../reference on interned
 * ids.
 */
export class ProtocolSpace<V extends ProtocolTypes> implements Space<ScriptAction<V>> {
  readonly tables: SearchTables<V>;
  /** Whether a predicate reads the messages in flight, so that even no-op messages must be delivered. */
  readonly seesMessages: boolean;
  analysisKind: Analysis;
  /** How far {@link begin} takes the dead-message analysis. */
  readonly firstPairs: number;
  readonly #model: Model<V>;
  readonly #successors: Successors<V>;
  readonly #hosts: Int32Array;
  /** Null if the model has no invariants. */
  readonly #invariants: Invariants<V> | null;
  /** Whether the last expanded state is outside the model's `constraint`, and so has no successors. */
  isOutsideConstraint = false;
  startLevels = 0;
  #analysis: LiveMessageAnalysis<V> | undefined;
  #isAnalysisInterrupted = false;

  constructor(model: Model<V>, seesMessages = false, core?: Core, analysisKind: Analysis = "limited") {
    this.analysisKind = analysisKind;
    this.firstPairs = seesMessages ? 0 : firstPairs(model, analysisKind);
    this.tables = new SearchTables(model, core);
    this.seesMessages = seesMessages;
    this.#model = model;
    this.#hosts = new Int32Array(this.tables.nodes);
    this.#successors = new Successors(model, this.tables, seesMessages);
    this.#invariants = this.tables.rules.hasInvariants ? new Invariants(this) : null;
  }

  get bytes(): number {
    return this.tables.bytes;
  }

  get core(): Core {
    return this.tables.core;
  }

  /** Whether a predicate has read what the states get wrong: the messages in flight, or the faults left when dead ones cannot be lost. */
  get isTooCoarse(): boolean {
    const { rules, locals } = this.tables;
    return !this.seesMessages && (rules.readsMessages || (rules.readsFaults && locals.removesDeadMessages));
  }

  /** The fields of the report that depend on the kind of space. */
  report(): Pick<Report<V>, "deadMessages" | "readsClock" | "readsMessages" | "warning" | "notes"> {
    const { locals, rules, stepper } = this.tables;
    return {
      deadMessages: locals.removesDeadMessages ? "left out" : "kept",
      readsClock: stepper.readsClock,
      ...(rules.readsMessages && { readsMessages: true }),
      ...(this.hasIncompleteAnalysis && { notes: [incompleteAnalysis] }),
      ...(this.#isAnalysisInterrupted && { warning: interruptedAnalysis }),
    };
  }

  /** Whether only faults can change the last expanded state. */
  get isQuiescent(): boolean {
    return !this.isOutsideConstraint && this.#successors.isQuiescent;
  }

  /** The step being computed, for error reports. */
  get current(): NumberedStep {
    return this.#successors.current;
  }

  /** Whether the dead-message analysis reached its limit, so that all messages are kept. */
  get hasIncompleteAnalysis(): boolean {
    return (
      this.#analysis !== undefined && !this.tables.locals.removesDeadMessages && !this.#isAnalysisInterrupted
    );
  }

  /** Continues the dead-message analysis up to this many pairs, and returns whether it is complete. Call it before {@link begin}. */
  analyse(maxPairs: number): boolean {
    const analysis = (this.#analysis ??= new LiveMessageAnalysis(
      this.#model,
      this.tables,
      this.#start(),
      this.analysisKind === "uncounted",
    ));
    return analysis.advanceTo(maxPairs);
  }

  /** The initial state or, with `crashes`, the one that takes its place. */
  #start(crashes?: readonly StartCrash[]): Beginning & EncodedState {
    const { tables } = this;
    const step = (host: number, start: number): readonly StepResult[] => {
      this.#successors.current = { actionCode: stepKind.restart, actionId: start };
      return tables.steps.of(host, start);
    };
    const { results, ...rest } = startNodes(this.#model, tables, step, crashes);
    const { startAfter } = this.#model;
    const state =
      startAfter === undefined || crashes !== undefined
        ? { hosts: results.map(({ host }) => host), messages: results.flatMap(({ sent }) => sent) }
        : encode(tables, outcomeAfter(this.#model, startAfter).state);
    const messages = [...(tables.kind === "set" ? new Set(state.messages) : state.messages)];
    const { link } = tables.events;
    messages.sort(tables.kind === "fifo" ? (a, b) => link[a]! - link[b]! : (a, b) => a - b);
    return { results, ...rest, ...state, messages };
  }

  begin(to: Sink): void {
    const { tables } = this;
    const sink = this.#invariants?.before(to) ?? to;
    const start = this.#start();
    if (tables.budgets.startCrashes(start.budget) !== undefined)
      this.startLevels = 1 + Math.min(tables.nodes, this.#model.crashes!.most);
    if (this.firstPairs > 0) {
      const isComplete = unlessInterrupted(() => this.analyse(this.firstPairs));
      this.#isAnalysisInterrupted = isComplete === undefined;
      if (isComplete === undefined) this.analysisKind = "none";
      if (isComplete === true) tables.locals.removeDeadMessages(this.#analysis!.liveness());
    }
    this.#offerStart(start, this.current, sink);
  }

  #offerStart(start: Beginning & EncodedState, { actionCode, actionId }: NumberedStep, sink: Sink): void {
    const { hosts, messages, monitorState, budget, sometimesBits, broken } = start;
    const vector = unflatten(this.tables, Int32Array.from([...hosts, monitorState, budget, ...messages]));
    sink.offer(vector, vector.length, actionCode, actionId);
    if (sometimesBits !== 0) sink.satisfied(sometimesBits);
    if (broken !== null) sink.broken(broken.property, broken.problem);
  }

  delegateToCore(sink: Sink): boolean {
    this.#successors.sink = sink;
    return this.#invariants === null && this.#model.constraint === undefined;
  }

  expand(vector: Int32Array, _length: number, to: Sink, isDequeued?: boolean): void {
    const sink = this.#invariants?.before(to) ?? to;
    const started = this.started(vector);
    // These states do not follow from this one, so its `constraint` has no say.
    if (started !== vector) this.#offerStartCrashes(vector, sink);
    if (this.#model.constraint === undefined) return this.#successors.expand(started, sink, isDequeued);
    this.isOutsideConstraint = !this.tables.rules.isWithin(this.hostsOf(vector), () => this.view(vector));
    // Omitting `isDequeued` disables the diamond reduction (../assembly/diamonds.ts). It would be unsound here, because the other
    // side of a diamond may pass through a state outside the constraint.
    if (this.isOutsideConstraint) sink.outside();
    else this.#successors.expand(started, sink);
  }

  /** The same state once no first start can be interrupted any more. */
  started(vector: Int32Array): Int32Array {
    const { budgets, budgetSlot } = this.tables;
    const budget = vector[budgetSlot]!;
    return budgets.startCrashes(budget) === undefined
      ? vector
      : vector.with(budgetSlot, budgets.started(budget));
  }

  #offerStartCrashes(vector: Int32Array, sink: Sink): void {
    const earlier = this.tables.budgets.startCrashes(vector[this.tables.budgetSlot]!)!;
    for (const { crash } of this.#start(earlier).next) {
      const step = { actionCode: startCrashCode(crash), actionId: crash.node };
      this.#offerStart(this.#start([...earlier, crash]), step, sink);
    }
  }

  /** The host of each node. The array is reused by the next call. */
  hostsOf(vector: Int32Array): Int32Array {
    const { locals, nodes } = this.tables;
    const hosts = this.#hosts;
    for (let node = 0; node < nodes; node++) hosts[node] = locals.host(vector[node]!);
    return hosts;
  }

  /** Decodes a state into plain data. */
  view(vector: Int32Array): SystemState<V> {
    return decode(this.tables, flatten(this.tables, vector));
  }

  script(steps: readonly NumberedStep[]): readonly ScriptAction<V>[] {
    const taken = steps.map(({ actionCode, actionId }) => actionOf(this.tables.events, actionCode, actionId));
    return [...(this.#model.startAfter ?? []), ...taken];
  }
}

/** A sink that evaluates the model's invariants in each successor. */
class Invariants<V extends ProtocolTypes> extends SinkDecorator {
  readonly #space: ProtocolSpace<V>;

  constructor(space: ProtocolSpace<V>) {
    super();
    this.#space = space;
  }

  offer(vector: Int32Array, length: number, actionCode: number, actionId: number): void {
    const space = this.#space;
    const broken = space.tables.rules.broken(space.hostsOf(vector), () => space.view(vector));
    this.sink.offer(vector, length, actionCode, actionId);
    if (broken !== null) this.sink.broken(broken.property, broken.problem);
  }
}
