import {
  ChangedModelError,
  ModelFault,
  SymmetryError,
  unmetIn,
  type Report,
} from "../../../../src/engine/check/index.ts";
import { outcomeAfter } from "../../../../src/engine/check/reference/semantics.ts";
import { createRandom } from "../../../../src/protocols/core/index.ts";
import { kinds, type Case, type Kind } from "./cases.ts";
import type { Named } from "./models.ts";

const large = "above 10,000 states";
export const smallKinds = (Object.keys(kinds) as Kind[]).filter((kind) => kind !== large);

/** A large graph takes as long as several hundred small ones. */
const kindOf = (seed: number): Kind => (seed % 1_000 === 999 ? large : smallKinds[seed % smallKinds.length]!);

export interface Comparison {
  /** Such as "held" or "refused", for statistics. */
  readonly verdict: string;
  /** How the checker differs from the plain search, or null. */
  readonly difference: string | null;
}

/** Compares the checker with the plain search on the protocol of this seed, and replays every run that the checker reports. */
export function compare(seed: number, kind = kindOf(seed)): Comparison {
  const drawn: Case = kinds[kind](createRandom(seed, "premises"));
  const result = (verdict: string, problem: string | null): Comparison => ({
    verdict: withoutSteps(verdict),
    difference: problem && `Seed ${seed} (${kind}): ${problem}; the plain search says "${drawn.expected}".`,
  });
  try {
    const report = drawn.search();
    const verdict = verdictOf(report);
    return result(verdict, problemOf(drawn, report, verdict));
  } catch (error) {
    const isRefusal = [ModelFault, SymmetryError, ChangedModelError].some((type) => error instanceof type);
    return result(
      "refused",
      isRefusal && drawn.mayRefuse === true ? null : `the checker throws ${String(error)}`,
    );
  }
}

const withoutSteps = (verdict: string): string => verdict.replace(/ after \d+$/u, "");

function verdictOf({ violation, ended, gaps }: Report<Named>): string {
  if (violation !== null)
    return violation.kind === "always" ? `violated after ${violation.script.length}` : "violated";
  if (ended !== "exhausted") return ended === "runs cut off" ? "cut off" : ended;
  return gaps.some((gap) => gap.startsWith("No fair run")) ? "no fair run" : "held";
}

function problemOf(
  drawn: Case,
  { violation, states, sometimes }: Report<Named>,
  verdict: string,
): string | null {
  const { model, expected, mayStop = false, mayBeLonger = false } = drawn;
  if (mayStop && verdict === "state limit") return null;
  if (mayBeLonger ? withoutSteps(verdict) !== withoutSteps(expected) : verdict !== expected)
    return `the checker says "${verdict}"`;
  if (violation === null && states !== (drawn.states ?? states))
    return `the checker counts ${states} states, not ${drawn.states}`;
  for (const [index, { name, witness }] of sometimes.entries()) {
    const wanted = model.sometimes![index]!;
    if (witness === null || !("event" in wanted)) continue;
    if (!outcomeAfter(model, witness).seen.some(({ node, event }) => wanted.event(node, event)))
      return `the witness of "${name}" does not show it`;
  }
  if (violation === null) return null;
  const { kind, script, loop } = violation;
  const isReal = kind === "always" ? outcomeAfter(model, script).broken : unmetIn(model, script, loop);
  return isReal === null ? "the run of the violation violates nothing" : null;
}

/** Compares the seeds from `first` up to but not including `end`. Counts the verdicts of each kind. */
export function compareSeeds(
  first: number,
  end: number,
): {
  readonly counts: Partial<Record<Kind, Record<string, number>>>;
  readonly differences: readonly string[];
} {
  const counts: Partial<Record<Kind, Record<string, number>>> = {};
  const differences: string[] = [];
  for (let seed = first; seed < end; seed++) {
    const { verdict, difference } = compare(seed);
    const row = (counts[kindOf(seed)] ??= {});
    row[verdict] = (row[verdict] ?? 0) + 1;
    if (difference !== null) differences.push(difference);
  }
  return { counts, differences };
}
