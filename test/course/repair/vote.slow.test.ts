/** The audit of the judge of "Beat the checker". Each expected verdict comes from a plain argument, without any search. */
import { describe, expect, test } from "vitest";
import { answerTo, rounds, tableOf } from "../../../src/course/repair/index.ts";
import type { Vote } from "../../../src/course/repair/vote/protocol.ts";
import { correctTables, replay, tableFor } from "./support.ts";

/** Judges a rule, and confirms by the board's own semantics that the run shows what the verdict says. */
function verdictOn(round: number, table: string, earlier = correctTables(rounds.slice(0, round - 1))) {
  const tables = [...earlier, table];
  const verdict = answerTo({ level: 0, tables });
  if (verdict.kind === "holds") return verdict.kind;
  const run = replay(rounds[round - 1]!, tables, verdict)!;
  const signed = run.steps.flatMap(({ outcome }) =>
    outcome.seen.filter(({ event }) => event.kind === "decide"),
  );
  expect(signed.length > 1 ? "unsafe" : signed.length === 0 ? "stuck" : "rigged", table).toBe(verdict.kind);
  expect(run.broken !== null, table).toBe(verdict.kind === "unsafe");
  expect(verdict.turn, table).not.toBeNull();
  return verdict.kind;
}

function allTables(round: number): readonly string[] {
  const { inputs, results } = rounds[round - 1]!.rule;
  return Array.from({ length: results.length ** inputs.length }, (_, number) =>
    number.toString(results.length).padStart(inputs.length, "0"),
  );
}

test("round 1: a rule is stuck if two voters can be too few, and otherwise unsafe if one voter is enough", () => {
  const tables = allTables(1);
  expect(tables).toHaveLength(128);
  for (const table of tables) {
    const [B, K, A, BK, BA, KA] = table.split("").map((digit) => digit === "0");
    const isLive = (BK || (B && K)) && (BA || (B && A)) && (KA || (K && A));
    expect(verdictOn(1, table), table).toBe(!isLive ? "stuck" : B || K || A ? "unsafe" : "holds");
  }
});

test("round 2: any refusal to vote again gets stuck", () => {
  const tables = allTables(2);
  expect(tables).toHaveLength(16);
  for (const table of tables) expect(verdictOn(2, table), table).toBe(table === "0000" ? "holds" : "stuck");
});

test("round 3: a proposer must keep its plan if it hears of no vote, never give up, and adopt what it hears of", () => {
  const tables = allTables(3);
  expect(tables).toHaveLength(729);
  for (const table of tables) {
    // The digits stand for the drains, the pumps and giving up. The inputs are Colaba's three, and then Dadar's.
    const isRigged = table[0] === "1" || table[3] === "0";
    const possible = isRigged ? ["rigged"] : table === "001101" ? ["holds"] : [];
    if (!isRigged && table.includes("2")) possible.push("stuck");
    if (!isRigged && /^.1|^..0|^....1|0$/.test(table)) possible.push("unsafe");
    expect(possible, table).toContain(verdictOn(3, table));
  }
});

const sign = (a: number, b: number) => (a < b ? "<" : a > b ? ">" : "=");

/** For each kind of input, the correct rule with its result changed for that kind alone. */
function singleChanges<Input extends never[] | unknown[]>(
  round: number,
  kindOf: (...input: Input) => string,
  changed: (...input: Input) => unknown,
) {
  const { rule } = rounds[round - 1]!;
  const kinds = new Set(rule.inputs.map((input) => kindOf(...(input as Input))));
  return [...kinds].map((kind) => {
    const line = (...input: Input) =>
      kindOf(...input) === kind ? changed(...input) : rule.correct(...(input as never[]));
    return [kind, tableOf(rule, line)] as const;
  });
}

describe("round 4: a late vote is unsafe, refusing the answered attempt is stuck, and refusing an unanswered one is harmless", () => {
  const changes = singleChanges(
    4,
    (attempt: number, plan: string, answered: number, vote: Vote | null) =>
      `attempt ${sign(attempt, answered)} answered, ` +
      (vote
        ? `vote ${sign(vote.attempt, attempt)} attempt, vote ${sign(vote.attempt, answered)} answered, ${vote.plan === plan ? "same" : "other"} plan`
        : "no vote"),
    (attempt, _, answered) => attempt < answered,
  );
  test("there are 15 kinds of input", () => expect(changes).toHaveLength(15));
  test.each(changes)("%s", (kind, table) => {
    expect(verdictOn(4, table)).toBe({ "<": "unsafe", "=": "stuck", ">": "holds" }[kind.split(" ")[1]!]);
  });
});

describe("round 5", () => {
  const kindOf = (own: string, a: Vote, b: Vote) =>
    `own ${own}, first ${a.plan}, first ${sign(a.attempt, b.attempt)} second`;
  test.each(singleChanges(5, kindOf, (_, a, b) => (a.attempt < b.attempt ? a : b).plan))(
    "following the older vote is unsafe: %s",
    (_, table) => expect(verdictOn(5, table)).toBe("unsafe"),
  );
  test.each(singleChanges(5, kindOf, () => null))("giving up is stuck: %s", (_, table) =>
    expect(verdictOn(5, table)).toBe("stuck"),
  );
});

const lines = [
  [4, "attempt >= answered - 1", "unsafe"],
  [4, "attempt >= answered || !vote", "unsafe"],
  [4, "attempt >= (vote?.attempt ?? answered)", "unsafe"],
  [4, "attempt >= answered || attempt % 2 === answered % 2", "unsafe"],
  [4, 'attempt >= answered || plan === "pumps"', "unsafe"],
  [4, "attempt >= answered || attempt > 3", "unsafe"],
  [4, "String(attempt) >= String(answered)", "unsafe"],
  [4, "attempt >= answered && attempt > 1", "stuck"],
  [4, "attempt >= answered && attempt < 11", "stuck"],
  [4, "attempt >= answered && (!vote || vote.plan === plan)", "stuck"],
  [4, "attempt === answered", "holds"],
  [5, "String(a.attempt) > String(b.attempt) ? a.plan : b.plan", "unsafe"],
  [5, "Math.abs(a.attempt - b.attempt) > 1 ? own : (a.attempt > b.attempt ? a : b).plan", "unsafe"],
  [5, "b.attempt > a.attempt ? b.plan : null", "stuck"],
  [5, "[a, b].sort((x, y) => y.attempt - x.attempt)[0].plan", "holds"],
] as const;

test.each(lines)("in round %i, %s: %s", (round, line, verdict) => {
  expect(verdictOn(round, tableFor(rounds[round - 1]!, line))).toBe(verdict);
});

test.each([
  ["attempt === answered", "unsafe"],
  // This refuses a vote that the recorded attack relies on, so following the older vote gets stuck before it does harm.
  ["attempt >= answered && (!vote || vote.plan === plan || attempt - vote.attempt > 1)", "stuck"],
])("after other correct rules, such as %s, only the right card holds in the last round", (line, flaw) => {
  const earlier = correctTables(rounds.slice(0, 4))
    .with(0, tableFor(rounds[0]!, "voters.length === 2"))
    .with(3, tableFor(rounds[3]!, line));
  expect(verdictOn(4, earlier[3]!, earlier.slice(0, 3))).toBe("holds");
  const verdicts = rounds[4]!.cards.map((card) => verdictOn(5, tableFor(rounds[4]!, card.line), earlier));
  expect(verdicts).toEqual([flaw, flaw, "holds", "stuck"]);
});
