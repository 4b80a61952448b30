/** Runs tasks one at a time, in order. If the queue is idle, a task starts synchronously. */
export class SerialQueue {
  /** Resolves when the last queued task has settled; undefined while the queue is idle. */
  #end: Promise<void> | undefined;

  get isIdle(): boolean {
    return this.#end === undefined;
  }

  async run<T>(task: () => Promise<T>): Promise<T> {
    const turn = this.#end ? this.#end.then(task) : task();
    const end: Promise<void> = turn.then(
      () => this.#finish(end),
      () => this.#finish(end),
    );
    this.#end = end;
    return turn;
  }

  #finish(end: Promise<void>): void {
    if (this.#end === end) this.#end = undefined;
  }
}
