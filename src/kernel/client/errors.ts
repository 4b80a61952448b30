/** Why a kernel's process exited. */
export type ExitReason =
  | { readonly kind: "shut-down" }
  | { readonly kind: "restarted" }
  | {
      readonly kind: "died";
      readonly code: number | null;
      readonly signal: NodeJS.Signals | null;
      /** The last lines of the kernel's output. */
      readonly lastOutput: string;
    };

/** Thrown when no kernelspec has the requested name. */
export class KernelNotFoundError extends Error {
  override readonly name = "KernelNotFoundError";
  readonly known: readonly string[];

  constructor(requested: string, known: readonly string[], problems: readonly string[] = []) {
    const details = problems.length > 0 ? ` (${problems.join("; ")})` : "";
    super(`There is no kernel named "${requested}". Available kernels: ${known.join(", ")}.${details}`);
    this.known = known;
  }
}

/** Thrown when the kernel's process cannot be spawned, exits at once, or never replies. */
export class KernelStartError extends Error {
  override readonly name = "KernelStartError";
  /** The last lines of the kernel's output. */
  readonly lastOutput: string;

  constructor(kernel: string, reason: string, lastOutput: string, options?: ErrorOptions) {
    const output = lastOutput === "" ? "It printed nothing." : `Its last output was:\n${lastOutput}`;
    super(`The kernel "${kernel}" did not start: ${reason}. ${output}`, options);
    this.lastOutput = lastOutput;
  }
}

/** Thrown when the kernel exits before it replies. */
export class KernelDiedError extends Error {
  override readonly name = "KernelDiedError";
  readonly reason: ExitReason;

  constructor(kernel: string, reason: ExitReason) {
    super(`The kernel "${kernel}" ${describeExit(reason)}.`);
    this.reason = reason;
  }
}

/** Thrown on Windows for a kernel whose interrupt mode is "signal", because Windows has no such signal. */
export class KernelInterruptError extends Error {
  override readonly name = "KernelInterruptError";

  constructor(kernel: string) {
    super(
      `The kernel "${kernel}" cannot be interrupted on Windows. Restart it instead, which clears its variables.`,
    );
  }
}

/** Describes an exit, as the rest of a sentence that starts with "The kernel". */
export function describeExit(reason: ExitReason): string {
  switch (reason.kind) {
    case "shut-down":
      return "was shut down";
    case "restarted":
      return "was restarted";
    case "died": {
      const cause = reason.signal === null ? `with exit code ${reason.code}` : `from signal ${reason.signal}`;
      const output = reason.lastOutput === "" ? "" : `; its last output was:\n${reason.lastOutput}`;
      return `died ${cause}${output}`;
    }
  }
}
