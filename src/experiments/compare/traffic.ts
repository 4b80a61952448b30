import type { TraceEvent } from "../../engine/sim/index.ts";

/** Counts messages between different nodes, and writes to disk. Periodic heartbeats and their acknowledgements are left out. */
export class Traffic {
  messages = 0;
  writes = 0;
  readonly #isHeartbeat: (message: unknown) => boolean;
  readonly #periodic = new Set<number>();
  /** Whether the current step was caused by a timer or by a periodic heartbeat. */
  #isIdle = false;

  constructor(isHeartbeat: (message: unknown) => boolean = () => false) {
    this.#isHeartbeat = isHeartbeat;
  }

  start(): void {
    this.messages = this.writes = 0;
  }

  countMessage(): void {
    this.messages++;
  }

  observe(event: TraceEvent): void {
    if (event.kind === "timer" || event.kind === "request") this.#isIdle = event.kind === "timer";
    else if (event.kind === "deliver") this.#isIdle = this.#periodic.delete(event.id);
    else if (event.kind === "persist") this.writes++;
    else if (event.kind === "send" && this.#isIdle && this.#isHeartbeat(event.message))
      this.#periodic.add(event.id);
    else if (event.kind === "send" && event.to !== event.node) this.messages++;
  }
}
