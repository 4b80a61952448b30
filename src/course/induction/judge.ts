import { excessText, stepLimits } from "../../engine/check/index.ts";
import { createRandom } from "../../protocols/core/index.ts";
import { TimeLimitError } from "../../tools/verify/index.ts";
import { InvalidClause, predicateOf, type Clause, type Predicate } from "./clause.ts";
import { memoise } from "./memoise.ts";
import { reachableStates, type Reached } from "./reachable.ts";
import { patiently, repeatUntil } from "./repeat.ts";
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
  let running = "";
  const attempt = (): Judgement => {
    const named = [...Object.entries(clauses), ["agreement", agreement] as const];
    const conjuncts = named.map(([name, clause]) => {
      const predicate = predicateOf(space, name, clause);
      return conjunctOf(name, (read) => {
        running = name;
        return predicate(read);
      });
    });
    const reachable = reachableStates(space);
    const judgement = judgeConjuncts(space, conjuncts, reachable, maxCandidates);
    // A clause that depends on a counter or on chance is unlikely to repeat all of its results.
    repeatUntil(reachable.length, (index) => {
      for (const conjunct of conjuncts) conjunct.recheck(reachable[index]!.state);
      return false;
    });
    return judgement;
  };
  try {
    return patiently(attempt);
  } catch (error) {
    if (error instanceof InvalidClause) return { kind: "invalid", problem: error.message };
    if (!(error instanceof TimeLimitError)) throw error;
    return { kind: "invalid", problem: excessText(`The clause “${running}”`, stepLimits) };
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
  const random = createRandom(1, "neighbours");
  // Each reachable state is followed by a neighbour that may not be, so that a clause cannot learn which ones to accept.
  const excluding = new Set<string | undefined>();
  const falseAt = repeatUntil(reachable.length, (index) => {
    const { state } = reachable[index]!;
    if (failingIn(state) !== undefined) return true;
    const field = random.integer(0, state.length - 1);
    excluding.add(failingIn(state.with(field, random.integer(0, space.maxima[field]!))));
    return false;
  });
  const reached = reachable[falseAt];
  if (reached !== undefined) return { kind: "false", clause: failingIn(reached.state)!, ...reached };
  // The search branches on all that a clause reads, so those that have excluded nothing, such as a `typeOK`, go last in a second try.
  const ordered = conjuncts.toSorted((a, b) => Number(excluding.has(b.name)) - Number(excluding.has(a.name)));
  const search = (order: readonly Conjunct[]) =>
    findCounterexample(space, (read) => order.every(({ holds }) => holds(read)), maxCandidates);
  const first = search(conjuncts);
  const isWorthRetrying =
    first.kind === "not decided" && ordered.some((one, index) => one !== conjuncts[index]);
  const result = isWorthRetrying ? search(ordered) : first;
  if (result.kind !== "not inductive") return result;
  return { ...result, clause: failingIn(applyStep(result.state, result.step))! };
}
