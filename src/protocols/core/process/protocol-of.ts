import { formatValue } from "../data/index.ts";
import type { Protocol, ProtocolTypes } from "../protocol.ts";
import type { Fields } from "./notes.ts";
import { Process } from "./process.ts";
import { Program, type ProcessClass } from "./program.ts";
import type { ProcessTypes } from "./types.ts";

/** The arguments of {@link protocolOf}, by the `step` that it returned. A wrapper with its own `step` may give the nodes other roles. */
const origins = new WeakMap<object, { readonly Class: ProcessClass; readonly n: number }>();

/**
 * The protocol in which each of `n` nodes runs this class. Its `step` is pure, because it runs each handler on a copy of the node's
 * fields. The checker and the player compare that with an instance which is never copied, and report a difference as an error.
 *
 * @throws TypeError if `durable` names no field of the class.
 * @example
 * class Echo extends Process<Echo, string> {
 *   onShout({ text }: { text: string }) {
 *     this.broadcast("hear", { text });
 *   }
 *   onHear({ text }: { text: string }) {
 *     this.decide(text);
 *   }
 * }
 * const protocol = protocolOf(Echo, 3);
 */
export function protocolOf<P extends object>(
  Class: (new (around: never) => P) & { readonly durable?: readonly PropertyKey[] },
  n: number,
): Protocol<ProcessTypes<P>> {
  if (!(Class?.prototype instanceof Process))
    throw new TypeError("protocolOf needs a class that extends Process.");
  if (!Number.isInteger(n) || n < 1)
    throw new RangeError(`protocolOf needs the number of nodes, but got ${formatValue(n)}.`);
  const program = new Program(Class, () => n);
  const unknown = program.durable.find((field) => !Object.hasOwn(program.initialFields(0), field));
  if (unknown !== undefined)
    throw new TypeError(
      `${Class.name}.durable lists ${formatValue(unknown)}, but there is no such field with an initial value.`,
    );
  const protocol = { name: Class.name, ...codeOf(program) };
  origins.set(protocol.step, { Class, n });
  return protocol as unknown as Protocol<ProcessTypes<P>>;
}

/** Whether the protocol's `step` is that of a class, without a wrapper that could read its states. */
export const isClass = <V extends ProtocolTypes>(protocol: Protocol<V>): boolean =>
  origins.has(Reflect.get(protocol, "step"));

/**
 * The protocol for a host that runs it on this many servers. A class that was given another number is refused as soon as it uses
 * that number, since only then can it matter.
 */
export function forServers<V extends ProtocolTypes>(protocol: Protocol<V>, servers: number): Protocol<V> {
  const origin = origins.get(Reflect.get(protocol, "step"));
  if (origin === undefined || origin.n === servers) return protocol;
  const { Class, n } = origin;
  const refuse = (): never => {
    throw new RangeError(
      `${Class.name} uses \`this.n\` or \`broadcast\`, and protocolOf was told that there are ${n} nodes, but ${servers} run it. ` +
        `Write protocolOf(${Class.name}, ${servers}). If only some nodes are to vote, count and address those in the class.`,
    );
  };
  return { ...protocol, ...(codeOf(new Program(Class, refuse)) as Pick<Protocol<V>, "initial" | "step">) };
}

const codeOf = (
  program: Program,
): { readonly [Key in "initial" | "step"]: Protocol<ProtocolTypes>[Key] } => ({
  initial: (self) => program.initial(self),
  step: (state, input, context) =>
    context.twins?.step(program as never, state as never, input, context) ??
    program.step(state as Fields, input, context),
});
