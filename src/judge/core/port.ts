import {
  explicit,
  flexible,
  majority,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
} from "../../protocols/core/index.ts";

/**
 * The interface of an exercise: the functions that a submission exports, and the questions that the judge asks it.
 *
 * A port runs in the sandbox beside the submission, so it must not contain anything secret.
 *
 * @template Module what the submission must export.
 * @template Calls the questions, as functions of plain data.
 */
export interface Port<Module, Calls extends CallsOf<Calls>> {
  /** The file name, without folder. */
  readonly file: string;
  /** Functions that the submission must export. */
  readonly exports: readonly (keyof Module & string)[];
  /** Exports that `ownModule` adds to a solution, with which a lesson plugs it into the library's protocol. */
  readonly rules?: (module: Module) => object;
  readonly calls: {
    readonly [Name in keyof Calls]: (module: Module, ...args: Parameters<Calls[Name]>) => unknown;
  };
  /**
   * The names that a submission may import besides types and `paxoslab/core`, by module. Nothing here solves the exercise or
   * reaches outside the sandbox.
   */
  readonly provides: Readonly<Record<string, readonly string[]>>;
  /** The names of `paxoslab/core` that would solve the exercise, or a part of it. */
  readonly solvedBy?: readonly string[];
  /** The words that the feedback uses for the argument in which the solution may keep its own state, such as "`state`". */
  readonly state?: string;
  /**
   * Needed if one question calls the solution many times. It wraps each of those calls in `meter`, so that each has a step budget
   * of its own.
   */
  readonly metered?: (module: Module, meter: Meter) => Module;
}

/** Runs one call of a solution within its step budget. @throws Misbehaviour if the call exceeds it. */
export type Meter = <T>(call: string, work: () => T) => T;

/** Functions from plain data to plain data. */
export type CallsOf<Calls> = { readonly [Name in keyof Calls]: (...args: never[]) => unknown };

interface PortOptions<Module, Calls extends CallsOf<Calls>> extends Partial<
  Pick<Port<Module, Calls>, "provides" | "solvedBy" | "state" | "rules">
> {
  readonly calls?: Partial<Port<Module, Calls>["calls"]>;
}

/**
 * A port whose questions are the exported functions themselves, since their arguments and results are plain data.
 *
 * @template Calls the questions, if some take other arguments than the exported function. The option `calls` implements those.
 */
export function portOfFunctions<Module extends CallsOf<Module>, Calls extends CallsOf<Calls> = Module>(
  file: string,
  exports: readonly (keyof Module & string)[],
  { provides = {}, calls: special, ...others }: PortOptions<Module, Calls> = {},
): Port<Module, Calls> {
  const calls = exports.map((name) => [
    name,
    (module: Module, ...args: never[]): unknown => {
      const call = module[name] as (...args: never[]) => unknown;
      return call(...args);
    },
  ]);
  return {
    file,
    exports,
    calls: { ...Object.fromEntries(calls), ...special } as Port<Module, Calls>["calls"],
    provides,
    ...others,
  };
}

/** Creates a module's role only once, as a real program would, so that state hidden in the factory's closure is detected. */
export function onceFor<Module extends object, Role>(
  roleOf: (module: Module) => Role,
): (module: Module) => Role {
  const roles = new WeakMap<Module, { readonly role: Role }>();
  return (module) => {
    const made = roles.get(module) ?? { role: roleOf(module) };
    roles.set(module, made);
    return made.role;
  };
}

/** A port without the types of its exercise. */
export interface AnyPort {
  readonly file: string;
  readonly exports: readonly string[];
  readonly rules?: (module: never) => object;
  readonly calls: Readonly<Record<string, (module: never, ...args: never[]) => unknown>>;
  readonly provides: Readonly<Record<string, readonly string[]>>;
  readonly solvedBy?: readonly string[];
  readonly state?: string;
  readonly metered?: (module: never, meter: Meter) => object;
}

export function anyPort<Module, Calls extends CallsOf<Calls>>(port: Port<Module, Calls>): AnyPort {
  return port as unknown as AnyPort;
}

/** A quorum system as plain data, for questions. */
export type QuorumSpec =
  | { readonly kind: "majority"; readonly acceptors: readonly NodeId[] }
  | {
      readonly kind: "sizes";
      readonly acceptors: readonly NodeId[];
      readonly phase1: number;
      readonly phase2: number;
    }
  | {
      readonly kind: "listed";
      readonly acceptors: readonly NodeId[];
      readonly phase1: readonly NodeSet[];
      readonly phase2: readonly NodeSet[];
    };

/** The quorum system with its functions. @throws QuorumError if two quorums need not intersect. */
export function quorumSystem(plan: QuorumSpec): QuorumSystem {
  switch (plan.kind) {
    case "majority":
      return majority(plan.acceptors);
    case "sizes":
      return flexible(plan.acceptors, plan);
    case "listed":
      return explicit(plan);
  }
}
