import { describe, expect, it } from "vitest";
import {
  pointsNotes,
  verdictHtml,
  verdictText,
  type Outcome,
  type Verdict,
} from "../../../src/judge/core/index.ts";
import { testsOf } from "../../../src/grader/reports/platforms.ts";
import { reportOf } from "../../../src/lab/host/report.ts";
import { forgetful, verdictOn } from "./wallet.ts";

function verdictWith(...outcomes: readonly Outcome[]): Verdict {
  const cases = outcomes.map((outcome, index) => ({ name: `check ${index}`, why: "", of: 1, outcome }));
  return { ...verdictOn({}), points: 0, of: cases.length, cases };
}

const platformText = (verdict: Verdict): string => {
  const result = { kind: "judged", isolation: { kind: "quickjs" }, verdict } as const;
  const tests = testsOf({ student: "Asha", exercise: verdict.exercise, of: verdict.of, result });
  return tests.map(({ message }) => message).join("\n");
};

it("verdictText shows the harm, the first mistake, and the calls that reproduce it", () => {
  expect(verdictText(verdictOn(forgetful))).toMatchInlineSnapshot(`
    "The ledger: 4.5 of 8 points; 1 of 3 checks passed.

    The judge found a run in which a balance becomes negative.

    Start with this check: refuses.

    ✗ refuses (0 of 0.75)
        With a balance of 0, it pays 18.
        Why it matters: The money is not there.
        To reproduce it, paste this at the end of your file:
          const r1 = open(54);
          const r2 = pay(r1, 54);
          console.log(pay(r2.state, 18));
          // returned: { state: { balance: 54 }, isPaid: true }
          // expected: isPaid: false
    ✗ is never overdrawn (0 of 0.75)
        The same as in “refuses”.
    ✓ pays (4.5)
    – is safe, and passes every check (0 of 2)"
  `);
});

describe.each([
  ["text", (verdict: Verdict) => verdictText(verdict, { details: "first" })],
  ["HTML", (verdict: Verdict) => verdictHtml(verdict, { details: "first" })],
  ["a platform's report", platformText],
])("a verdict rendered as %s", (_, display) => {
  const wrong: Outcome = { kind: "failed", finding: { sentence: "Wrong.", calls: ["first();"] } };

  it("shows the calls of a wrong answer and of a fault, and omits an empty reason", () => {
    const fault = { kind: "throws", sentence: "It throws.", calls: ["second();"] } as const;
    expect(display(verdictWith(wrong))).toContain("first();");
    expect(display(verdictWith({ kind: "misbehaved", fault }))).toContain("second();");
    expect(display(verdictWith(wrong))).not.toContain("Why it matters");
  });

  it("shows the run that causes the cap, even if an earlier check has the same sentence", () => {
    const finding = { sentence: "Wrong.", calls: ["harm();"], costs: "half" } as const;
    expect(display(verdictWith(wrong, wrong, { kind: "failed", finding }))).toContain("harm();");
  });
});

it("verdictHtml escapes the calls, since they quote a solution's answers", () => {
  const finding = { sentence: "Wrong.", calls: ["// </pre><img src=x>"] };
  const html = verdictHtml(verdictWith({ kind: "failed", finding }));
  expect(html).toContain("img src=x");
  expect(html).not.toContain("<img");
});

it("reportOf flags the check that shows the safety violation", () => {
  expect(reportOf({ kind: "judged", printed: "", verdict: verdictOn(forgetful) })).toMatchObject({
    cases: [{ calls: expect.any(Array) }, { followsFrom: "refuses", showsHarm: true }, { outcome: "passed" }],
  });
});

it("pointsNotes mentions no run for a stored verdict that was capped without one", () => {
  const { rule: _, ...stored } = verdictWith(
    { kind: "passed" },
    { kind: "failed", finding: { sentence: "Wrong." } },
  );
  expect(pointsNotes({ ...stored, points: 0, harm: "two plans can be chosen" })).toContain(
    "because the solution is unsafe: two plans can be chosen.",
  );
});
