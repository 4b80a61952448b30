import type { ScriptAction, Vocabulary, Model, SystemState } from "../../../protocols/core/index.ts";
import { unlessInterrupted } from "../interruption.ts";
import type { Core } from "./core.ts";
import { Filter, type NumberedStep, type Sink, type Space } from "./space.ts";
import { flat, folded, decode, Parts, startNodes } from "./parts.ts";
import { LiveMessageAnalysis, maySkipDeadMessages } from "./live-message-analysis.ts";
import { actionOf, stepKind } from "./step-kind.ts";
import { Successors } from "./successors.ts";
import type { Report } from "../report.ts";

const interruptedAnalysis =
  'The limit was reached before the first step, while the checker analysed which messages it can leave out. `deadMessages: "kept"` in the model skips that analysis.';

/**
 * The state space of a protocol with its network and faults. It implements the semantics of ../reference on interned
 * ids.
 */
export class ProtocolSpace<V extends Vocabulary> implements Space<ScriptAction<V>> {
  readonly parts: Parts<V>;
  /** Whether a predicate reads the messages in flight, so that even no-op messages must be delivered. */
  readonly seesMessages: boolean;
  readonly #model: Model<V>;
  readonly #successors: Successors<V>;
  readonly #hosts: Int32Array;
  /** Null if the model has no invariants. */
  readonly #invariants: Invariants<V> | null;
  /** Whether the last expanded state is outside the model's `constraint`, and so has no successors. */
  isBeyond = false;
  #isAnalysisInterrupted = false;

  constructor(model: Model<V>, seesMessages = false, core?: Core) {
    this.parts = new Parts(model, core);
    this.seesMessages = seesMessages;
    this.#model = model;
    this.#hosts = new Int32Array(this.parts.nodes);
    this.#successors = new Successors(model, this.parts, seesMessages);
    this.#invariants = this.parts.rules.hasInvariants ? new Invariants(this) : null;
  }

  get bytes(): number {
    return this.parts.bytes;
  }

  get core(): Core {
    return this.parts.core;
  }

  /** Whether a predicate has read the messages in flight although no-op deliveries are being skipped. */
  get isTooCoarse(): boolean {
    return !this.seesMessages && this.parts.rules.looksAtMessages;
  }

  /** The fields of the report that depend on the kind of space. */
  report(): Pick<Report<V>, "deadMessages" | "readsClock" | "warning"> {
    const { locals, stepper } = this.parts;
    return {
      deadMessages: locals.leavesOutDead ? "left out" : "kept",
      readsClock: stepper.readsClock,
      ...(this.#isAnalysisInterrupted && { warning: interruptedAnalysis }),
    };
  }

  /** Whether only faults can change the last expanded state. */
  get isAtRest(): boolean {
    return !this.isBeyond && this.#successors.isAtRest;
  }

  /** The step being computed, for error reports. */
  get current(): NumberedStep {
    return this.#successors.current;
  }

  begin(to: Sink): void {
    const { parts } = this;
    const sink = this.#invariants?.before(to) ?? to;
    const { results, memory, sightings, broken } = startNodes(this.#model, parts, (host, start) => {
      this.#successors.current = { how: stepKind.restart, what: start };
      return parts.steps.of(host, start);
    });
    const hosts = results.map(({ host }) => host);
    const sent = results.flatMap((result) => result.sent);
    const messages = parts.kind === "set" ? [...new Set(sent)] : sent;
    const { link } = parts.events;
    messages.sort(parts.kind === "fifo" ? (a, b) => link[a]! - link[b]! : (a, b) => a - b);
    if (maySkipDeadMessages(this.#model)) {
      const analysis = new LiveMessageAnalysis(this.#model, parts);
      const live = unlessInterrupted(() => analysis.liveness(hosts, messages));
      this.#isAnalysisInterrupted = live === undefined;
      if (live) parts.locals.leaveOutDead(live);
    }
    // The model's full budget has id 0.
    const vector = folded(parts, Int32Array.from([...hosts, memory, 0, ...messages]));
    const { how, what } = this.current;
    sink.offer(vector, vector.length, how, what);
    if (sightings !== 0) sink.sighted(sightings);
    if (broken !== null) sink.broken(broken.property, broken.problem);
  }

  handOver(sink: Sink): boolean {
    this.#successors.sink = sink;
    return this.#invariants === null && this.#model.constraint === undefined;
  }

  expand(vector: Int32Array, _length: number, to: Sink, isInTurn?: boolean): void {
    const sink = this.#invariants?.before(to) ?? to;
    if (this.#model.constraint === undefined) return this.#successors.expand(vector, sink, isInTurn);
    this.isBeyond = !this.parts.rules.isWithin(this.hostsOf(vector), () => this.view(vector));
    // Disable the diamond reduction: the other side of a diamond may pass through a state outside the constraint.
    if (this.isBeyond) sink.outside();
    else this.#successors.expand(vector, sink);
  }

  /** The host of each node. The array is reused by the next call. */
  hostsOf(vector: Int32Array): Int32Array {
    const { locals, nodes } = this.parts;
    const hosts = this.#hosts;
    for (let node = 0; node < nodes; node++) hosts[node] = locals.host(vector[node]!);
    return hosts;
  }

  /** Decodes a state into plain data. */
  view(vector: Int32Array): SystemState<V> {
    return decode(this.parts, flat(this.parts, vector));
  }

  script(steps: readonly NumberedStep[]): readonly ScriptAction<V>[] {
    return steps.map(({ how, what }) => actionOf(this.parts.events, how, what));
  }
}

/** A sink that evaluates the model's invariants in each successor. */
class Invariants<V extends Vocabulary> extends Filter {
  readonly #space: ProtocolSpace<V>;

  constructor(space: ProtocolSpace<V>) {
    super();
    this.#space = space;
  }

  offer(vector: Int32Array, length: number, how: number, what: number): void {
    const space = this.#space;
    const broken = space.parts.rules.broken(space.hostsOf(vector), () => space.view(vector));
    this.sink.offer(vector, length, how, what);
    if (broken !== null) this.sink.broken(broken.property, broken.problem);
  }
}
