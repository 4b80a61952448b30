/**
 * The limits on a user's `step`, and the sentences for a step that exceeds one. `check`, `verify`, `cluster run` and `grade`
 * all use these. Time and memory have to be watched from outside the step: see `tools/step-guard`.
 */
import {
  formatData,
  largestField,
  sizeOf,
  type Input,
  type NodeId,
  type ProtocolTypes,
  type Transition,
} from "../../protocols/core/index.ts";
import { formatCount, truncate } from "../../text/index.ts";

export const stepLimits = {
  seconds: 10,
  /** What one step may allocate. */
  megabytes: 512,
  /** The size of a state, a message or a persisted value as JSON. */
  bytes: 4 * 2 ** 20,
  /** The characters of output that are kept. Printing more is not a fault. */
  printed: { step: 10_000, run: 4_000_000 },
} as const;

/** @param limit such as "10 seconds". */
export const neverEnds = (call: string, limit: string): string =>
  `${call} never ends, or takes far too long: no answer within ${limit}. Is there an endless loop?`;

export const needsTooMuchMemory = (call: string, megabytes: number): string =>
  `${call} needs more memory than the allowed ${megabytes} MB. Does it allocate in a loop, or copy a state that keeps growing?`;

/** What a watcher has observed of a step that it had to stop. */
export type Excess = { readonly seconds: number } | { readonly megabytes: number };

export const excessText = (call: string, excess: Excess): string =>
  "seconds" in excess
    ? neverEnds(call, formatCount(excess.seconds, "second"))
    : needsTooMuchMemory(call, excess.megabytes);

/**
 * The beginning of a sentence about a failed step, such as `Server 0 failed when its timer "retry" fired`.
 *
 * @param servers the number of servers, if the nodes after them are clients.
 */
export function failedStep(self: NodeId, input: Input<ProtocolTypes>, servers?: number): string {
  return `${servers === undefined ? "Node" : "Server"} ${self} failed ${occasion(input, servers)}`;
}

function occasion(input: Input<ProtocolTypes>, servers: number | undefined): string {
  switch (input.kind) {
    case "start":
      return input.persisted === null ? "on start" : "on restart";
    case "timer":
      return `when its timer ${JSON.stringify(input.timer)} fired`;
    case "request":
      return `on the request ${truncate(formatData(input.request))}`;
    case "message": {
      const sender = servers === undefined ? `node ${input.from}` : nameOf(input.from, servers);
      return `on the message ${truncate(formatData(input.message))} from ${sender}`;
    }
  }
}

/** Clients are called by their node ids, because those are what a server's state and messages contain. */
export const nameOf = (node: NodeId, servers: number): string =>
  `${node < servers ? "server" : "client"} ${node}`;

/** Sizes are forgotten after this many steps, because a step may have changed an object in place. */
const stepsPerCache = 64;

/** Checks the results of successive steps against {@link stepLimits}. */
export class SizeGuard {
  #known = new WeakMap<object, number>();
  #steps = 0;

  sizeOf(data: unknown): number {
    return sizeOf(data, this.#known);
  }

  /** Says which part of a result is too large, as the end of a sentence; null if none is. */
  problem({ state, effects }: Transition<ProtocolTypes>, limit: number = stepLimits.bytes): string | null {
    if (++this.#steps % stepsPerCache === 0) this.#known = new WeakMap();
    if (this.sizeOf(state) > limit) return this.tooLarge("its state", state, limit);
    let previous = state;
    for (const effect of effects) {
      if (effect.kind !== "send" && effect.kind !== "persist") continue;
      const data = effect.kind === "send" ? effect.message : effect.value;
      if (data !== previous && this.sizeOf(data) > limit)
        return this.tooLarge(effect.kind === "send" ? "a message" : "the persisted value", data, limit);
      previous = data;
    }
    return null;
  }

  tooLarge(what: string, data: unknown, limit: number = stepLimits.bytes): string {
    const field = truncate(largestField(data, this.#known), 80);
    const where = field === "" ? "" : `, mostly in \`${field}\``;
    return `${what} has grown to more than ${Math.floor(limit / 2 ** 20)} MB${where}. Keep only what later steps need.`;
  }
}

const outputOmitted = " … (further output omitted)\n";

/** Cuts output as it is printed, so that a step that prints without end costs no memory. */
export class OutputLimit {
  #leftInStep: number = stepLimits.printed.step;
  #leftInRun: number;

  constructor(inRun: number = stepLimits.printed.run) {
    this.#leftInRun = inRun;
  }

  get isReached(): boolean {
    return this.#leftInStep < 0 || this.#leftInRun < 0;
  }

  beginStep(): void {
    this.#leftInStep = stepLimits.printed.step;
  }

  /** The part of the text that fits, followed by a note if it is the last. */
  take(text: string): string {
    if (this.isReached) return "";
    const kept = text.slice(0, Math.min(this.#leftInStep, this.#leftInRun));
    this.#leftInStep -= text.length;
    this.#leftInRun -= Math.min(text.length, kept.length + 1);
    // `join` copies, whereas a concatenated slice would keep the whole text in memory.
    return this.isReached ? [kept, outputOmitted].join("") : text;
  }
}
