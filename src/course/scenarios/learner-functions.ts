import { formatBallot, sameData, type Ballot } from "../../protocols/core/index.ts";

/** A test case for a learner's function: its arguments, the expected result and an explanation. */
export type TestCase = readonly [given: readonly unknown[], right: unknown, why: string];

export const ballotOf = (round: number, node: number): Ballot => ({ round, node });
export const sameRound = "In the same round, the node decides which ballot is lower.";

/** Returns the first test case that the learner's function fails, or null if it passes them all. */
export function findFailingCase(
  cases: readonly TestCase[] | undefined,
  name: string,
  implementation: (...args: never[]) => unknown,
) {
  for (const [args, expected, why] of cases ?? []) {
    const mismatch = describeMismatch(() => implementation(...(args as never[])), expected);
    if (mismatch === null) continue;
    const call = `${name}(${args.map(formatAsCode).join(", ")})`;
    return { name: `${call} must be ${formatAsCode(expected)}`, why, sentence: `Yours ${mismatch}. ${why}` };
  }
  return null;
}

/** Describes a wrong result or a thrown error, or returns null if the result is as expected. */
function describeMismatch(call: () => unknown, expected: unknown): string | null {
  try {
    const answer = call();
    return sameData(answer, expected) ? null : `is ${formatAsCode(answer)}`;
  } catch (error) {
    return `throws an error (${String(error)})`;
  }
}

/** Formats a value as source code, except that ballots use the course's notation, such as 3:1. */
function formatAsCode(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatAsCode).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? String(value);
  if ("round" in value) return formatBallot(value as Ballot);
  // Hide `attempt`, an alias of `ballot` that is kept only for older notebooks.
  const fields = Object.entries(value)
    .filter(([name]) => name !== "attempt")
    .map(([name, field]) => `${name}: ${formatAsCode(field)}`);
  return `{ ${fields.join(", ")} }`;
}
