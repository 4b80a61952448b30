/** Drives a program by hand, to learn about it or to bring it into a state. It sees only what the nodes send, save and decide. */
import { guardedProtocol, namesOf, type Model } from "../../engine/check/index.ts";
import type {
  Chooser,
  Effect,
  Input,
  LoggedEvent,
  NodeId,
  Protocol,
  ProtocolTypes,
  ScriptAction,
} from "../../protocols/core/index.ts";

type V = ProtocolTypes;

export type Message = { readonly kind: string } & Readonly<Record<string, unknown>>;

export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** An edit may make two nodes answer each other forever. */
const maxDeliveries = 1_000;

const first: Chooser = (options) => options[0]!;

export class Rehearsal {
  readonly script: ScriptAction<V>[] = [];
  readonly sent: Envelope[] = [];
  readonly decisions: { readonly node: NodeId; readonly decision: unknown }[] = [];
  /** The messages of nodes that do not run the program, such as clients and liars. */
  readonly supplied: Envelope[] = [];
  /** The sends, deliveries and decisions, in order. */
  readonly events: LoggedEvent[] = [];
  readonly #protocol: Protocol<V>;
  readonly #states: unknown[];
  readonly #inputs: Input<V>[][];
  readonly #disks = new Map<NodeId, unknown>();
  #inFlight: Envelope[] = [];
  #timers: { readonly node: NodeId; readonly timer: string; readonly dueAt: number }[] = [];
  /** Only timers take time. */
  #now = 0;

  /** @param nodes how many to start, or the states in which they already are. */
  constructor(protocol: Protocol<V>, nodes: number | readonly unknown[]) {
    const isNew = typeof nodes === "number";
    // The wrapper hides the class from the guard, which would take the clients for missing servers.
    const wrapped: Protocol<V> = {
      ...protocol,
      step: (state, input, context) => protocol.step(state, input, context),
    };
    this.#protocol = isNew ? guardedProtocol(wrapped, Infinity) : protocol;
    this.#states = isNew ? Array.from({ length: nodes }, (_, node) => protocol.initial(node)) : [...nodes];
    this.#inputs = this.#states.map(() => []);
    if (isNew) for (const node of this.#states.keys()) this.#step(node, { kind: "start", persisted: null });
  }

  request(node: NodeId, request: Message): void {
    this.script.push({ kind: "request", node, request });
    this.#step(node, { kind: "request", request });
  }

  timer(node: NodeId, timer: string): void {
    this.script.push({ kind: "timer", node, timer });
    this.#stop(node, timer);
    this.#step(node, { kind: "timer", timer });
  }

  /** Fires the first timer that is due at one of these nodes, if any is running. */
  awaitTimer(among: readonly NodeId[]): void {
    const [next] = this.#timers.filter(({ node }) => among.includes(node)).sort((a, b) => a.dueAt - b.dueAt);
    if (next === undefined) return;
    this.#now = Math.max(this.#now, next.dueAt);
    this.timer(next.node, next.timer);
  }

  get inFlight(): readonly Envelope[] {
    return this.#inFlight;
  }

  restart(node: NodeId): void {
    this.script.push({ kind: "crash", node }, { kind: "restart", node, disk: "kept" });
    this.#states[node] = this.#protocol.initial(node);
    this.#timers = this.#timers.filter((running) => running.node !== node);
    this.#step(node, { kind: "start", persisted: this.#disks.get(node) ?? null });
  }

  /** Delivers a message that is not in flight: a duplicate, or one of a node that does not run the program. */
  supply(from: NodeId, to: NodeId, message: Message): void {
    this.supplied.push({ from, to, message });
    this.#arrive({ from, to, message });
  }

  /** Delivers the chosen messages in the order in which they were sent, including those that this causes, until `isDone`. */
  deliver(isChosen: (envelope: Envelope) => boolean, isDone = (): boolean => false): void {
    for (let at = 0, count = 0; at < this.#inFlight.length && count < maxDeliveries && !isDone();) {
      const envelope = this.#inFlight[at]!;
      if (envelope.to >= this.#states.length || !isChosen(envelope)) at++;
      else {
        this.#inFlight.splice(at, 1);
        this.#arrive(envelope);
        count++;
      }
    }
  }

  /** Delivers the messages between one node and each of the others in turn, until `isDone`. Returns how many it has taken. */
  exchange(node: NodeId, others: readonly NodeId[], isDone = (): boolean => false): number {
    let count = 0;
    for (const other of others) {
      if (isDone()) break;
      count++;
      this.deliver(
        ({ from, to }) => (from === node && to === other) || (from === other && to === node),
        isDone,
      );
    }
    return count;
  }

  /** Loses every message that is in flight. */
  lose(): void {
    this.#inFlight = [];
  }

  /** Whether both the drains and the pumps have been decided. A replay under the lesson's properties has the last word. */
  get disagrees(): boolean {
    const text = JSON.stringify(this.decisions);
    return text.includes('"drains"') && text.includes('"pumps"');
  }

  /** The messages of one kind, from this position in {@link sent} on. */
  sentOf(kind: string, since = 0): readonly Envelope[] {
    return this.sent.filter(({ message }, at) => at >= since && message.kind === kind);
  }

  #stop(node: NodeId, timer: string): void {
    this.#timers = this.#timers.filter((running) => running.node !== node || running.timer !== timer);
  }

  #arrive({ from, to, message }: Envelope): void {
    this.script.push({ kind: "deliver", from, to, message });
    this.events.push({ kind: "deliver", node: to, from, message });
    this.#step(to, { kind: "message", from, message });
  }

  #step(self: NodeId, input: Input<V>): void {
    const { state, effects } = this.#protocol.step(this.#states[self], input, {
      self,
      now: 0,
      choose: first,
    });
    this.#states[self] = state;
    this.#inputs[self]!.push(input);
    for (const effect of effects) {
      if (effect.kind === "decide") this.decisions.push({ node: self, decision: effect.decision });
      if (effect.kind === "decide" || effect.kind === "send") this.events.push({ ...effect, node: self });
      if (effect.kind === "persist") this.#disks.set(self, effect.value);
      if ("timer" in effect) this.#stop(self, effect.timer);
      if (effect.kind === "set-timer") {
        // Each node takes another part of the range, as if the random choices had avoided a duel.
        const { min, max } = effect.after;
        const dueAt = this.#now + min + ((max - min) * self) / this.#states.length;
        this.#timers.push({ node: self, timer: effect.timer, dueAt });
      }
      if (effect.kind !== "send") continue;
      const envelope = { from: self, to: effect.to, message: effect.message as Message };
      this.sent.push(envelope);
      this.#inFlight.push(envelope);
    }
  }

  /**
   * A model that begins where this run ends, because each node repeats its part of the run when it starts with an empty disk.
   * @param kept the effects of that run which the model's properties and pictures need to see. The others are lost.
   */
  before(
    model: Model<V>,
    kept: (effects: readonly Effect<V>[], node: NodeId) => readonly Effect<V>[],
  ): Model<V> {
    const { protocol } = model;
    const step: Protocol<V>["step"] = (state, input, context) => {
      const inputs =
        input.kind === "start" && input.persisted === null ? this.#inputs[context.self] : undefined;
      if (inputs === undefined) return protocol.step(state, input, context);
      let result = { state, effects: [] as readonly Effect<V>[] };
      for (const earlier of inputs) {
        const next = protocol.step(result.state, earlier, context);
        result = { state: next.state, effects: [...result.effects, ...next.effects] };
      }
      return { state: result.state, effects: kept(result.effects, context.self) };
    };
    return { ...model, protocol: { ...protocol, step } };
  }
}

/** A model in which these nodes run no code, and only send the given messages when they start. */
export function withOutsiders(
  model: Model<V>,
  outsiders: readonly NodeId[],
  messages: readonly Envelope[],
): Model<V> {
  const { protocol } = model;
  const sends = namesOf(model).map((_, node) =>
    messages.flatMap(({ from, to, message }) =>
      from === node ? ({ kind: "send", to, message } as const) : [],
    ),
  );
  const step: Protocol<V>["step"] = (state, input, context) =>
    outsiders.includes(context.self)
      ? { state, effects: input.kind === "start" ? sends[context.self]! : [] }
      : protocol.step(state, input, context);
  return { ...model, protocol: { ...protocol, step } };
}
