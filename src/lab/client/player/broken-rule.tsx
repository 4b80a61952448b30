import type { BrokenRule } from "../../../figures/index.ts";
import { FittedSheet } from "./fitted-sheet.tsx";
import type { Position } from "./position.ts";

/** The rule that a failing run breaks, or where it stalls, with its votes. */
export const BrokenRuleView = ({ sentence, votes }: BrokenRule) => (
  <div class="broken-rule-view">
    <p class="evidence">{sentence}</p>
    {votes?.title !== undefined && <p class="soft">{votes.title}:</p>}
    {votes && <FittedSheet {...votes} last={votes.sheet} />}
  </div>
);

/** Jumps between the step that breaks a rule and the one that it contradicts. */
export function BrokenRuleSteps({ broken, step, go }: Position & { readonly broken: BrokenRule }) {
  const jump = (to: number, words: string) => (
    <button type="button" aria-disabled={to === step} onClick={() => go(to)}>
      Go to step {to}, {words}
    </button>
  );
  return (
    <p class="choices after">
      {broken.marks?.map((mark) => jump(mark.step, mark.isFault ? "which goes wrong" : "which is marked")) ??
        jump(broken.step, "which breaks the rule")}
      {broken.earlierStep !== undefined &&
        jump(
          broken.earlierStep,
          broken.rule === "learning rule" ? "on which it may rely" : "which it contradicts",
        )}
    </p>
  );
}
