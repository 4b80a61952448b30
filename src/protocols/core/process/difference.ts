/** Finds what two versions of a step do differently, leaving out what no other node could notice. */
import { classOf, dataKey, formatThrown, formatValue, isObject, sameData, typesKey } from "../data/index.ts";
import type { Effect, ProtocolTypes, Transition } from "../protocol.ts";
import type { Fields } from "./fields.ts";

type AnyEffect = Effect<ProtocolTypes>;

/** The first thing in which the pure step differs from an instance that is never copied. */
export interface Difference {
  /** Such as "the field `votes`". */
  readonly place: string;
  /** A clause that shows both versions. */
  readonly text: string;
  /** Whether the two differ only in the order of some arrays, which the next steps may or may not notice. */
  readonly isPermutation: boolean;
}

/** What a step has done, with the options of each call of `choose`, or what it has thrown. */
export type Outcome =
  | (Transition<ProtocolTypes> & { readonly offered?: readonly unknown[] })
  | { readonly error: unknown };

/** @param isFifo whether messages on one link arrive in the order in which they were sent. */
export function differenceOf(pure: Outcome, plain: Outcome, isFifo: boolean): Difference | null {
  if ("error" in pure || "error" in plain)
    return inStep(
      ...both(pure, plain, (one) => ("error" in one ? `throws ${formatThrown(one.error)}` : "does not")),
    );
  const areEffectsEqual = sameData(pure.effects, plain.effects);
  const areOptionsEqual =
    sameData(pure.offered, plain.offered) || keyOf(pure.offered, true) === keyOf(plain.offered, true);
  if (!areOptionsEqual)
    return inStep(...both(pure, plain, ({ offered }) => `chooses among ${formatValue(offered)}`));
  if (areEffectsEqual && pure.state === plain.state) return null;
  const found = [
    ...inFields(pure.state as Fields, plain.state as Fields),
    ...(areEffectsEqual ? [] : inEffects(pure.effects, plain.effects, isFifo)),
  ];
  return found.find(({ isPermutation }) => !isPermutation) ?? found[0] ?? null;
}

const both = <T>(copied: T, kept: T, describe: (one: T) => string): [string, string] => [
  describe(copied),
  describe(kept),
];

const inStep = (
  copied: string,
  kept: string,
  place = "what a step does",
  isPermutation = false,
): Difference => ({
  place,
  text: `it ${kept}, but on a copy it ${copied}`,
  isPermutation,
});

function inFields(pure: Fields, plain: Fields): readonly Difference[] {
  const differing = Object.keys({ ...pure, ...plain }).filter(
    (name) => keyOf(pure[name], false) !== keyOf(plain[name], false),
  );
  // The types of the collections follow from the fields, and are worth mentioning only if nothing else differs.
  return differing
    .filter((name) => name !== typesKey || differing.length === 1)
    .map((name) => ({
      place: `the field \`${name}\``,
      text: `the field \`${name}\` becomes ${formatValue(plain[name])}, but on a copy it becomes ${formatValue(pure[name])}`,
      isPermutation: keyOf(pure[name], true) === keyOf(plain[name], true),
    }));
}

function inEffects(
  pure: readonly AnyEffect[],
  plain: readonly AnyEffect[],
  isFifo: boolean,
): readonly Difference[] {
  const [copies, originals] = [arranged(pure, isFifo), arranged(plain, isFifo)];
  const [missing, extra] = [firstUnmatched(originals, copies), firstUnmatched(copies, originals)];
  if (missing ?? extra) return [inStep(...both(extra, missing, inWords), placeOf((missing ?? extra)!))];
  return originals.flatMap((kept, at) => {
    const copied = copies[at]!;
    if (keyOf(copied, false) === keyOf(kept, false)) return [];
    // Nothing comes after a decision that could tell whether its order matters.
    const isPermutation = kept.kind !== "decide" && keyOf(copied, true) === keyOf(kept, true);
    const words = both(copied, kept, (effect) => `${isPermutation ? "" : "next "}${inWords(effect)}`);
    return inStep(...words, placeOf(kept), isPermutation);
  });
}

/** The first effect that has no counterpart among the others. */
function firstUnmatched(effects: readonly AnyEffect[], others: readonly AnyEffect[]): AnyEffect | undefined {
  const left = others.map((effect) => keyOf(effect, true));
  return effects.find((effect) => {
    const at = left.indexOf(keyOf(effect, true));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

/** Sorts the messages and timers between one write or decision and the next, keeping the order that a link or a timer depends on. */
function arranged(effects: readonly AnyEffect[], isFifo: boolean): readonly AnyEffect[] {
  let barriers = 0;
  const keyed = effects.map((effect) => {
    if (effect.kind === "persist" || effect.kind === "decide") return { effect, part: ++barriers, key: "" };
    const key =
      effect.kind === "send"
        ? `send ${effect.to} ${isFifo ? "" : keyOf(effect.message, true)}`
        : `timer ${effect.timer}`;
    return { effect, part: barriers, key };
  });
  return keyed
    .sort((a, b) => a.part - b.part || (a.key < b.key ? -1 : Number(a.key > b.key)))
    .map(({ effect }) => effect);
}

/** Like `dataKey`, but an instance counts only by its class, because each version of a step has its own. */
export function keyOf(data: unknown, ignoresOrder: boolean): string {
  if (!isObject(data)) return dataKey(data);
  const type = classOf(data);
  if (type !== null && type !== "Set" && type !== "Map") return type;
  const isRecord = type === null && !Array.isArray(data);
  const parts = isRecord
    ? Object.entries(data).flatMap(([name, value]) =>
        value === undefined ? [] : `${JSON.stringify(name)}:${keyOf(value, ignoresOrder)}`,
      )
    : Array.from(data as unknown as Iterable<unknown>, (item) => keyOf(item, ignoresOrder));
  return `${type ?? ""}[${(isRecord || ignoresOrder ? parts.sort() : parts).join()}]`;
}

const kindOf = ({ message }: Extract<AnyEffect, { kind: "send" }>): string =>
  formatValue((message as Fields)["kind"]);

const placeOf = (effect: AnyEffect): string =>
  effect.kind === "send"
    ? `the message ${kindOf(effect)}`
    : effect.kind === "persist"
      ? "the saved fields"
      : "what a step does";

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
