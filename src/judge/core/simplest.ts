import type { Trial } from "./trial.ts";

export type Check = Trial["check"];

/**
 * Tests an input that combines several features, such as a gap and two rival reports, and returns whether it passes. If it fails
 * and a simpler version of it fails too, only that one is reported, so that one mistake does not cost the checks of every feature.
 *
 * @param simpler the input without its most advanced feature; empty if it has none.
 * @param test makes the calls, and checks the rule of that feature.
 */
export function testSimplest<Input>(
  trial: Trial,
  input: Input,
  simpler: (input: Input) => readonly Input[],
  test: (input: Input, check: Check) => boolean,
): boolean {
  const silently: Check = (rule, holds) => {
    if (holds) trial.covers(rule);
    return holds;
  };
  if (trial.probe(() => test(input, silently))) return true;
  if (simpler(input).every((one) => testSimplest(trial, one, simpler, test)))
    trial.probe(() => test(input, (...args) => trial.check(...args)));
  return false;
}
