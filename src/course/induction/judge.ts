import { InvalidClause, predicateOf, type Clause, type Predicate } from "./clause.ts";
import { memoise } from "./memoise.ts";
import { reachableStates, type Reached } from "./reachable.ts";
import { findCounterexample } from "./search.ts";
import { readerOf, type State, type StateSpace } from "./states.ts";
import { applyStep, type Step } from "./steps.ts";

export type Clauses = Readonly<Record<string, Clause>>;

export type Judgement =
  | { readonly kind: "inductive" }
  | { readonly kind: "not inductive"; readonly clause: string; readonly state: State; readonly step: Step }
  | ({ readonly kind: "false"; readonly clause: string } & Reached)
  | { readonly kind: "invalid"; readonly problem: string }
  | { readonly kind: "not decided" };

/** The goal, which is part of every invariant so that an empty or trivial one cannot pass. */
const agreement: Clause = (s) =>
  !s.values.every((v) => s.ballots.some((b) => s.quorums.some((q) => q.every((a) => s.voted(a, b, v)))));

/** Decides whether the clauses and agreement together hold initially and are preserved by every step. */
export function judge(space: StateSpace, clauses: Clauses, maxCandidates = 1_500_000): Judgement {
  if (typeof clauses !== "object" || clauses === null)
    return { kind: "invalid", problem: "Pass the clauses as an object, such as { myClause: (s) => … }." };
  try {
    const named = [...Object.entries(clauses), ["agreement", agreement] as const];
    const conjuncts = named.map(([name, clause]) => conjunctOf(name, predicateOf(space, name, clause)));
    const reachable = reachableStates(space);
    const judgement = judgeConjuncts(space, conjuncts, reachable, maxCandidates);
    // A clause that depends on a counter or on chance is unlikely to repeat all of its results.
    for (const { state } of reachable) for (const conjunct of conjuncts) conjunct.recheck(state);
    return judgement;
  } catch (error) {
    if (error instanceof InvalidClause) return { kind: "invalid", problem: error.message };
    throw error;
  }
}

interface Conjunct {
  readonly name: string;
  readonly holds: Predicate;
  /** Calls the clause again, and throws if it contradicts its memoised result. */
  recheck(state: State): void;
}

function conjunctOf(name: string, predicate: Predicate): Conjunct {
  const onImpure = (): never => {
    throw new InvalidClause(
      name,
      "behaves differently from one call to the next. It must depend only on the state.",
    );
  };
  const holds = memoise(predicate, onImpure);
  const recheck = (state: State): void => {
    if (holds(readerOf(state)) !== predicate(readerOf(state))) onImpure();
  };
  return { name, holds, recheck };
}

function judgeConjuncts(
  space: StateSpace,
  conjuncts: readonly Conjunct[],
  reachable: readonly Reached[],
  maxCandidates: number,
): Judgement {
  const failingIn = (state: State) => conjuncts.find(({ holds }) => !holds(readerOf(state)))?.name;
  for (const reached of reachable) {
    const clause = failingIn(reached.state);
    if (clause !== undefined) return { kind: "false", clause, ...reached };
  }
  const result = findCounterexample(
    space,
    (read) => conjuncts.every(({ holds }) => holds(read)),
    maxCandidates,
  );
  if (result.kind !== "not inductive") return result;
  return { ...result, clause: failingIn(applyStep(result.state, result.step))! };
}
