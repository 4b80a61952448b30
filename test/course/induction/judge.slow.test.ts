import { expect, test } from "vitest";
import { predicateOf, type Clause } from "../../../src/course/induction/clause.ts";
import { judge } from "../../../src/course/induction/judge.ts";
import {
  readerOf,
  stateSpace,
  values,
  type State,
  type StateSpace,
} from "../../../src/course/induction/states.ts";
import { applyStep, stepsOf } from "../../../src/course/induction/steps.ts";
import { createRandom, type Random } from "../../../src/protocols/core/index.ts";
import { agreement, bookkeeping, neverChoosable, p2b, p2c } from "./clauses.ts";

/** Forbids a random combination of facts, and so treats acceptors, ballots and values asymmetrically. */
function randomClause({ names, ballots }: StateSpace, random: Random): Clause {
  const literals = Array.from({ length: random.integer(2, 6) }, (): Clause => {
    const [a, b, v] = [random.pick(names), random.pick(ballots), random.pick(values)];
    const fact = random.pick<Clause>([
      (s) => s.voted(a, b, v),
      (s) => s.proposed(b, v),
      (s) => s.promised(a) >= b,
    ]);
    return random.chance(0.7) ? fact : (s) => !fact(s);
  });
  return (s) => !literals.every((literal) => literal(s));
}

const sizeOf = (state: State): number => state.filter((content) => content > 0).length;

test.each([
  { acceptors: 2, ballots: 2, sets: 150 },
  { acceptors: 1, ballots: 3, sets: 100 },
  { acceptors: 3, ballots: 2, sets: 20 },
])(
  "the judge agrees with plain enumeration on $sets random clause sets, for $acceptors acceptors and $ballots ballots",
  ({ acceptors, ballots, sets }) => {
    const space = stateSpace(acceptors, ballots);
    const steps = stepsOf(space);
    const successors = (state: State) =>
      steps.filter((step) => step.isEnabled(readerOf(state))).map((step) => applyStep(state, step));
    let all: State[] = [[]];
    for (const max of space.maxima)
      all = all.flatMap((state) => Array.from({ length: max + 1 }, (_, content) => [...state, content]));
    all.sort((one, other) => sizeOf(one) - sizeOf(other));
    const reachable = new Map([[all[0]!.join(), all[0]!]]);
    for (const state of reachable.values())
      for (const next of successors(state)) reachable.set(next.join(), next);

    const kinds = new Set<string>();
    for (let seed = 0; seed < sets; seed++) {
      const random = createRandom(seed, "clauses");
      const clauses = random.shuffle([
        ...[...Object.values(bookkeeping), neverChoosable, p2b, p2c].filter(() => random.chance(0.7)),
        ...Array.from({ length: random.integer(0, 2) }, () => randomClause(space, random)),
      ]);
      const predicate = predicateOf(
        space,
        "all",
        (s) => clauses.every((clause) => clause(s)) && agreement(s),
      );
      const holds = (state: State) => predicate(readerOf(state));
      const enumerate = () => {
        if (![...reachable.values()].every(holds)) return { kind: "false", holds: false };
        const smallest = all.find((state) => holds(state) && !successors(state).every(holds));
        if (smallest === undefined) return { kind: "inductive" };
        return { kind: "not inductive", holds: true, size: sizeOf(smallest), breaks: true };
      };

      const found = judge(space, Object.fromEntries(clauses.entries()));
      kinds.add(found.kind);
      expect(
        {
          kind: found.kind,
          ...("state" in found && { holds: holds(found.state) }),
          ...("step" in found && {
            size: sizeOf(found.state),
            breaks: found.step.isEnabled(readerOf(found.state)) && !holds(applyStep(found.state, found.step)),
          }),
        },
        `seed ${seed}`,
      ).toEqual(enumerate());
    }
    expect(kinds).toEqual(new Set(["false", "not inductive", "inductive"]));
  },
);
