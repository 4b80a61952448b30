/** Finds what two versions of a step do differently. */
import { classOf, dataKey, formatThrown, formatValue, isObject, sameData, typesKey } from "../data/index.ts";
import type { Effect, ProtocolTypes, Transition } from "../protocol.ts";
import type { Fields } from "./notes.ts";

type AnyEffect = Effect<ProtocolTypes>;

/** What a step has done, with the options of each call of `choose`, or what it has thrown. */
export type Outcome =
  | (Transition<ProtocolTypes> & { readonly offered?: readonly unknown[] })
  | { readonly error: unknown };

/** The first thing in which the pure step differs from an instance that is never copied, as a clause that shows both versions. */
export function differenceOf(pure: Outcome, plain: Outcome): string | null {
  if ("error" in pure || "error" in plain)
    return inStep(pure, plain, (one) => ("error" in one ? `throws ${formatThrown(one.error)}` : "does not"));
  if (!isAlike(pure.offered, plain.offered))
    return inStep(pure, plain, ({ offered }) => `chooses among ${formatValue(offered)}`);
  return inFields(pure.state as Fields, plain.state as Fields) ?? inEffects(pure.effects, plain.effects);
}

const inStep = <T>(copied: T, kept: T, describe: (one: T) => string): string =>
  `it ${describe(kept)}, but on a copy it ${describe(copied)}`;

function inFields(pure: Fields, plain: Fields): string | null {
  if (pure === plain) return null;
  const differing = Object.keys({ ...pure, ...plain }).filter((name) => !isAlike(pure[name], plain[name]));
  // The notes follow from the fields, and are worth mentioning only if nothing else differs.
  const name = differing.find((one) => one !== typesKey) ?? differing[0];
  if (name === undefined) return null;
  return `the field \`${name}\` becomes ${formatValue(plain[name])}, but on a copy it becomes ${formatValue(pure[name])}`;
}

function inEffects(pure: readonly AnyEffect[], plain: readonly AnyEffect[]): string | null {
  for (let at = 0; at < Math.max(pure.length, plain.length); at++) {
    if (isAlike(pure[at], plain[at])) continue;
    const isExtra = (effect: AnyEffect | undefined, others: readonly AnyEffect[]): boolean =>
      !others.slice(at).some((other) => isAlike(effect, other));
    const [copied, kept] = [isExtra(pure[at], plain), isExtra(plain[at], pure)];
    if (!copied && !kept) return inStep(pure[at], plain[at], (effect) => `next ${inWords(effect)}`);
    return inStep(copied ? pure[at] : undefined, kept ? plain[at] : undefined, inWords);
  }
  return null;
}

const isAlike = (a: unknown, b: unknown): boolean => sameData(a, b) || keyOf(a) === keyOf(b);

/** Like `dataKey`, but an instance counts only by its class, because each version of a step has its own. */
function keyOf(data: unknown): string {
  if (!isObject(data)) return dataKey(data);
  const type = classOf(data);
  if (type !== null && type !== "Set" && type !== "Map") return type;
  if (type !== null || Array.isArray(data))
    return `${type ?? ""}[${Array.from(data as unknown as Iterable<unknown>, keyOf).join()}]`;
  const fields = Object.entries(data).filter(([, value]) => value !== undefined);
  return `{${fields
    .map(([name, value]) => `${JSON.stringify(name)}:${keyOf(value)}`)
    .sort()
    .join()}}`;
}

function inWords(effect: AnyEffect | undefined): string {
  switch (effect?.kind) {
    case undefined:
      return "does not";
    case "send":
      return `sends ${formatValue(effect.message)} to node ${effect.to}`;
    case "persist":
      return `saves ${formatValue(effect.value)}`;
    case "decide":
      return `decides ${formatValue(effect.decision)}`;
    case "set-timer":
      return `sets the timer ${formatValue(effect.timer)} to ${formatValue(effect.after)}`;
    case "cancel-timer":
      return `cancels the timer ${formatValue(effect.timer)}`;
  }
}
