/** The operations that the queue needs on an iframe. */
export interface QueuedFrame {
  /** Inserts the frame into the page. */
  readonly start: () => void;
  /** Removes the frame temporarily. */
  readonly pause: () => void;
  /** Removes the frame until the reader restarts it. */
  readonly stop: () => void;
}

/** Long enough for a large figure on a slow machine. */
const loadTimeoutMs = 8_000;

/** How long the browser takes to end a process after its last frame has been removed. */
const processExitMs = 600;

/**
 * Starts sandboxed output frames one at a time. The browser runs them all in one process, so an infinite loop in one
 * would leave the others blank, even after its own frame has been removed. When a frame times out, the queue therefore
 * removes all frames, which ends the process, and restarts those that were not at fault.
 */
export class FrameQueue {
  readonly #running = new Set<QueuedFrame>();
  #queue: readonly QueuedFrame[] = [];
  #current: QueuedFrame | null = null;
  #hasLoaded = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Queues the frame to be started. */
  enter(frame: QueuedFrame): void {
    this.#queue = [...this.#queue, frame];
    this.#next();
  }

  leave(frame: QueuedFrame): void {
    this.#queue = this.#queue.filter((each) => each !== frame);
    this.#running.delete(frame);
    if (this.#current === frame) this.#advance();
  }

  /** Call this when the frame has loaded and its scripts are about to run. */
  loaded(frame: QueuedFrame): void {
    if (this.#current === frame) this.#hasLoaded = true;
  }

  /** Call this when the frame's scripts have run. */
  shown(frame: QueuedFrame): void {
    if (this.#current !== frame) return;
    this.#running.add(frame);
    this.#advance();
  }

  #advance(): void {
    clearTimeout(this.#timer);
    this.#current = null;
    this.#next();
  }

  #next(): void {
    const [first, ...rest] = this.#queue;
    if (!first || this.#current) return;
    this.#queue = rest;
    this.#current = first;
    this.#hasLoaded = false;
    this.#timer = setTimeout(() => this.#onTimeout(first), loadTimeoutMs);
    first.start();
  }

  #onTimeout(timedOut: QueuedFrame): void {
    const others = [...this.#running];
    this.#running.clear();
    // If the frame never even loaded, an earlier one is blocking the process. We cannot tell which, so stop them all.
    const wasBlocked = !this.#hasLoaded && others.length > 0;
    const [stopped, restarted] = wasBlocked ? [others, [timedOut]] : [[timedOut], others];
    for (const frame of restarted) frame.pause();
    for (const frame of stopped) frame.stop();
    this.#queue = [...restarted, ...this.#queue];
    this.#timer = setTimeout(() => this.#advance(), processExitMs);
  }
}
