import { mix, type TimerSpan } from "../../../protocols/core/index.ts";

/** One outcome of giving an input to a host, as interned ids. */
export interface StepResult {
  /** The host after the step. */
  readonly host: number;
  /** The transition label, which is what the properties observe of the step. */
  readonly label: number;
  /** The messages that it sends. */
  readonly sent: readonly number[];
  /** In a model with `time`, the timers that the step sets or cancels. */
  readonly timers: readonly TimerChange[];
  /** {@link isUnchanged}, {@link isOutside}, {@link isSilent}, {@link isAnswer}, {@link isChoice} and {@link violatesStepInvariant}. */
  readonly flags: number;
  /** The `sometimes` properties that the step satisfies, one bit each. */
  readonly sometimesBits: number;
  /** The variants of this step in which the node crashes after 1, 2, … effects. */
  crashVariants: readonly StepResult[];
}

/** Sets the timer with this event id, or cancels it if `after` is null. */
export interface TimerChange {
  readonly timer: number;
  readonly after: TimerSpan | null;
}

/** The step changes neither the node nor the network. */
export const isUnchanged = 1;
/** The step leaves the model's `within`. */
export const isOutside = 2;
/** The step changes nothing at the node and has no effects: properties can see only its input. */
export const isSilent = 4;
/** The step makes a decision, which answers a waiting client when `requestOrder` is "one at a time". */
export const isAnswer = 8;
/** The step is one of several outcomes of its input. */
export const isChoice = 16;
/** The step violates one of the `stepInvariants`. Its label records which. */
export const violatesStepInvariant = 32;
/** Hashes step results. Saved searches store this value, so the formula must not change. */
export function digestOf(results: readonly StepResult[], seed: number): number {
  let digest = seed;
  for (const { host, sent, flags, sometimesBits, crashVariants } of results) {
    for (const number of [host, sent.length, flags, sometimesBits, crashVariants.length, ...sent])
      digest = mix(digest, number);
    digest = digestOf(crashVariants, digest);
  }
  return digest;
}
