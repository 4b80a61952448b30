import type {
  Answered,
  Chooser,
  Effect,
  Input,
  NodeId,
  Protocol,
  Random,
  TimerSpan,
  Vocabulary,
} from "../../../protocols/core/index.ts";
import { isolated, type NodeCode } from "../../../engine/sim/index.ts";
import { isAnswer } from "../../protocol-file/import.ts";

/** Where a node writes. It says how often it was written to, and how many of these writes are safe. */
export interface Disk {
  readonly writes: number;
  readonly synced: number;
  write(value: unknown): void;
}

export interface NodeRunnerOptions<V extends Vocabulary> {
  readonly protocol: Protocol<V>;
  readonly self: NodeId;
  readonly journal: Disk;
  /** Draws how long timers run, and what steps choose. */
  readonly random: Random;
  readonly send: (to: NodeId, message: V["message"]) => void;
  readonly answer: (answer: Answered) => void;
  /** The protocol's own code has thrown. */
  readonly onError: (error: unknown) => void;
}

type Outward<V extends Vocabulary> = Extract<Effect<V>, { readonly kind: "send" | "decide" }>;

/**
 * Runs one node of a protocol on a real clock, disk and network, where the simulator runs it on virtual ones.
 *
 * Effects happen in their order: a message or an answer leaves when all that was persisted before it is safe on disk.
 * Meanwhile the node takes further steps.
 */
export class NodeRunner<V extends Vocabulary> {
  readonly #options: NodeRunnerOptions<V>;
  readonly #code: NodeCode<V>;
  readonly #timers = new Map<string, NodeJS.Timeout>();
  #state: V["state"];
  /** What waits for the disk: each effect with the number of writes before it. */
  #outbox: { readonly effect: Outward<V>; readonly after: number }[] = [];

  constructor(options: NodeRunnerOptions<V>) {
    this.#options = options;
    // The journal and the outbox hold on to data while the node takes further steps.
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
