import * as errors from "./errors.ts";

/** Renames a Node error to its Deno equivalent, such as `NotFound`. */
export function withDenoName<Thrown>(error: Thrown): Thrown {
  const [name] = Object.entries(errors).find(([, errorClass]) => error instanceof errorClass) ?? [];
  return name === undefined
    ? error
    : Object.defineProperty(error, "name", { value: name, configurable: true, writable: true });
}

/** Wraps a Node function so that its errors have Deno's names. */
export function denoErrors<Args extends unknown[], Result>(
  task: (...args: Args) => Result,
): (...args: Args) => Result {
  const rethrow = (error: unknown): never => {
    throw withDenoName(error);
  };
  return (...args) => {
    try {
      const result = task(...args);
      return result instanceof Promise ? (result.catch(rethrow) as Result) : result;
    } catch (error) {
      return rethrow(error);
    }
  };
}

/** Gives an asynchronous signature to a function that is too fast to need the thread pool. */
export function asAsync<Args extends unknown[], Result>(
  task: (...args: Args) => Result,
): (...args: Args) => Promise<Result> {
  return async (...args) => task(...args);
}
