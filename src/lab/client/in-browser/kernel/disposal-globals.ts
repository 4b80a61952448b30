/** Defines the globals behind `using` in browsers that lack them. The workers of the page import this before anything else. */

for (const name of ["dispose", "asyncDispose"]) {
  if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol(`Symbol.${name}`) });
}

if (!("SuppressedError" in globalThis)) {
  Object.assign(globalThis, {
    SuppressedError: class extends Error {
      override readonly name = "SuppressedError";
      readonly error: unknown;
      readonly suppressed: unknown;

      constructor(error: unknown, suppressed: unknown, message?: string) {
        super(message);
        this.error = error;
        this.suppressed = suppressed;
      }
    },
  });
}
