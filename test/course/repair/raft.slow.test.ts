import { expect, test } from "vitest";
import { answerTo } from "../../../src/course/repair/index.ts";
import { correctTables, games, replay, tableFor } from "./support.ts";

/** Judges a rule, and confirms by the board's own semantics that an unsafe run violates Leader Completeness. */
function verdictOn(level: number, table: string) {
  const verdict = answerTo({ level, tables: [table] });
  if (verdict.kind === "holds") return verdict.kind;
  const { broken } = replay(games[level]![0]!, [table], verdict)!;
  expect(broken?.property).toBe(verdict.kind === "unsafe" ? "leader completeness" : undefined);
  expect(verdict.turn).not.toBeNull();
  return verdict.kind;
}

/** For each input, whether the correct rule grants it, and the table in which only that result differs. */
function singleChanges(level: number) {
  const correct = correctTables(games[level]!)[0]!;
  return games[level]![0]!.rule.inputs.map((input, at) => {
    const isGranted = correct[at] === "0";
    return {
      input,
      isGranted,
      table: correct.slice(0, at) + (isGranted ? "1" : "0") + correct.slice(at + 1),
    };
  });
}

test("the election restriction is the only rule that is both safe and live: each further vote is unsafe, and each refusal stuck", () => {
  for (const { input, isGranted, table } of singleChanges(10))
    expect(verdictOn(10, table), JSON.stringify(input)).toBe(isGranted ? "stuck" : "unsafe");
});

test("committing an older entry is unsafe exactly if a term lies between, and refusing one of the leader's own term is stuck", () => {
  const changes = singleChanges(11).map(({ input, table }) => {
    const [term, currentTerm] = input as [number, number];
    return { input, table, verdict: ["stuck", "holds"][currentTerm - term] ?? "unsafe" };
  });
  for (const { input, table, verdict } of changes)
    expect(verdictOn(11, table), JSON.stringify(input)).toBe(verdict);
});

test.each([
  [10, "candidate.index >= voter.index", "unsafe"],
  [10, "candidate.term + candidate.index >= voter.term + voter.index", "unsafe"],
  [10, "2 * candidate.term + candidate.index >= 2 * voter.term + voter.index", "unsafe"],
  [10, "[candidate.term, candidate.index] >= [voter.term, voter.index]", "unsafe"],
  [10, "10 * candidate.term + candidate.index >= 10 * voter.term + voter.index", "unsafe"],
  [10, "candidate.term > voter.term", "stuck"],
  [10, "(candidate.term - voter.term || candidate.index - voter.index) >= 0", "holds"],
  [11, "true", "unsafe"],
  [11, "term === currentTerm || index > 1", "unsafe"],
  [11, "(currentTerm - term) % 2 === 0", "unsafe"],
  [11, "term === currentTerm && index > 1", "stuck"],
  [11, "term >= currentTerm - 1", "holds"],
])("on level %i, %s: %s", (level, line, verdict) => {
  expect(verdictOn(level, tableFor(games[level]![0]!, line))).toBe(verdict);
});
