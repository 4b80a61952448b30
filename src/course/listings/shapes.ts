/** Compares what a program sends and decides with what its lesson's check can read. */
import {
  isObject,
  withEffects,
  type Effect,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import type { Message, Rehearsal } from "./rehearsal.ts";

type V = ProtocolTypes;

/** For each kind of message, a test of each field. */
export type Shapes = Readonly<Record<string, Readonly<Record<string, (value: unknown) => boolean>>>>;

export const isText = (value: unknown): boolean => typeof value === "string";
export const isNumber = (value: unknown): boolean => typeof value === "number";
export const isListedBallot = (value: unknown): boolean => fits(value, { round: isNumber, node: isNumber });

export const fits = (data: unknown, fields: Shapes[string]): boolean =>
  isObject(data) && Object.entries(fields).every(([name, isRight]) => isRight(data[name]));

/**
 * The kinds that a run has sent in another shape, or has not sent although it has decided.
 * @param isExact whether a further field counts as another shape, as it does if the check has to forge the message.
 */
export function changedKinds(run: Rehearsal, shapes: Shapes, isExact = false): readonly string[] {
  const isRight = (message: Message, fields: Shapes[string]): boolean =>
    fits(message, fields) && (!isExact || Object.keys(message).length === Object.keys(fields).length + 1);
  return Object.entries(shapes).flatMap(([kind, fields]) => {
    const sent = run.sentOf(kind);
    const isChanged =
      sent.length === 0 ? run.decisions.length > 0 : !sent.every(({ message }) => isRight(message, fields));
    return isChanged ? kind : [];
  });
}

export const describeKind = (kind: string, shapes: Shapes): string =>
  `a message “${kind}” with the lesson's ${formatList(Object.keys(shapes[kind]!))}`;

/**
 * Returns a wrapper that gives each decision the field `value`, wherever the program has put it.
 * @throws RangeError if the run has decided something that does not contain its value.
 */
export function decisionsLike(run: Rehearsal, value: string): (protocol: Protocol<V>) => Protocol<V> {
  const [decided] = run.decisions;
  const path = decided === undefined ? ["value"] : pathTo(decided.decision, value);
  if (path === undefined)
    throw new RangeError(
      `The check gives no verdict, because it cannot tell what the program decides. It was asked for "${value}", and decided ` +
        `${JSON.stringify(decided!.decision)}. Pass the value to \`decide\`, alone or in a field.`,
    );
  if (path.join() === "value") return (protocol) => protocol;
  const valueIn = (decision: unknown): unknown =>
    path.reduce((data, key) => Reflect.get(Object(data) as object, key), decision);
  const convert = (effect: Effect<V>): Effect<V> =>
    effect.kind === "decide" ? { kind: "decide", decision: { value: valueIn(effect.decision) } } : effect;
  return (protocol) => withEffects(protocol, (effect) => [convert(effect)]);
}

function pathTo(data: unknown, value: string): readonly string[] | undefined {
  if (data === value) return [];
  for (const key of isObject(data) ? ["value", ...Object.keys(data)] : []) {
    const rest = pathTo(Reflect.get(data as object, key), value);
    if (rest !== undefined) return [key, ...rest];
  }
  return undefined;
}
