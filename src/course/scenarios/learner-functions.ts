import { formatBallot, sameData, type Ballot } from "../../protocols/core/index.ts";

/** A test case for a learner's function: its arguments, the expected result and an explanation. */
export type Asked = readonly [given: readonly unknown[], right: unknown, why: string];

export const ballotOf = (round: number, node: number): Ballot => ({ round, node });
export const sameRound = "In the same round, the node decides which ballot is lower.";

/** Returns the first test case that the learner's function fails, or null if it passes them all. */
export function firstWrong(
  all: readonly Asked[] | undefined,
  name: string,
  own: (...given: never[]) => unknown,
) {
  for (const [given, right, why] of all ?? []) {
    const said = answerOf(() => own(...(given as never[])), right);
    if (said === null) continue;
    const call = `${name}(${given.map(inCode).join(", ")})`;
    return { name: `${call} must be ${inCode(right)}`, why, sentence: `Yours ${said}. ${why}` };
  }
  return null;
}

/** Describes a wrong result or a thrown error, or returns null if the result is as expected. */
function answerOf(ask: () => unknown, right: unknown): string | null {
  try {
    const answer = ask();
    return sameData(answer, right) ? null : `is ${inCode(answer)}`;
  } catch (error) {
    return `throws an error (${String(error)})`;
  }
}

/** Formats a value as source code, except that ballots use the course's notation, such as 3:1. */
function inCode(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inCode).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value) ?? String(value);
  if ("round" in value) return formatBallot(value as Ballot);
  // Hide `attempt`, an alias of `ballot` that is kept only for older notebooks.
  const fields = Object.entries(value)
    .filter(([name]) => name !== "attempt")
    .map(([name, field]) => `${name}: ${inCode(field)}`);
  return `{ ${fields.join(", ")} }`;
}
