import {
  type Context,
  type Input,
  type Name,
  type Phrasebook,
  type Protocol,
  sameData,
  type Transition,
  unchanged,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { deedsOf, isLike, type Like, type StepTaken } from "../../engine/sim/index.ts";
import type { OtherStep, Turn } from "../scene/index.ts";
import { baseForm } from "./verbs.ts";
import { capitalise } from "../../text/index.ts";

/** Describes what a correct node would have done in this step, or returns null if the node did exactly that. */
export function describeDeviation<V extends ProtocolTypes>(
  { node, before, input, context, transition }: StepTaken<V>,
  rules: Protocol<V>,
  phrases: Partial<Phrasebook<V>>,
  name: Name,
): string | null {
  const right = rules.step(before, input, context);
  if (sameData(right, transition)) return null;
  if (sameData(right.effects, transition.effects))
    return "A correct node sends the same messages here, but ends up in a different state.";
  const actions = deedsOf(node, right.effects, name, phrases);
  const does = actions.length === 0 ? "does nothing here" : actions.join(", and ");
  return `A correct node ${does}${writesInstead(right, transition, phrases, name)}.`;
}

/** A clause that says how a correct node's disk write would differ; empty if it would not. */
function writesInstead<V extends ProtocolTypes>(
  right: Transition<V>,
  done: Transition<V>,
  { card }: Partial<Phrasebook<V>>,
  name: Name,
): string {
  const [should, does] = [lastWrite(right), lastWrite(done)];
  if (should === undefined || sameData(should, does)) return "";
  if (does === undefined) return ", and writes that to its disk";
  const [facts, wrong] = [should, does].map((disk) => card?.disk(disk.value, name) ?? {});
  const lines = Object.entries(facts!).filter(([fact, value]) => wrong![fact] !== value);
  return lines.length === 0
    ? ""
    : `, and its disk then holds: ${lines.map((line) => line.join(" ")).join(", ")}`;
}

/** The last write of a step. */
export const lastWrite = <V extends ProtocolTypes>({ effects }: Transition<V>) =>
  effects.findLast((effect) => effect.kind === "persist");

/** An option offered to the learner. `isRule` marks the one that the protocol prescribes. */
export interface Choice<V extends ProtocolTypes> {
  readonly label: string;
  readonly transition: Transition<V>;
  readonly isRule: boolean;
}

/** The transition that an alternative step makes of an input. */
export function transitionOf<V extends ProtocolTypes>(
  other: OtherStep<V>,
  protocol: Protocol<V>,
  state: V["state"],
  input: Input<V>,
  context: Context,
): Transition<V> {
  if (typeof other !== "function") return other.step(state, input, context);
  const step = (otherState = state, otherInput = input): Transition<V> =>
    protocol.step(otherState, otherInput, context);
  return other({ state, input, step });
}

interface ChoiceOptions<V extends ProtocolTypes> {
  readonly protocol: Protocol<V>;
  readonly phrases: Partial<Phrasebook<V>>;
  readonly name: Name;
  /** Whether to offer “Do nothing” although the turn does not list it. */
  readonly addsDoNothing: boolean;
}

/**
 * Lists the options for a turn.
 *
 * @throws RangeError if two of them have the same label or the same transition, or if an outcome belongs to none.
 */
export function choicesFor<V extends ProtocolTypes>(
  { node, before: state, input, context, transition }: StepTaken<V>,
  { choices = {}, right, outcomes = {} }: Turn<V>,
  { protocol, phrases, name, addsDoNothing }: ChoiceOptions<V>,
): readonly Choice<V>[] {
  const label = right ?? toImperative(deedsOf(node, transition.effects, name, phrases));
  const all: Choice<V>[] = [{ label, transition, isRule: true }];
  for (const [words, other] of Object.entries(choices))
    all.push({
      label: words,
      transition: transitionOf(other, protocol, state, input, context),
      isRule: false,
    });
  const stray = Object.keys(outcomes).find((words) => words !== right && !(words in choices));
  if (stray !== undefined)
    throw new RangeError(
      `The outcome “${stray}” belongs to no choice. Use a label from \`choices\` or \`right\` as its key.`,
    );
  // If the correct step sends and decides nothing and the lesson has labelled it, a further "Do nothing" option would
  // look the same to the learner.
  const isSilent =
    right !== undefined && transition.effects.every(({ kind }) => kind !== "send" && kind !== "decide");
  // Offer "Do nothing" only if no other option is already free of effects.
  if (
    addsDoNothing &&
    !isSilent &&
    all.every((choice) => choice.label !== doNothing && choice.transition.effects.length > 0)
  )
    all.push({ label: doNothing, transition: unchanged(state), isRule: false });
  for (const [index, choice] of all.entries()) {
    const duplicate = all
      .slice(0, index)
      .find((other) => other.label === choice.label || isSame(other.transition, choice.transition));
    if (duplicate !== undefined)
      throw new RangeError(
        `Two choices of ${name(node)} are the same: “${duplicate.label}” and “${choice.label}”.`,
      );
  }
  return shuffleByLabel(all);
}

const doNothing = "Do nothing";

const isSame = <V extends ProtocolTypes>(choice: Transition<V>, other: Transition<V>): boolean =>
  sameData(choice.state, other.state) && sameData(choice.effects, other.effects);

/**
 * Turns narration into an imperative button label: `promises ballot 1:0 → Bandra` becomes `Promise ballot 1:0 →
 * Bandra`.
 */
function toImperative(actions: readonly string[]): string {
  const visible = actions.filter((action) => action !== "writes to disk");
  if (visible.length === 0) return actions.length === 0 ? doNothing : "Write to disk and send nothing";
  const label = visible.map((action) => action.replace(/^\w+/, baseForm)).join(", and ");
  return capitalise(label);
}

/** Shuffles choices by the FNV-1a hash of their labels, so that the order is stable but does not reveal the answer. */
function shuffleByLabel<V extends ProtocolTypes>(choices: readonly Choice<V>[]): readonly Choice<V>[] {
  const weight = ({ label }: Choice<V>): number => {
    let hash = 2166136261;
    for (const letter of label) hash = Math.imul(hash ^ letter.codePointAt(0)!, 16777619);
    return hash >>> 0;
  };
  return choices.toSorted((a, b) => weight(a) - weight(b));
}

/** Whether an input matches a turn's `on` pattern. */
export function matchesInput(input: Input<ProtocolTypes>, on: Like | string): boolean {
  switch (input.kind) {
    case "timer":
      return input.timer === on;
    case "message":
      return typeof on !== "string" && isLike(input.message, on);
    case "request":
      return typeof on !== "string" && isLike(input.request, on);
    case "start":
      return on === "start";
  }
}
