/** The maximum length of a log entry, in characters. */
const maxLength = 4_000;

/** Writes to the kernel's stderr, which a Jupyter server usually stores in its log. */
export function log(problem: unknown): void {
  const { isAdmitted, dropped } = limit.admit(performance.now());
  if (!isAdmitted) return;
  const text = problem instanceof Error ? (problem.stack ?? problem.message) : String(problem);
  const droppedNote = dropped > 0 ? `[kernel] Earlier lines dropped by the rate limit: ${dropped}.\n` : "";
  process.stderr.write(`${droppedNote}[kernel] ${text.slice(0, maxLength)}\n`);
}

/** The capacity of the token bucket: how many lines may be logged in a burst. */
const burst = 50;
/** The refill rate of the token bucket, in lines per second. */
const perSecond = 2;

interface LineDecision {
  readonly isAdmitted: boolean;
  /** How many lines were dropped since the last one that was logged. */
  readonly dropped: number;
}

/** A token bucket that limits how fast a log grows. */
export class LineLimit {
  #tokens = burst;
  #lastRefill = 0;
  #dropped = 0;

  /** @param now a monotonic time in milliseconds. */
  admit(now: number): LineDecision {
    this.#tokens = Math.min(burst, this.#tokens + ((now - this.#lastRefill) / 1_000) * perSecond);
    this.#lastRefill = now;
    if (this.#tokens < 1) {
      this.#dropped += 1;
      return { isAdmitted: false, dropped: this.#dropped };
    }
    this.#tokens -= 1;
    const dropped = this.#dropped;
    this.#dropped = 0;
    return { isAdmitted: true, dropped };
  }
}

const limit = new LineLimit();
