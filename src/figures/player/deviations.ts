/** Protocols in which the learner's node departs from the rules. They are pure, so the model checker can replay them. */
import {
  sameData,
  type Context,
  type Input,
  type Protocol,
  type ProtocolTypes,
  type Transition,
} from "../../protocols/core/index.ts";
import type { StepTaken } from "../../engine/sim/index.ts";
import type { OtherStep, Turn } from "../scene/index.ts";
import { matchesInput, transitionOf } from "./turns.ts";

/** Wraps a protocol so that one node takes a different transition in one step. */
export function withDeviation<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  taken: StepTaken<V>,
  transition: Transition<V>,
): Protocol<V> {
  return {
    ...protocol,
    initial: (self) => protocol.initial(self),
    step(state: V["state"], next: Input<V>, context: Context) {
      const isTurn = context.self === taken.node && isSameStep(taken, state, next);
      return isTurn ? transition : protocol.step(state, next, context);
    },
  };
}

/**
 * Wraps a protocol so that a choice stays in force after the step `taken`, and the node cannot undo it by retrying. A
 * choice that is a protocol takes over the node. A choice that is a function answers every later input that matches `on`.
 *
 * @param steps - The run in which the choice was offered. A pure protocol cannot remember that the choice has been made,
 *   so it recognises the steps that came before it instead.
 */
export function withLastingDeviation<V extends ProtocolTypes>(
  protocol: Protocol<V>,
  steps: readonly StepTaken<V>[],
  taken: StepTaken<V>,
  { on, choice }: { readonly on: Turn<V>["on"]; readonly choice: OtherStep<V> },
): Protocol<V> {
  const earlier = steps.filter(({ node, event }) => node === taken.node && event < taken.event);
  return {
    ...protocol,
    initial: (self) => protocol.initial(self),
    step(state: V["state"], input: Input<V>, context: Context) {
      const isInForce =
        context.self === taken.node &&
        (typeof choice !== "function" || matchesInput(input, on)) &&
        !earlier.some((step) => isSameStep(step, state, input));
      return isInForce
        ? transitionOf(choice, protocol, state, input, context)
        : protocol.step(state, input, context);
    },
  };
}

const isSameStep = <V extends ProtocolTypes>(
  step: StepTaken<V>,
  state: V["state"],
  input: Input<V>,
): boolean => sameData(input, step.input) && sameData(state, step.before);
