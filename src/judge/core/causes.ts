/** Explains a failing verdict: which failed checks share a cause, and whether the solution makes a well-known mistake. */
import { sameData } from "../../protocols/core/index.ts";
import { replyTo, type Asked, type Reply } from "./calls.ts";
import type { Exercise } from "./exercise.ts";
import type { Json } from "./plain-data.ts";
import { anyPort, type CallsOf } from "./port.ts";
import { inProcess, type Question } from "./subject.ts";
import { plainestFirst, type CaseResult } from "./verdict.ts";

/**
 * Maps each failed check that is probably a consequence to the check that the student should fix first.
 * A check counts as a consequence if
 *
 * - the solution behaves exactly like one planted bug, which is then the cause of everything;
 * - the check's smallest counterexample violates another rule first, or another rule keeps it from being tested;
 * - it fails with the same fault as an earlier check, such as the same exception; or
 * - it runs the whole protocol, while a more specific check has failed.
 *
 * Invariant: a cause is not itself a consequence.
 *
 * @param isRun whether the check of this name runs the whole protocol.
 */
export function causesOf(
  results: readonly CaseResult[],
  isRun: (name: string) => boolean,
  isOneMistake: boolean,
): ReadonlyMap<string, string> {
  const failed = results.filter(({ outcome }) => outcome.kind === "failed" || outcome.kind === "misbehaved");
  const causes = new Map<string, string>();
  const link = (name: string, other: string): void => {
    const cause = causes.get(other) ?? other;
    if (cause === name) return;
    for (const [follower, its] of causes) if (its === name) causes.set(follower, cause);
    causes.set(name, cause);
  };
  // If two checks each appear to cause the other, iterating from last to first makes the earlier one the cause.
  for (const result of failed.toReversed()) {
    const other = failed.find((candidate) => precedes(candidate, result));
    if (other !== undefined) link(result.name, other.name);
  }
  const first = plainestFirst(failed).find((one) => !causes.has(one.name) && !isRun(one.name));
  if (first === undefined) return causes;
  for (const one of failed)
    if (!causes.has(one.name) && (isOneMistake || isRun(one.name))) link(one.name, first.name);
  return causes;
}

function precedes({ outcome: earlier }: CaseResult, { outcome }: CaseResult): boolean {
  if (earlier.kind === "misbehaved" && outcome.kind === "misbehaved")
    return earlier.fault.sentence === outcome.fault.sentence;
  if (earlier.kind !== "failed" || outcome.kind !== "failed") return false;
  const first = outcome.finding.rules?.first;
  return first !== undefined && earlier.finding.rules?.violated === first;
}

/** The name of the planted bug that answers every question as the solution did. Null if there is none, or more than one. */
export function matchingMistake<Module, Calls extends CallsOf<Calls>>(
  { port, mutants }: Exercise<Module, Calls>,
  asked: readonly Asked[],
): string | null {
  if (asked.length === 0) return null;
  // A question that distinguishes one planted bug from the solution usually distinguishes the other planted bugs from it too, so
  // that question moves to the front.
  const questions = [...asked];
  const matching = mutants.filter(({ module }) => {
    const planted = inProcess(anyPort(port), module as object);
    const index = questions.findIndex(
      ({ question, reply }) => !isAlike(question, replyTo(planted, question), reply),
    );
    if (index > 0) questions.unshift(...questions.splice(index, 1));
    return index === -1;
  });
  return matching.length === 1 ? matching[0]!.name : null;
}

/** Two faults are alike if they are of the same kind, whatever their messages. */
function isAlike(question: Question, a: Reply, b: Reply): boolean {
  return a.kind === "answer"
    ? b.kind === "answer" &&
        sameData(withoutRedundantWrites(question, a.answer), withoutRedundantWrites(question, b.answer))
    : b.kind === "none" && a.fault.kind === b.fault.kind;
}

/** Removes from an answer the effects that persist an unchanged state, because no other node can observe them. */
function withoutRedundantWrites({ args: [state] }: Question, answer: Json): Json {
  if (typeof answer !== "object" || answer === null || !("effects" in answer)) return answer;
  const { effects } = answer;
  if (!Array.isArray(effects)) return answer;
  const matters = (effect: Json): boolean => !sameData(effect, { kind: "persist", value: state as Json });
  return { ...answer, effects: effects.filter(matters) };
}
