import type {
  Answered,
  Chooser,
  Effect,
  Input,
  NodeId,
  Protocol,
  Random,
  TimerSpan,
  ProtocolTypes,
} from "../../protocols/core/index.ts";
import { isolated, type NodeCode } from "../../engine/sim/index.ts";
import { isAnswer } from "../../tools/protocol-file/import.ts";

/** A node's stable storage. Of the `writes` writes so far, the first `synced` are durable. */
export interface Disk {
  readonly writes: number;
  readonly synced: number;
  write(value: unknown): void;
}

export interface NodeRunnerOptions<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly self: NodeId;
  readonly journal: Disk;
  /** The source of timer durations and of the steps' random choices. */
  readonly random: Random;
  readonly send: (to: NodeId, message: V["message"]) => void;
  readonly answer: (answer: Answered) => void;
  /** Called when the protocol throws an exception. */
  readonly onError: (error: unknown) => void;
}

type Outward<V extends ProtocolTypes> = Extract<Effect<V>, { readonly kind: "send" | "decide" }>;

/**
 * Runs one node of a protocol on a real clock, disk and network, as the simulator does on virtual ones.
 *
 * Invariant: a message or response is released only when everything persisted before it is durable. The node continues
 * to take steps while it waits for the disk.
 */
export class NodeRunner<V extends ProtocolTypes> {
  readonly #options: NodeRunnerOptions<V>;
  readonly #code: NodeCode<V>;
  readonly #timers = new Map<string, NodeJS.Timeout>();
  #state: V["state"];
  /** The effects that are waiting for the disk, each with the number of writes that must be durable first. */
  #outbox: { readonly effect: Outward<V>; readonly after: number }[] = [];

  constructor(options: NodeRunnerOptions<V>) {
    this.#options = options;
    // Isolate the protocol's data, because the journal and the outbox keep references to it across later steps.
    this.#code = isolated(options.protocol);
    this.#state = this.#code.initial(options.self);
  }

  step(input: Input<V>): void {
    const { self, random, onError } = this.#options;
    const choose: Chooser = (options) => random.pick(options);
    try {
      const context = { self, now: Math.round(performance.now() * 1_000), choose };
      const { state, effects } = this.#code.step(this.#state, input, context);
      this.#state = state;
      for (const effect of effects) this.#perform(effect);
    } catch (error) {
      onError(error);
    }
  }

  onSynced(writes: number): void {
    const waiting = this.#outbox.findIndex(({ after }) => after > writes);
    const ready = this.#outbox.splice(0, waiting === -1 ? this.#outbox.length : waiting);
    for (const { effect } of ready) this.#release(effect);
  }

  #perform(effect: Effect<V>): void {
    const { journal } = this.#options;
    switch (effect.kind) {
      case "persist":
        // JSON has no `undefined`.
        journal.write(effect.value ?? null);
        return;
      case "set-timer":
        this.#setTimer(effect.timer, effect.after);
        return;
      case "cancel-timer":
        clearTimeout(this.#timers.get(effect.timer));
        return;
      case "send":
      case "decide":
        if (journal.synced === journal.writes) this.#release(effect);
        else this.#outbox.push({ effect, after: journal.writes });
    }
  }

  #setTimer(timer: V["timer"], { min, max }: TimerSpan): void {
    clearTimeout(this.#timers.get(timer));
    const wait = this.#options.random.integer(min, max) / 1_000;
    this.#timers.set(
      timer,
      setTimeout(() => this.step({ kind: "timer", timer }), wait),
    );
  }

  #release(effect: Outward<V>): void {
    const { self, send, answer } = this.#options;
    if (effect.kind === "decide") {
      if (isAnswer(effect.decision)) answer(effect.decision);
    } else if (effect.to === self) {
      setImmediate(() => this.step({ kind: "message", from: self, message: effect.message }));
    } else {
      send(effect.to, effect.message);
    }
  }
}
