/** Terminal support for long-running commands: graceful shutdown on a signal, and a progress line. */

/** Closes the server gracefully on the first signal, and exits immediately on the second. */
export function stopOnSignal(server: { close(): Promise<void> }, message: string): void {
  let isStopping = false;
  const stop = async (): Promise<void> => {
    if (isStopping) process.exit(130);
    isStopping = true;
    console.log(`\n${message}`);
    await server.close();
    process.exit(0);
  };
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => void stop());
}

const firstLineMs = 20_000;

/**
 * A progress line that is updated in place on a terminal. If standard error is a file or a pipe, it prints a line after
 * 20 seconds and again whenever the elapsed time has doubled.
 */
export class ProgressLine {
  readonly #terminal = process.stderr.isTTY ? process.stderr : null;
  readonly #since = Date.now();
  #nextLine = firstLineMs;
  #shownAt = 0;

  /** @param text is called only when an update is due. */
  show(text: () => string): void {
    if (this.#terminal === null) {
      if (Date.now() - this.#since < this.#nextLine) return;
      this.#nextLine *= 2;
      process.stderr.write(`${text()}\n`);
      return;
    }
    if (Date.now() - this.#shownAt < 100) return;
    this.#shownAt = Date.now();
    this.#terminal.write(`\r\u001B[K${text().slice(0, this.#terminal.columns - 1)}`);
  }

  clear(): void {
    if (this.#shownAt > 0) this.#terminal?.write("\r\u001B[K");
  }
}
