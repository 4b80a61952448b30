import { LanguageServerGoneError, type CheckerSession } from "./checker-session.ts";

/** Thrown when the type checker is unavailable. The message is meant for the user. */
export class CheckerUnavailableError extends Error {
  override readonly name = "CheckerUnavailableError";
}

/** The timeout of one request, in milliseconds. Only a hung server reaches it. */
const requestTimeoutMs = 20_000;
/** After this many consecutive failures, the server is not restarted. */
const maxFailures = 3;

/** Starts the language server on first use, and restarts it if it exits. */
export class CheckerSupervisor {
  readonly #start: () => Promise<CheckerSession>;
  readonly #log: (problem: unknown) => void;
  #session: Promise<CheckerSession> | undefined;
  /** Set while the server is running. */
  #running: CheckerSession | undefined;
  /** The sessions that were killed after a timeout, which their callers report as such rather than as a crash. */
  readonly #timedOut = new WeakSet<CheckerSession>();
  #failures = 0;
  #isStopped = false;

  constructor(start: () => Promise<CheckerSession>, log: (problem: unknown) => void) {
    this.#start = start;
    this.#log = log;
  }

  /**
   * Runs `task` with a session, synchronously if the server is already running.
   *
   * @throws CheckerUnavailableError
   */
  async use<T>(task: (session: CheckerSession) => T | Promise<T>): Promise<T> {
    const session = this.#running ?? (await this.#started());
    const timer = setTimeout(() => {
      this.#timedOut.add(session);
      session.stop();
    }, requestTimeoutMs);
    try {
      const result = await task(session);
      this.#failures = 0;
      return result;
    } catch (error) {
      if (this.#timedOut.has(session))
        throw new CheckerUnavailableError(
          `The type checker did not respond within ${requestTimeoutMs / 1_000} s.`,
        );
      if (!(error instanceof LanguageServerGoneError)) throw error;
      throw new CheckerUnavailableError(`The type checker has stopped: ${error.message}.`, { cause: error });
    } finally {
      clearTimeout(timer);
    }
  }

  /** Stops the server until it is next used. */
  sleep(): void {
    const session = this.#running;
    this.#running = undefined;
    this.#session = undefined;
    session?.stop();
  }

  stop(): void {
    this.#isStopped = true;
    this.#session?.then(
      (session) => session.stop(),
      () => undefined,
    );
  }

  async #started(): Promise<CheckerSession> {
    if (this.#isStopped || this.#failures >= maxFailures) {
      throw new CheckerUnavailableError("The type checker is unavailable, so cells run unchecked.");
    }
    this.#session ??= this.#begin();
    try {
      return await this.#session;
    } catch (cause) {
      throw new CheckerUnavailableError(`The type checker cannot be started: ${(cause as Error).message}`, {
        cause,
      });
    }
  }

  async #begin(): Promise<CheckerSession> {
    try {
      const session = await this.#start();
      this.#running = session;
      void session.whenExited.then((reason) => this.#onExit(session, reason));
      return session;
    } catch (error) {
      this.#session = undefined;
      this.#failures += 1;
      throw error;
    }
  }

  #onExit(session: CheckerSession, reason: string): void {
    if (this.#running !== session) return;
    this.#session = undefined;
    this.#running = undefined;
    if (this.#isStopped) return;
    this.#failures += 1;
    if (!this.#timedOut.has(session)) this.#log(`The type checker has stopped: ${reason}.`);
    // Restart at once, so that the next cell does not have to wait.
    if (this.#failures < maxFailures) this.#started().catch(this.#log);
  }
}
