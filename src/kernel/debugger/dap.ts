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
  readonly #values: Readonly<Record<string, unknown>>;

  constructor(command: string, values: unknown) {
    this.#command = command;
    this.#values =
      typeof values === "object" && values !== null ? (values as Readonly<Record<string, unknown>>) : {};
  }

  /** @throws DebugRequestError if the argument is missing or has the wrong type, as do the other accessors. */
  text(name: string): string {
    return this.optionalText(name) ?? this.#fail(name, "a string");
  }

  optionalText(name: string): string | undefined {
    const value = this.#values[name];
    return value === undefined || typeof value === "string" ? value : this.#fail(name, "a string");
  }

  integer(name: string): number {
    return this.optionalInteger(name) ?? this.#fail(name, "an integer");
  }

  optionalInteger(name: string): number | undefined {
    const value = this.#values[name];
    if (value === undefined || value === null) return undefined;
    return Number.isInteger(value) ? Number(value) : this.#fail(name, "an integer");
  }

  flag(name: string, fallback: boolean): boolean {
    const value = this.#values[name];
    return typeof value === "boolean" ? value : fallback;
  }

  object(name: string): Arguments {
    return new Arguments(this.#command, this.#values[name]);
  }

  list(name: string): readonly unknown[] {
    const value = this.#values[name] ?? [];
    return Array.isArray(value) ? value : this.#fail(name, "a list");
  }

  objects(name: string): readonly Arguments[] {
    return this.list(name).map((each) => new Arguments(this.#command, each));
  }

  #fail(name: string, kind: string): never {
    const actual = JSON.stringify(this.#values[name])?.slice(0, 40) ?? "missing";
    throw new DebugRequestError(`${this.#command}: "${name}" must be ${kind}, but is ${actual}.`);
  }
}

/** Returns one page of a list. As in DAP, a count of 0 means all the remaining items. */
export function paginate<T>(all: readonly T[], start = 0, count = 0): readonly T[] {
  return all.slice(start, count > 0 ? start + count : undefined);
}
