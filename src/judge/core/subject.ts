import { formatThrown } from "../../protocols/core/index.ts";
import { upgradeHint } from "../../text/index.ts";
import type { AnyPort, Meter } from "./port.ts";
import { NotPlainData, OwnClasses, plainData, revived, type Collection, type Json } from "./plain-data.ts";

/** One call of a pure function of the solution. */
export interface Question {
  readonly call: string;
  readonly args: readonly Json[];
  /** Whether the solution may modify its arguments. By default they are frozen. */
  readonly mayChange?: true;
}

/**
 * A solution that answers questions, in this process or in a sandbox.
 *
 * The judge relies only on answers being plain data.
 */
export interface Subject {
  /** @throws Misbehaviour if there is no answer. */
  ask(question: Question): Json;
  /** Discards hidden state, if possible. The answers of pure functions stay the same. */
  restart?(): void;
}

/** The ways in which a solution can fail to give a valid answer. */
export type MisbehaviourKind =
  /** The module could not be loaded, or does not export what it should. */
  | "does not load"
  | "throws"
  | "answers no plain data"
  /** Plain data that does not match the exercise's types. */
  | "answers the wrong shape"
  | "changes its arguments"
  | "takes too long"
  /** Its process ended, or was stopped at a resource limit. */
  | "is gone"
  /** Its process sent something other than an answer. */
  | "breaks the protocol"
  | "answers differently when asked again";

/** These disqualify the whole solution. */
const disqualifying: readonly MisbehaviourKind[] = [
  "does not load",
  "breaks the protocol",
  "answers differently when asked again",
];

export const isDisqualifying = (kind: MisbehaviourKind): boolean => disqualifying.includes(kind);

/** Faults that are expensive to repeat, because each may take a full timeout and require a new process. */
const costly: readonly MisbehaviourKind[] = ["takes too long", "is gone"];

/** Thrown when the solution gives no valid answer. The message is addressed to the solution's author. */
export class Misbehaviour extends Error {
  override readonly name = "Misbehaviour";
  readonly kind: MisbehaviourKind;
  /** The lines of a program that reproduces it. */
  readonly calls: readonly string[] | undefined;

  constructor(
    kind: MisbehaviourKind,
    sentence: string,
    options?: ErrorOptions & { readonly calls?: readonly string[] },
  ) {
    super(sentence, options);
    this.kind = kind;
    this.calls = options?.calls;
  }

  get isDisqualifying(): boolean {
    return isDisqualifying(this.kind);
  }

  get isCostly(): boolean {
    return costly.includes(this.kind);
  }
}

/** Finds a Misbehaviour in the causes of an error: the model checker wraps errors of a step. */
export function misbehaviourIn(error: unknown): Misbehaviour | null {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    if (cause instanceof Misbehaviour) return cause;
  }
  return null;
}

/**
 * Runs a module in this process, which suits trusted modules and a learner's own module on the learner's machine. The sandbox
 * also uses this function, inside the submission's process, but the judge does not trust anything that runs there.
 *
 * @throws Misbehaviour if the module does not export what it should.
 */
export function inProcess(
  port: AnyPort,
  exports: object,
  classes: OwnClasses = new OwnClasses(),
  meter: Meter = (_, work) => work(),
): Subject {
  const missing = missingExport(port, exports);
  if (missing !== null) throw new Misbehaviour("does not load", missing);
  const module = port.metered?.(exports as never, meter) ?? exports;
  let isFirstCall = true;
  return {
    ask({ call, args, mayChange }: Question): Json {
      // A class that is declared inside a role's factory is unknown until that factory has run, so run it first by calling
      // `initial`.
      if (isFirstCall && "initial" in port.calls && call !== "initial")
        ignoringErrors(() => invoke(port, module, "initial", []));
      isFirstCall = false;
      // Each call gets a frozen copy of its arguments. Maps and sets cannot be frozen, so they are compared afterwards.
      const isFrozen = mayChange !== true;
      const collections: (readonly [Collection, readonly unknown[]])[] = [];
      const collected = (one: Collection): void => void collections.push([one, itemsOf(one)]);
      const given = args.map((arg) => revived(arg, { classes, isFrozen, collected }));
      const answer = attempt(port, module, call, given);
      const changed = collections.find(([one, before]) => !isSame(itemsOf(one), before));
      if (isFrozen && changed !== undefined) {
        const kind = changed[0] instanceof Map ? "Map" : "Set";
        const sentence = `${call} modifies a ${kind} in its arguments. Return a new value instead.`;
        throw new Misbehaviour("changes its arguments", sentence);
      }
      return plain(call, answer, classes);
    },
  };
}

function ignoringErrors(work: () => unknown): void {
  try {
    work();
  } catch {
    // The same error is reported when the judge makes this call itself.
  }
}

/** The members of a set, or the keys and values of a map. */
const itemsOf = (collection: Collection): readonly unknown[] =>
  collection instanceof Map ? [...collection].flat(1) : [...collection];

const isSame = (items: readonly unknown[], others: readonly unknown[]): boolean =>
  items.length === others.length && items.every((item, nth) => Object.is(item, others[nth]));

/**
 * Encodes an answer as plain data. This can throw anything, because reading the answer can run the module's code, such as a proxy
 * trap.
 */
function plain(call: string, answer: unknown, classes: OwnClasses): Json {
  if (answer === undefined)
    throw new Misbehaviour(
      "answers no plain data",
      `${call} returns undefined. Is a return statement missing? If there is no value, return null.`,
    );
  try {
    if (answer instanceof Promise)
      throw new NotPlainData("is a promise, but the function must be synchronous");
    return plainData(answer, classes);
  } catch (error) {
    const why = error instanceof NotPlainData ? error.message : `cannot be read (${thrown(error)})`;
    throw new Misbehaviour("answers no plain data", `The result of ${call} ${why}.`, { cause: error });
  }
}

function attempt(port: AnyPort, module: object, call: string, args: readonly unknown[]): unknown {
  try {
    return invoke(port, module, call, args);
  } catch (error) {
    const what = thrown(error);
    if (inPlace.test(what)) {
      const sentence = `${call} modifies an argument in place (${what}). Return a new value instead.`;
      throw new Misbehaviour("changes its arguments", sentence, { cause: error });
    }
    throw new Misbehaviour("throws", `${call} throws: ${what}${placeOf(error, port.file)}`, { cause: error });
  }
}

/** Where the solution threw an error, as " (acceptor.ts, line 7)". Empty if the stack trace does not mention the file. */
export function placeOf(error: unknown, file: string): string {
  try {
    const frames = error instanceof Error ? String(error.stack).split("\n") : [];
    const frame = frames.find((line) => line.includes(`/${file}`)) ?? "";
    const [, line] = /:(\d+):\d+\)?$/.exec(frame) ?? [];
    return line === undefined ? "" : ` (${file}, line ${line})`;
  } catch {
    return ""; // A getter or a proxy.
  }
}

/** Error messages of JavaScript engines for writes to frozen objects. */
const inPlace = /^TypeError: .*(read.?only|not extensible|not delete|Cannot delete|Cannot add|Cannot assign)/;

/** Any thrown value as one line of text. */
export function thrown(error: unknown): string {
  try {
    const text = error instanceof Error ? `${error.name}: ${error.message}` : formatThrown(error);
    // By index, not by destructuring: the module may have replaced the iterator of arrays.
    const line = text.split("\n")[0] ?? "";
    return line.length > 300 ? `${line.slice(0, 300)} …` : line;
  } catch {
    return "a value that cannot be inspected"; // A getter or a proxy.
  }
}

/** Asks a loaded module one question. Does not catch errors. */
function invoke(port: AnyPort, module: object, call: string, args: readonly unknown[]): unknown {
  const called = Object.hasOwn(port.calls, call) ? port.calls[call] : undefined;
  if (called === undefined)
    throw new Error(
      `The judge called "${call}", which the port of ${port.file} does not define. This is a bug in the judge.`,
    );
  return (called as (module: object, ...args: readonly unknown[]) => unknown)(module, ...args);
}

/** The first missing or wrong export, as a sentence; null if there is none. */
function missingExport(port: AnyPort, module: object): string | null {
  const { file } = port;
  for (const name of port.exports) {
    const found: unknown = (module as Readonly<Record<string, unknown>>)[name];
    if (typeof found === "function") {
      const kind = Object.prototype.toString.call(found).slice("[object ".length, -1);
      if (kind === "Function") continue;
      return `${file} exports ${name} as ${otherKinds[kind] ?? "a special kind of function"}, but it must be an ordinary, synchronous function.`;
    }
    const instead =
      found === undefined ? othersOf(module) : `exports a value of type ${typeof found} under that name.`;
    return `${file} must export a function ${name}, but it ${instead}`;
  }
  return null;
}

/** Lists the actual exports, which helps a student who has submitted the file of another exercise. */
function othersOf(module: object): string {
  const names = Object.keys(module);
  return names.length === 0 ? "exports nothing." : `exports ${names.slice(0, 5).join(", ")}. ${upgradeHint}`;
}

const otherKinds: Readonly<Record<string, string>> = {
  AsyncFunction: "an async function",
  GeneratorFunction: "a generator",
  AsyncGeneratorFunction: "an async generator",
};
