/** The types of a protocol that is written as a class, which follow from its fields and handlers. */
import type { NodeId } from "../nodes.ts";

/** For each handler of a process, such as `onPrepare`, the kind `"prepare"` and the type of its first parameter. */
export type Handlers<P> = {
  [
    Key in keyof P as Key extends `on${infer Kind}`
      ? Kind extends "Start" | Uncapitalize<Kind>
        ? never
        : Uncapitalize<Kind>
      : never
  ]: P[Key] extends (fields: infer Fields, from: NodeId) => void ? Fields : never;
};

/**
 * As the type of `this`, it infers the members of the class in which a call is written. The type `this` itself would leave its
 * handlers unresolved. `object` admits a class with private members.
 */
export type Subclass<Self> = { [Key in keyof Self]: Self[Key] } | object;

/** The answer to a client, for a class that handles its `call` but has no handler for `reply`. */
export type Reply<P> = "reply" extends keyof Handlers<P>
  ? never
  : Handlers<P> extends { readonly call: { readonly sequence: number } }
    ? // oxlint-disable-next-line typescript/no-explicit-any -- no handler declares the result, so it has to fit any specification.
      { readonly kind: "reply"; readonly sequence: number; readonly result: any }
    : never;

/** The arguments that follow the kind of a message: its fields, unless its handler takes none. */
export type FieldsOf<P, Kind extends keyof Handlers<P>> = unknown extends Handlers<P>[Kind]
  ? [fields?: undefined]
  : [fields: Handlers<P>[Kind]];

/** The kinds whose handlers take no fields, and so can handle a timer. */
export type TimerOf<P> = {
  [Kind in keyof Handlers<P>]: unknown extends Handlers<P>[Kind] ? Kind : never;
}[keyof Handlers<P>] &
  string;

/** A message or a request for one of a process's handlers. */
export type InputOf<P> = {
  [Kind in keyof Handlers<P>]: { readonly kind: Kind } & Handlers<P>[Kind];
}[keyof Handlers<P>];

/** Whether a property is read-only, as a getter is. Only the identity of two generic signatures tells this. */
export type IsReadonly<P, Key extends keyof P> =
  (<T>(one: T) => T extends Pick<P, Key> ? 1 : 0) extends <T>(
    one: T,
  ) => T extends Readonly<Pick<P, Key>> ? 1 : 0
    ? true
    : false;

/** Whether a type has a `Set` or a `Map` in it, at most five levels down. */
export type HasCollection<T, Depth extends unknown[] = []> = T extends
  | ReadonlySet<unknown>
  | ReadonlyMap<unknown, unknown>
  ? true
  : Depth["length"] extends 5
    ? false
    : T extends readonly (infer Item)[]
      ? HasCollection<Item, [...Depth, 0]>
      : T extends object
        ? HasCollection<T[keyof T], [...Depth, 0]>
        : false;

/** A value as a state holds it, with each `Set` or `Map` as a sorted array of its entries. */
export type Stored<T> =
  T extends ReadonlyMap<infer Name, infer Value>
    ? readonly (readonly [Stored<Name>, Stored<Value>])[]
    : T extends ReadonlySet<infer Item>
      ? readonly Stored<Item>[]
      : true extends HasCollection<T>
        ? { [Key in keyof T]: Stored<T[Key]> }
        : T;

/** The fields that a process can assign, as its state holds them. */
export type StateOf<P> = {
  readonly [
    Key in keyof P as P[Key] extends (...input: never[]) => unknown
      ? never
      : IsReadonly<P, Key> extends true
        ? never
        : Key
  ]: 0 extends 1 & P[Key] ? P[Key] : Stored<P[Key]>;
};

/** The types of the protocol that `protocolOf` makes of a class, as in `Model<ProcessTypes<Paxos>>`. */
export interface ProcessTypes<P> {
  readonly state: StateOf<P>;
  readonly message: InputOf<P> | Reply<P>;
  readonly request: InputOf<P>;
  readonly persisted: Partial<StateOf<P>>;
  readonly timer: TimerOf<P>;
  readonly decision: P extends { decide(decision: infer Decision): void } ? Decision : never;
}
