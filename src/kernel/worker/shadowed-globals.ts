/** The run-time half of language/shadowing.ts, for the kernel and for the browser. */
import { aliasOf, asWritten, kernelGlobal, scopeOf, withoutAliases } from "./protocol.ts";

/** The globals that cells have declared. */
const shadowed = new Set<string>();

const setScope = (name: string, value: unknown): void =>
  void Object.defineProperty(globalThis, scopeOf(name), { value, configurable: true, writable: true });

/**
 * Provides the scopes of the globals that a cell's functions use. A scope is the global object itself until a cell
 * declares the name, so V8 optimises the detour away.
 *
 * @param fallbacks values for names that must not become real globals.
 */
export function provideScopes(names: readonly string[], fallbacks: object = {}): void {
  for (const name of names) {
    if (Object.hasOwn(globalThis, scopeOf(name))) continue;
    setScope(name, name in globalThis ? globalThis : scopeOfMissing(name, fallbacks));
  }
}

/** Like a variable, and unlike a property, a global that does not exist cannot be read or assigned. */
function scopeOfMissing(name: string, fallbacks: object): object {
  const findOwner = (): object | undefined => [globalThis, fallbacks].find((object) => name in object);
  const owner = (): object => {
    const found = findOwner();
    if (found === undefined) throw new ReferenceError(`${name} is not defined`);
    return found;
  };
  return new Proxy(
    {},
    {
      has: () => findOwner() !== undefined,
      get: (): unknown => Reflect.get(owner(), name),
      set: (_, __, value) => Reflect.set(owner(), name, value),
    },
  );
}

/** Called with a cell's declarations. From now on, the functions of earlier cells use those that shadow a global. */
export function redirectScopes(variables: readonly string[]): void {
  for (const alias of variables) {
    const name = withoutAliases(alias);
    if (name === alias) continue;
    shadowed.add(name);
    const getter = `get ${name}() { return ${alias}; }`;
    const setter = `set ${name}(value) { ${kernelGlobal}.assign.${alias}; ${alias} = value; }`;
    // oxlint-disable-next-line no-eval -- the alias is a global `let`, which only code that names it can reach.
    setScope(name, (0, eval)(`({ ${getter}, ${setter} })`));
  }
}

/**
 * Gives the code of a direct `eval` local variables for the shadowed globals that it mentions.
 *
 * @param locals the variables around the call, which take precedence.
 */
function withShadowed(code: unknown, locals: readonly string[]): unknown {
  if (typeof code !== "string") return code;
  const words = new Set(code.match(/[\w$]+/g));
  const names = [...shadowed].filter((name) => words.has(name) && !locals.includes(name));
  return names.reduce((inner, name) => {
    const [variable, before] = [`${scopeOf(name)}.${name}`, aliasOf(`${name}_before`)];
    const writeBack = `if (${name} !== ${before} && ${name} === ${name}) ${variable} = ${name};`;
    return `const ${before} = ${variable}; let ${name} = ${before}; try { eval(${JSON.stringify(inner)}); } finally { ${writeBack} }`;
  }, code);
}

/** The engine quotes code in messages such as "x.y is not a function", and offers no hook to change them. */
function restoreMessage<Thrown>(thrown: Thrown): Thrown {
  if (!(thrown instanceof TypeError || thrown instanceof ReferenceError)) return thrown;
  const message: unknown = thrown.message;
  if (typeof message === "string" && withoutAliases(message) !== message)
    Reflect.set(thrown, "message", withoutAliases(message));
  return thrown;
}

/** Wraps the rejection handler of a promise. */
function restoringMessage(handler: unknown): unknown {
  if (typeof handler !== "function") return handler;
  return new Proxy(handler, {
    apply: (_, self, args): unknown => Reflect.apply(handler, self, args.map(restoreMessage)),
  });
}

/** The members of the kernel's global that the rewritten code calls. */
export const shadowingCalls = { withShadowed, restoreMessage, restoringMessage };

/** Makes `toString` return a function as it was written, so that it still works when it is sent elsewhere as text. */
export function installFunctionTexts(): void {
  // oxlint-disable-next-line no-extend-native, typescript/unbound-method -- a template literal offers no other hook.
  Function.prototype.toString = new Proxy(Function.prototype.toString, {
    apply: (toString, self) => asWritten(Reflect.apply(toString, self, [])),
  });
}
