import { withDisplay } from "../../figures/index.ts";
import { explanationHtml, explanationText } from "./display.ts";
import { explain } from "./explain.ts";
import { judge, type Clauses } from "./judge.ts";
import { stateSpace } from "./states.ts";

/**
 * Checks whether the clauses, together with agreement, are an inductive invariant of single-decree Paxos with three
 * acceptors, three ballots and two values. Pass the result to `show` to see a run that breaks a false clause, or the
 * smallest counterexample to induction if the clauses are true but too weak.
 */
export function checkInductive(clauses: Clauses): { readonly isInductive: boolean; readonly text: string } {
  const space = stateSpace(3, 3);
  const judgement = judge(space, clauses);
  const explanation = explain(space, judgement);
  const text = explanationText(explanation);
  return withDisplay({ isInductive: judgement.kind === "inductive", text }, () => ({
    "text/html": explanationHtml(judgement.kind, explanation),
    "text/plain": text,
  }));
}
