/**
 * The Debug Adapter Protocol (DAP), tunnelled through Jupyter messages: debug_request carries a DAP request,
 * debug_reply its response, and debug_event an event.
 * https://jupyter-client.readthedocs.io/en/stable/messaging.html#debug-request
 */

/** Thrown when a DAP request fails. The message is shown to the user. */
export class DebugRequestError extends Error {
  override readonly name = "DebugRequestError";
}

/** The debugger shows one thread: the one that runs the cells. */
export const threadId = 1;

/** Validates and reads the untyped arguments of a DAP request. */
export class Arguments {
  readonly #command: string;
  readonly #given: Readonly<Record<string, unknown>>;

  constructor(command: string, given: unknown) {
    this.#command = command;
    this.#given =
      typeof given === "object" && given !== null ? (given as Readonly<Record<string, unknown>>) : {};
  }

  /** @throws DebugRequestError if the argument is missing or has the wrong type, as do the other accessors. */
  text(name: string): string {
    return this.textIfGiven(name) ?? this.#fail(name, "a string");
  }

  textIfGiven(name: string): string | undefined {
    const value = this.#given[name];
    return value === undefined || typeof value === "string" ? value : this.#fail(name, "a string");
  }

  integer(name: string): number {
    return this.integerIfGiven(name) ?? this.#fail(name, "an integer");
  }

  integerIfGiven(name: string): number | undefined {
    const value = this.#given[name];
    if (value === undefined || value === null) return undefined;
    return Number.isInteger(value) ? Number(value) : this.#fail(name, "an integer");
  }

  flag(name: string, otherwise: boolean): boolean {
    const value = this.#given[name];
    return typeof value === "boolean" ? value : otherwise;
  }

  object(name: string): Arguments {
    return new Arguments(this.#command, this.#given[name]);
  }

  list(name: string): readonly unknown[] {
    const value = this.#given[name] ?? [];
    return Array.isArray(value) ? value : this.#fail(name, "a list");
  }

  objects(name: string): readonly Arguments[] {
    return this.list(name).map((each) => new Arguments(this.#command, each));
  }

  #fail(name: string, kind: string): never {
    const got = JSON.stringify(this.#given[name])?.slice(0, 40) ?? "missing";
    throw new DebugRequestError(`${this.#command}: "${name}" must be ${kind}, but is ${got}.`);
  }
}

/** Returns one page of a list. As in DAP, a count of 0 means all the remaining items. */
export function pageOf<T>(all: readonly T[], start = 0, count = 0): readonly T[] {
  return all.slice(start, count > 0 ? start + count : undefined);
}
