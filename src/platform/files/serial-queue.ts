/** Runs tasks one at a time, in order. If the queue is idle, a task starts synchronously. */
export class SerialQueue {
  /** Resolves when the last queued task has settled; undefined while the queue is idle. */
  #tail: Promise<void> | undefined;

  get isIdle(): boolean {
    return this.#tail === undefined;
  }

  async run<T>(task: () => Promise<T>): Promise<T> {
    const result = this.#tail ? this.#tail.then(task) : task();
    const tail: Promise<void> = result.then(
      () => this.#finish(tail),
      () => this.#finish(tail),
    );
    this.#tail = tail;
    return result;
  }

  #finish(tail: Promise<void>): void {
    if (this.#tail === tail) this.#tail = undefined;
  }
}
