/**
 * The resources that a cell or block declares with `using` and `await using`, disposed of in reverse order.
 *
 * This replaces `AsyncDisposableStack`, because the cells of a static site run in the browser and Safari lacks it.
 */
export class Resources {
  readonly #disposers: (() => unknown)[] = [];
  #failure: { readonly error: unknown } | undefined;

  /** Whether there is anything left to dispose of. */
  get isOpen(): boolean {
    return this.#disposers.length > 0;
  }

  /**
   * Registers a resource and returns it, so that it can be assigned.
   *
   * @throws TypeError if it is not disposable, as V8 does.
   */
  use<T>(resource: T): T {
    if (resource === null || resource === undefined) return resource;
    const dispose = methodOf(resource, Symbol.dispose);
    if (!dispose) throw new TypeError("Property [Symbol.dispose] is not a function.");
    // `using` does not wait for a promise that the method returns.
    this.#disposers.push(() => void dispose());
    return resource;
  }

  /** As {@link use}, but prefers the resource's asynchronous method. */
  useAsync<T>(resource: T): T {
    if (resource === null || resource === undefined) return resource;
    const dispose = methodOf(resource, Symbol.asyncDispose);
    if (!dispose) return this.use(resource);
    this.#disposers.push(dispose);
    return resource;
  }

  /** Records an error to throw when disposal ends. A later error wraps an earlier one in a SuppressedError. */
  fail(error: unknown): void {
    this.#failure = { error: this.#failure ? new SuppressedError(error, this.#failure.error) : error };
  }

  /** Disposes of every resource, even if some of them throw. */
  async dispose(): Promise<void> {
    for (const dispose of this.#disposers.splice(0).reverse()) {
      try {
        await dispose();
      } catch (error) {
        this.fail(error);
      }
    }
    this.#throwFailure();
  }

  /** As {@link dispose}, for a block without `await using`. */
  disposeSync(): void {
    for (const dispose of this.#disposers.splice(0).reverse()) {
      try {
        dispose();
      } catch (error) {
        this.fail(error);
      }
    }
    this.#throwFailure();
  }

  #throwFailure(): void {
    const failure = this.#failure;
    this.#failure = undefined;
    if (failure) throw failure.error;
  }
}

function methodOf(resource: unknown, key: symbol): (() => unknown) | undefined {
  const method: unknown = Reflect.get(Object(resource) as object, key);
  return typeof method === "function" ? () => Reflect.apply(method, resource, []) : undefined;
}
