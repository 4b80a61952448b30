import {
  mix,
  type Effect,
  type Input,
  type NodeId,
  type Time,
  type ProtocolTypes,
  mayCrash,
  type Constraint,
  type Model,
  type Sometimes,
  brokenByStep,
} from "../../../protocols/core/index.ts";
import type { Broken } from "../observe.ts";
import { ModelFault } from "../step-fault.ts";
import type { HandlerResult, HandlerCache } from "./handler-cache.ts";
import type { Events, Hosts } from "./hosts.ts";
import { PairMap } from "./collections.ts";
import type { Monitors } from "./monitors.ts";
import {
  isAnswer,
  isChoice,
  isOutside,
  isSilent,
  isUnchanged,
  violatesStepInvariant,
  digestOf,
  type StepResult,
  type TimerChange,
} from "./step-result.ts";

/** A node before its step. */
interface NodeBeforeStep {
  readonly node: NodeId;
  readonly host: number;
  /** The id of the protocol state if the step could leave the host unchanged, and otherwise -1. */
  readonly state: number;
  readonly disk: number;
  readonly timers: readonly string[];
  /** Whether the input has several outcomes. */
  readonly chooses: boolean;
}

/** The effects that a node performs, which a crash may cut short. Many steps share them. */
interface Performed<V extends ProtocolTypes> {
  readonly effects: readonly Effect<V>[];
  readonly sends: readonly Extract<Effect<V>, { kind: "send" }>[];
  readonly sent: readonly number[];
  /** The id of the last value written, if any. */
  readonly disk: number | undefined;
  readonly changesTimers: boolean;
}

/** A shared empty array, to save memory. */
const none: readonly never[] = [];

/**
 * The transition cache, which maps (host, event) to the result of each outcome. Almost every transition of a search is
 * a hit, so the speed of the protocol's code hardly matters.
 */
export class Steps<V extends ProtocolTypes> {
  readonly #results: (readonly StepResult[])[] = [];
  /** Maps (host, event) to an index into {@link #results}. */
  readonly #known = new PairMap();
  #count = 0;
  readonly #model: Model<V>;
  readonly #handlers: HandlerCache<V>;
  readonly #events: Events<V>;
  readonly #hosts: Hosts<V>;
  readonly #monitors: Monitors<V>;
  readonly #within: Constraint<V>;
  readonly #sometimes: readonly Sometimes<V>[];
  readonly #isCutShort: boolean;
  readonly #keepsOrder: boolean;
  readonly #awaitsAnswers: boolean;
  /** In a model with `time`, the steps that read their clock, keyed by time as well. */
  readonly #timedResults = new Map<string, readonly StepResult[]>();
  /** By node, and then by the number of effects before the crash. */
  readonly #interruptedStarts: StepResult[][] = [];
  /** By node, then by the id of the effects, and then by how many of them are performed. */
  readonly #prefixes: Performed<V>[][][] = [];
  #prefixBytes = 0;
  /** Whether any input has had several outcomes. */
  hasChoices = false;

  constructor(
    model: Model<V>,
    tables: {
      readonly handlers: HandlerCache<V>;
      readonly events: Events<V>;
      readonly hosts: Hosts<V>;
      readonly monitors: Monitors<V>;
    },
  ) {
    const { most = 0, strikes = "within steps" } = model.crashes ?? {};
    this.#model = model;
    this.#handlers = tables.handlers;
    this.#events = tables.events;
    this.#hosts = tables.hosts;
    this.#monitors = tables.monitors;
    this.#within = model.within ?? { name: "everything" };
    this.#sometimes = model.sometimes ?? [];
    this.#isCutShort = most > 0 && strikes === "within steps";
    this.#keepsOrder = model.network?.kind === "fifo";
    this.#awaitsAnswers = model.requestOrder === "one at a time";
  }

  get bytes(): number {
    return this.#handlers.bytes + this.#known.bytes + this.#prefixBytes + 160 * this.#count;
  }

  /**
   * Returns every outcome of an event at a host.
   * @throws StepFault
   */
  of(host: number, event: number): readonly StepResult[] {
    const known = this.#known.get(host, event);
    return known >= 0 ? this.#results[known]! : this.#compute(host, event);
  }

  /** Like {@link of}, but never calls the protocol, and returns no outcomes on a cache miss. */
  cached(host: number, event: number): readonly StepResult[] {
    return this.#results[this.#known.get(host, event)] ?? [];
  }

  /**
   * Like {@link of}, for a model with `time` in which the node's clock reads `now`.
   * @throws StepFault
   */
  at(now: Time, host: number, event: number): readonly StepResult[] {
    const known = this.#known.get(host, event);
    if (known >= 0) return this.#results[known]!;
    const key = `${now} ${host} ${event}`;
    return this.#timedResults.get(key) ?? this.#compute(host, event, { now, key });
  }

  /** The effects of a first start, which {@link of} or {@link at} must already have accepted. */
  effectsOfStart(host: number, start: number): readonly Effect<V>[] {
    return this.#firstStart(host, start).effects;
  }

  /** The result of a first start in which the node crashes after this many effects, which may be none. */
  interruptedStart(host: number, start: number, crashAfter: number): StepResult {
    const { node, disk } = this.#hosts.value(host);
    const before = { node, host, state: -1, disk, timers: none, chooses: false };
    return ((this.#interruptedStarts[node] ??= [])[crashAfter] ??= this.#resultOf(
      before,
      this.#firstStart(host, start),
      crashAfter,
    ));
  }

  #firstStart(host: number, start: number): HandlerResult<V> {
    const { node, disk } = this.#hosts.value(host);
    return this.#handlers.of(this.#handlers.initial(node), start, disk, this.#model.time && 0)[0]!;
  }

  /** The keys of the cache, as consecutive pairs of host and event. */
  get asked(): Int32Array {
    return this.#known.entries().filter((_, index) => index % 3 < 2);
  }

  /**
   * Hashes the results of these (host, event) pairs.
   * @throws StepFault
   */
  digest(asked: Int32Array): number {
    let digest = 0;
    for (let at = 0; at < asked.length; at += 2) {
      const [host, event] = [asked[at]!, asked[at + 1]!];
      digest = (digest + digestOf(this.of(host, event), mix(host, event))) | 0;
    }
    return digest;
  }

  #compute(
    host: number,
    event: number,
    clock?: { readonly now: Time; readonly key: string },
  ): readonly StepResult[] {
    const { node, state, disk, timers } = this.#hosts.value(host);
    const trigger = this.#events.value(event);
    const isRestart = trigger.kind === "restart";
    const outcomes = this.#handlers.of(
      isRestart ? this.#handlers.initial(node) : state,
      event,
      disk,
      clock?.now,
    );
    const before: NodeBeforeStep = {
      node,
      host,
      state: isRestart || trigger.kind === "timer" ? -1 : state,
      disk: isRestart && trigger.disk === "lost" ? this.#handlers.disks.id(null) : disk,
      timers: trigger.kind === "timer" ? timers.filter((timer) => timer !== trigger.timer) : timers,
      chooses: outcomes.length > 1,
    };
    if (before.chooses) requireMayChoose(this.#model, node, outcomes[0]!.input);
    this.hasChoices ||= before.chooses;
    const isCutShort = this.#isCutShort && mayCrash(this.#model, node);
    const results = outcomes.map((answer) => {
      const whole = this.#resultOf(before, answer, null);
      if (isCutShort && answer.effects.length > 1)
        whole.crashVariants = answer.effects
          .slice(1)
          .map((_, index) => this.#resultOf(before, answer, index + 1));
      return whole;
    });
    if (clock !== undefined && outcomes.some(({ hasReadClock }) => hasReadClock))
      this.#timedResults.set(clock.key, results);
    else this.#known.add(host, event, this.#results.push(results) - 1);
    return results;
  }

  #resultOf(before: NodeBeforeStep, answer: HandlerResult<V>, crashAfter: number | null): StepResult {
    const { node } = before;
    const isUp = crashAfter === null;
    const count = crashAfter ?? answer.effects.length;
    const prefixes = ((this.#prefixes[node] ??= [])[answer.effectsId] ??= []);
    const prefix = (prefixes[count] ??= this.#performed(answer, count));
    const { effects: performed, sends, sent } = prefix;
    const isSame = isUp && performed.length === 0 && answer.state === before.state;
    const host = isSame ? before.host : this.#hostAfter(before, isUp ? answer.state : -1, prefix);
    const isWithin =
      (!isUp || (this.#within.state?.(this.#handlers.states.value(answer.state), node) ?? true)) &&
      sends.every(({ to, message }) => this.#within.message?.(message, node, to) ?? true);
    const stepViolation = isUp && answer.input.kind !== "start" ? this.#brokenBy(before, answer) : null;
    this.#count++;
    return {
      host,
      sent,
      label: this.#monitors.label(node, answer, performed.length, stepViolation),
      sometimesBits: satisfiedBits(this.#sometimes, node, answer.input, performed),
      flags:
        flagsOf(host === before.host, performed, isWithin) |
        (before.chooses ? isChoice : 0) |
        (stepViolation === null ? 0 : violatesStepInvariant) |
        (this.#awaitsAnswers && performed.some(({ kind }) => kind === "decide") ? isAnswer : 0),
      timers: isUp && this.#model.time !== undefined ? this.#timerChangesIn(node, performed) : none,
      crashVariants: none,
    };
  }

  #performed(answer: HandlerResult<V>, count: number): Performed<V> {
    const effects = answer.effects.slice(0, count);
    const sent = answer.sent.slice(0, count).filter((message) => message >= 0);
    if (!this.#keepsOrder) sent.sort((a, b) => a - b);
    this.#prefixBytes += 200 + 24 * count;
    const write = effects.findLast((effect) => effect.kind === "persist");
    return {
      effects,
      sends: effects.filter((effect) => effect.kind === "send"),
      sent,
      disk: write && this.#handlers.disks.id(write.value),
      changesTimers: effects.some(({ kind }) => kind === "set-timer" || kind === "cancel-timer"),
    };
  }

  #brokenBy({ node, host }: NodeBeforeStep, answer: HandlerResult<V>): Broken | null {
    const { states } = this.#handlers;
    return brokenByStep(
      this.#model.stepInvariants,
      node,
      states.value(this.#hosts.value(host).state),
      states.value(answer.state),
    );
  }

  #timerChangesIn(node: NodeId, performed: readonly Effect<V>[]): readonly TimerChange[] {
    const changes = new Map<number, TimerChange>();
    for (const effect of performed) {
      if (effect.kind !== "set-timer" && effect.kind !== "cancel-timer") continue;
      const timer = this.#events.id({ kind: "timer", node, timer: effect.timer });
      changes.set(timer, { timer, after: effect.kind === "set-timer" ? effect.after : null });
    }
    return [...changes.values()];
  }

  /** @param state -1 after a crash. */
  #hostAfter({ node, disk, timers }: NodeBeforeStep, state: number, performed: Performed<V>): number {
    const isUp = state >= 0;
    return this.#hosts.id({
      node,
      isUp,
      state,
      disk: performed.disk ?? disk,
      timers: !isUp ? [] : performed.changesTimers ? timersAfter(timers, performed.effects) : timers,
    });
  }
}

/** @throws ModelFault if the search does not support `choose` in this step. */
function requireMayChoose<V extends ProtocolTypes>(model: Model<V>, node: NodeId, input: Input<V>): void {
  const fail = (rest: string): never => {
    throw new ModelFault(`Node ${node} of ${model.protocol.name} calls \`choose\` ${rest}.`);
  };
  if (input.kind === "start" && input.persisted === null)
    fail(
      "when it first starts, but a search needs a single initial state: set a timer at the start, and choose when it fires",
    );
  if (model.listeners?.includes(node) === true)
    fail("but is listed in model.listeners: remove it from that list");
  if (input.kind === "message" && model.network?.kind === "set" && model.eventually !== undefined)
    fail(
      'on a message, which a network of kind "set" delivers repeatedly: to check `eventually`, use another kind of network',
    );
}

function flagsOf(
  isSameHost: boolean,
  performed: readonly Effect<ProtocolTypes>[],
  isWithin: boolean,
): number {
  const sendsNothing = performed.every(({ kind }) => kind !== "send");
  return (
    (isSameHost && sendsNothing ? isUnchanged : 0) |
    (isSameHost && performed.length === 0 ? isSilent : 0) |
    (isWithin ? 0 : isOutside)
  );
}

function timersAfter(
  timers: readonly string[],
  performed: readonly Effect<ProtocolTypes>[],
): readonly string[] {
  const running = new Set(timers);
  for (const effect of performed) {
    if (effect.kind === "set-timer") running.add(effect.timer);
    if (effect.kind === "cancel-timer") running.delete(effect.timer);
  }
  return [...running].sort();
}

function satisfiedBits<V extends ProtocolTypes>(
  sometimes: readonly Sometimes<V>[],
  node: NodeId,
  input: Input<V>,
  performed: readonly Effect<V>[],
): number {
  let bits = 0;
  for (let index = 0; index < sometimes.length; index++) {
    const entry = sometimes[index]!;
    if (
      "event" in entry &&
      (entry.event(node, input) || performed.some((effect) => entry.event(node, effect)))
    )
      bits |= 1 << index;
  }
  return bits;
}
