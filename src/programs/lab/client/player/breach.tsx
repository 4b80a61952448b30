import type { Breach } from "../../../../course/figures/index.ts";
import { FittedSheet } from "./fitted-sheet.tsx";
import type { Position } from "./position.ts";

/** The rule that a failing run breaks, with the votes at its end. */
export const BreachView = ({ sentence, votes }: Breach) => (
  <div class="breach-view">
    <p class="evidence">{sentence}</p>
    {votes && <FittedSheet {...votes} last={votes.sheet} />}
  </div>
);

/** Jumps between the step that breaks a rule and the one that it contradicts. */
export function BreachSteps({ breach, step, go }: Position & { readonly breach: Breach }) {
  const jump = (to: number, words: string) => (
    <button type="button" aria-disabled={to === step} onClick={() => go(to)}>
      Go to step {to}, {words}
    </button>
  );
  return (
    <p class="choices after">
      {jump(breach.step, "which breaks the rule")}
      {breach.earlierStep !== undefined && jump(breach.earlierStep, "which it contradicts")}
    </p>
  );
}
